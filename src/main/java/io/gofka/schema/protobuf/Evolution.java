package io.gofka.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.gofka.schema.language.ParsedSchema.Sides;
import io.gofka.schema.language.SchemaLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The rules of compatibility, as docs/schemas.md lists them. Used once. */
final class Evolution {
  private static final int MAX_COMPARED_FIELDS = 1_000_000;

  private record Pair(Descriptor reader, Descriptor writer) {}

  private final Symbols ofReader;
  private final Symbols ofWriter;
  private final Sides sides;
  private final List<String> reasons = new ArrayList<>();
  private final Set<Pair> seen = new HashSet<>();
  private final Deque<Pair> pending = new ArrayDeque<>();

  Evolution(Symbols ofReader, Symbols ofWriter, Sides sides) {
    this.ofReader = ofReader;
    this.ofWriter = ofWriter;
    this.sides = sides;
  }

  List<String> reasons(FileDescriptor reader, FileDescriptor writer) {
    if (!reader.getPackage().equals(writer.getPackage())) {
      return List.of(
          "The package is \"%s\" in %s, and \"%s\" in %s."
              .formatted(reader.getPackage(), sides.reader(), writer.getPackage(), sides.writer()));
    }
    for (Descriptor written : Symbols.messages(writer)) {
      if (Symbols.isDeclared(written)) {
        ofReader
            .find(written.getFullName(), Descriptor.class)
            .ifPresentOrElse(
                read -> compareLater(read, written),
                () ->
                    add(
                        written,
                        sides.writer() + " has this message, and " + sides.reader() + " doesn't"));
      }
    }
    for (int compared = 0; !pending.isEmpty(); ) {
      Pair next = pending.remove();
      compared += 1 + next.reader().getFields().size() + next.writer().getFields().size();
      if (compared > MAX_COMPARED_FIELDS) {
        add(next.reader(), sides.reader() + " and " + sides.writer() + " are too large to compare");
        break;
      }
      compare(next.reader(), next.writer());
    }
    return List.copyOf(reasons);
  }

  private void compareLater(Descriptor reader, Descriptor writer) {
    Pair pair = new Pair(reader, writer);
    if (!reader.equals(writer) && seen.add(pair)) {
      pending.add(pair);
    }
  }

  private void compare(Descriptor reader, Descriptor writer) {
    Map<Integer, FieldDescriptor> read = fields(reader, ofReader);
    Map<Integer, FieldDescriptor> written = fields(writer, ofWriter);
    for (FieldDescriptor field : read.values()) {
      FieldDescriptor other = written.get(field.getNumber());
      if (field.isRequired() && (other == null || !other.isRequired())) {
        add(field, sides.reader() + " requires it, and " + sides.writer() + " doesn't");
      }
      if (other != null) {
        compare(field, other);
      }
    }
    Set<String> oneofs = new HashSet<>(); // Those that stay, by their name in either schema.
    for (OneofDescriptor oneof : reader.getRealOneofs()) {
      oneofs.add(oneof.getName());
      List<FieldDescriptor> members =
          oneof.getFields().stream()
              .map(field -> written.get(field.getNumber()))
              .filter(field -> field != null)
              .toList();
      Set<GenericDescriptor> origins =
          members.stream()
              .map(field -> field.getContainingOneof() == null ? field : field.getContainingOneof())
              .collect(Collectors.toSet());
      origins.forEach(origin -> oneofs.add(origin.getName()));
      if (origins.size() > 1) {
        add(
            oneof,
            sides.reader()
                + " keeps only one of "
                + Symbols.some(members, FieldDescriptor::getName)
                + ", and "
                + sides.writer()
                + " allows several at once");
      }
    }
    for (FieldDescriptor field : writer.getFields()) {
      OneofDescriptor oneof = field.getRealContainingOneof();
      if (oneof != null
          && oneofs.contains(oneof.getName())
          && !read.containsKey(field.getNumber())) {
        add(
            field,
            sides.writer()
                + " has it in the oneof "
                + oneof.getName()
                + ", and "
                + sides.reader()
                + " doesn't, so the oneof would seem not to be set");
      }
    }
  }

  private static Map<Integer, FieldDescriptor> fields(Descriptor type, Symbols symbols) {
    Map<Integer, FieldDescriptor> fields = new TreeMap<>(symbols.extensionsOf(type));
    type.getFields().forEach(field -> fields.put(field.getNumber(), field));
    return fields;
  }

  private void compare(FieldDescriptor reader, FieldDescriptor writer) {
    boolean sameEncoding = encoding(reader) == encoding(writer);
    if (sameEncoding && reader.getJavaType() == JavaType.MESSAGE) {
      // The name of a map's entries follows that of its field, which may change.
      if (reader.isMapField()
          || writer.isMapField()
          || reader.getMessageType().getName().equals(writer.getMessageType().getName())) {
        compareLater(reader.getMessageType(), writer.getMessageType());
        return;
      }
    } else if (sameEncoding) {
      if (writer.isPackable() && !reader.isRepeated()) {
        add(
            reader,
            "it is repeated in " + sides.writer() + ", and a single value in " + sides.reader());
      }
      return;
    }
    add(
        reader,
        "its type is "
            + type(reader)
            + " in "
            + sides.reader()
            + ", and "
            + type(writer)
            + " in "
            + sides.writer());
  }

  /** One type for all that can be read as each other. */
  private static FieldDescriptor.Type encoding(FieldDescriptor field) {
    return switch (field.getType()) {
      case INT32, UINT32, UINT64, BOOL, ENUM -> FieldDescriptor.Type.INT64;
      case SINT32 -> FieldDescriptor.Type.SINT64;
      case SFIXED32 -> FieldDescriptor.Type.FIXED32;
      case SFIXED64 -> FieldDescriptor.Type.FIXED64;
      case STRING -> FieldDescriptor.Type.BYTES;
      default -> field.getType();
    };
  }

  private static String type(FieldDescriptor field) {
    return switch (field.getType()) {
      case MESSAGE, ENUM -> field.isMapField() ? "a map" : ProtoPrinter.typeOf(field).getFullName();
      case GROUP -> "the group " + field.getMessageType().getFullName();
      default -> field.getType().name().toLowerCase(Locale.ROOT);
    };
  }

  private void add(GenericDescriptor place, String reason) {
    if (reasons.size() < SchemaLimits.MAX_REASONS) {
      String number =
          place instanceof FieldDescriptor field ? " (field " + field.getNumber() + ")" : "";
      reasons.add(place.getFullName() + number + ": " + reason + ".");
    }
  }
}
