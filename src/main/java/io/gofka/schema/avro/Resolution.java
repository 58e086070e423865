package io.gofka.schema.avro;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/** What a reader drops or misreads, although Avro's check lets it read the writer's records. */
public final class Resolution {
  private static final int MAX_PAIRS = 200_000;
  private static final int MAX_FOUND = 20;

  /** The same number means another amount or time for the reader. */
  record Misread(String path, String written, String read) {}

  /** The fields and elements on the way to a type. */
  private record Path(Path parent, String step) {
    static final Path ROOT = new Path(null, "");

    String text() {
      Deque<String> steps = new ArrayDeque<>();
      for (Path at = this; at != null; at = at.parent) {
        steps.push(at.step);
      }
      return String.join("", steps).replaceFirst("^\\.", "");
    }

    Path field(Schema.Field field) {
      return new Path(this, "." + field.name());
    }
  }

  private record Pair(Schema reader, Schema writer, Path path) {}

  private final IdentityHashMap<Schema, Set<Schema>> seen = new IdentityHashMap<>();
  private final Deque<Pair> open = new ArrayDeque<>();
  private final Set<String> dropped = new LinkedHashSet<>();
  private final Set<Misread> misread = new LinkedHashSet<>();
  private int pairs;

  private Resolution() {}

  /**
   * @throws AvroRuntimeException if the schemas are too complex
   */
  public static Resolution of(Schema reader, Schema writer) {
    var found = new Resolution();
    found.add(reader, writer, Path.ROOT);
    while (!found.open.isEmpty()) {
      Pair next = found.open.remove();
      found.compare(next.reader, next.writer, next.path);
    }
    return found;
  }

  /** The paths of the first fields that only the writer has. */
  public List<String> droppedFields() {
    return List.copyOf(dropped);
  }

  List<Misread> misread() {
    return List.copyOf(misread);
  }

  private void add(Schema reader, Schema writer, Path path) {
    if (seen.computeIfAbsent(reader, any -> identitySet()).add(writer)) {
      if (++pairs > MAX_PAIRS) {
        throw new AvroRuntimeException("they are too complex");
      }
      open.add(new Pair(reader, writer, path));
    }
  }

  private static <T> Set<T> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>(2));
  }

  private void compare(Schema reader, Schema writer, Path path) {
    if (writer.isUnion()) {
      writer.getTypes().forEach(branch -> add(reader, branch, path));
    } else if (reader.isUnion()) {
      branch(reader, writer).ifPresent(branch -> add(branch, writer, path));
    } else if (reader.getLogicalType() != null && writer.getLogicalType() != null) {
      if (!unit(reader).equals(unit(writer)) && misread.size() < MAX_FOUND) {
        misread.add(new Misread(path.text(), meaning(writer), meaning(reader)));
      }
    } else if (reader.getType() == writer.getType()) {
      switch (reader.getType()) {
        case RECORD -> compareFields(reader, writer, path);
        case ARRAY -> add(reader.getElementType(), writer.getElementType(), new Path(path, "[]"));
        case MAP -> add(reader.getValueType(), writer.getValueType(), new Path(path, "[]"));
        default -> {}
      }
    }
  }

  private void compareFields(Schema reader, Schema writer, Path path) {
    Set<Schema.Field> read = identitySet();
    for (Schema.Field field : reader.getFields()) {
      Schema.Field written = SchemaCompatibility.lookupWriterField(writer, field);
      if (written != null) {
        read.add(written);
        add(field.schema(), written.schema(), path.field(field));
      }
    }
    for (Schema.Field field : writer.getFields()) {
      if (!read.contains(field) && dropped.size() < MAX_FOUND) {
        dropped.add(path.field(field).text());
      }
    }
  }

  /** The branch of the same type, or else a branch that Avro lets read the writer's type. */
  private static Optional<Schema> branch(Schema union, Schema writer) {
    Integer same = union.getIndexNamed(writer.getFullName());
    return same != null
        ? Optional.of(union.getTypes().get(same))
        : union.getTypes().stream().filter(branch -> replaces(branch, writer)).findFirst();
  }

  private static boolean replaces(Schema branch, Schema writer) {
    return Unions.isNamed(writer)
        ? branch.getType() == writer.getType()
            && SchemaCompatibility.schemaNameEquals(branch, writer)
        : writer.getType() == Schema.Type.INT && branch.getType() == Schema.Type.LONG;
  }

  /** A local timestamp counts in the same unit as the timestamp of the same name. */
  private static String unit(Schema schema) {
    return meaning(schema).replace("local-timestamp-", "timestamp-");
  }

  private static String meaning(Schema schema) {
    return schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
        ? "decimal with scale " + decimal.getScale()
        : schema.getLogicalType().getName();
  }
}
