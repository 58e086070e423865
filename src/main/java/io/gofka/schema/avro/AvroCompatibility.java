package io.gofka.schema.avro;

import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.ParsedSchema.Sides;
import io.gofka.schema.language.SchemaLimits;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.Incompatibility;

/**
 * Avro's own check of a reader's schema against a writer's, with its results in plain words. A
 * {@link Resolution} adds the logical types, which Avro doesn't compare.
 */
final class AvroCompatibility {
  private static final int MAX_STEPS = 1_000_000;
  private static final int MAX_LEVELS = 4 * SchemaLimits.MAX_DEPTH;

  private final Set<String> reasons = new LinkedHashSet<>();
  private final Set<Schema> explained = Collections.newSetFromMap(new IdentityHashMap<>());
  private final String defaultName;
  private final Sides sides;
  private long steps;

  private AvroCompatibility(Sides sides, String defaultName) {
    this.defaultName = defaultName;
    this.sides = sides;
  }

  /**
   * @param defaultName what the reasons call a default that the reader's field lacks
   */
  static List<String> reasons(Schema reader, Schema writer, Sides sides, String defaultName) {
    AvroCompatibility check = new AvroCompatibility(sides, defaultName);
    try {
      check.compare(reader, writer, "");
      if (check.reasons.isEmpty()) {
        Resolution.of(reader, writer).misread().stream()
            .limit(SchemaLimits.MAX_REASONS)
            .forEach(check::explain);
      }
    } catch (AvroRuntimeException e) {
      check.reasons.add(
          sides.reader()
              + " can't be compared with "
              + sides.writer()
              + ": "
              + e.getMessage().replaceFirst("(?s) in writer record schema .*", "")
              + ".");
    }
    return List.copyOf(check.reasons);
  }

  private void compare(Schema reader, Schema writer, String path) {
    measure(reader, writer, new IdentityHashMap<>(), 0);
    for (Incompatibility found :
        SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
            .getResult()
            .getIncompatibilities()) {
      if (reasons.size() < SchemaLimits.MAX_REASONS) {
        explain(found, path(path, reader, found.getLocation()));
      }
    }
  }

  /**
   * Avro's check has no bound, and lists a fault once for each way that leads to it, which can be
   * exponentially many. This visits the same pairs first.
   *
   * @return the most faults that Avro may list for the pair
   */
  private long measure(
      Schema reader,
      Schema writer,
      IdentityHashMap<Schema, IdentityHashMap<Schema, Long>> seen,
      int level) {
    IdentityHashMap<Schema, Long> ofReader =
        seen.computeIfAbsent(reader, any -> new IdentityHashMap<>(2));
    Long known = ofReader.putIfAbsent(writer, 0L);
    if (++steps > MAX_STEPS || level > MAX_LEVELS) {
      throw new AvroRuntimeException("they are too complex");
    }
    long faults = 0;
    if (known != null) {
      faults = known;
    } else if (writer.isUnion()) {
      for (Schema branch : writer.getTypes()) {
        faults += measure(reader, branch, seen, level + 1);
      }
    } else if (reader.isUnion()) {
      faults = 1;
      for (int i = 0; i < reader.getTypes().size() && faults > 0; i++) {
        faults = Math.min(1, measure(reader.getTypes().get(i), writer, seen, level + 1));
      }
    } else if (reader.getType() != writer.getType()) {
      faults = 1;
    } else if (reader.getType() == Schema.Type.RECORD) {
      faults = reader.getName().equals(writer.getName()) ? 0 : 1;
      for (Schema.Field field : reader.getFields()) {
        Schema.Field written = SchemaCompatibility.lookupWriterField(writer, field);
        faults +=
            written != null
                ? measure(field.schema(), written.schema(), seen, level + 1)
                : field.hasDefaultValue() ? 0 : 1;
      }
    } else if (reader.getType() == Schema.Type.ARRAY || reader.getType() == Schema.Type.MAP) {
      faults = measure(element(reader), element(writer), seen, level + 1);
    } else {
      faults = Unions.isNamed(reader) && !reader.equals(writer) ? 2 : 0;
    }
    ofReader.put(writer, faults);
    steps += faults;
    return faults;
  }

  private static Schema element(Schema schema) {
    return switch (schema.getType()) {
      case ARRAY -> schema.getElementType();
      case MAP -> schema.getValueType();
      default -> schema;
    };
  }

  /** From a location such as /fields/2/type/items to the names of the fields. */
  private static String path(String start, Schema reader, String location) {
    String path = start;
    Schema at = reader;
    for (Iterator<String> parts = List.of(location.split("/")).iterator(); parts.hasNext(); ) {
      String part = parts.next();
      if (part.equals("fields")) {
        Schema.Field field = at.getFields().get(Integer.parseInt(parts.next()));
        path += (path.isEmpty() ? "" : ".") + field.name();
        at = field.schema();
      } else if (part.equals("items") || part.equals("values")) {
        path += "[]";
        at = element(at);
      }
    }
    return path;
  }

  private void explain(Resolution.Misread found) {
    add(
        found.path(),
        "is %s in %s, which %s would misread as %s"
            .formatted(found.written(), sides.writer(), sides.reader(), found.read()));
  }

  private void explain(Incompatibility found, String path) {
    Schema reader = found.getReaderFragment();
    Schema writer = found.getWriterFragment();
    switch (found.getType()) {
      case READER_FIELD_MISSING_DEFAULT_VALUE ->
          add(
              path,
              "has no "
                  + defaultName
                  + " in "
                  + sides.reader()
                  + ", and is missing in "
                  + sides.writer());
      case MISSING_ENUM_SYMBOLS ->
          add(
              path,
              "can be "
                  + found.getMessage().replaceAll("[\\[\\]]", "")
                  + " in "
                  + sides.writer()
                  + ", but the enum in "
                  + sides.reader()
                  + " has no such symbol and no default");
      case FIXED_SIZE_MISMATCH ->
          add(
              path,
              "has "
                  + writer.getFixedSize()
                  + " bytes in "
                  + sides.writer()
                  + ", but "
                  + reader.getFixedSize()
                  + " in "
                  + sides.reader());
      case NAME_MISMATCH ->
          add(
              path,
              "has the type name "
                  + writer.getFullName()
                  + " in "
                  + sides.writer()
                  + ", but "
                  + reader.getFullName()
                  + " in "
                  + sides.reader()
                  + ", without an alias");
      case TYPE_MISMATCH ->
          add(
              path,
              "can be "
                  + Unions.describe(writer)
                  + " in "
                  + sides.writer()
                  + ", which "
                  + sides.reader()
                  + " can't read as "
                  + Unions.describe(reader));
      case MISSING_UNION_BRANCH -> {
        String at = found.getLocation();
        explainBranch(
            reader,
            writer.isUnion()
                ? writer.getTypes().get(Integer.parseInt(at.substring(at.lastIndexOf('/') + 1)))
                : writer,
            path);
      }
    }
  }

  /** Avro only says that no branch fits. The reason lies in the branch of the same name. */
  private void explainBranch(Schema union, Schema written, String path) {
    Integer same = union.getIndexNamed(written.getFullName());
    if (same == null) {
      add(
          path,
          "can be "
              + Unions.describe(written)
              + " in "
              + sides.writer()
              + ", but only "
              + Unions.describe(union)
              + " in "
              + sides.reader());
      return;
    }
    Schema branch = union.getTypes().get(same);
    if (explained.add(branch)) {
      compare(branch, written, path);
    }
    if (reasons.isEmpty()) {
      add(
          path,
          "is "
              + Unions.describe(written)
              + " in "
              + sides.writer()
              + ", which differs from that in "
              + sides.reader());
    }
  }

  private void add(String path, String reason) {
    reasons.add(JsonText.place(path) + " " + reason + ".");
  }
}
