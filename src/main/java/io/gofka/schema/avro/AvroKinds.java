package io.gofka.schema.avro;

import io.gofka.schema.language.JsonKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/** The kinds of JSON that {@link JsonToAvro} takes for a field. */
final class AvroKinds {
  private AvroKinds() {}

  static Set<JsonKind> at(Schema root, List<String> path) {
    List<Schema> types = branches(root).toList();
    for (String name : path) {
      types =
          types.stream()
              .flatMap(type -> field(type, name))
              .flatMap(AvroKinds::branches)
              .distinct()
              .toList();
    }
    return types.stream().flatMap(AvroKinds::of).collect(Collectors.toSet());
  }

  private static Stream<Schema> branches(Schema type) {
    return type.isUnion() ? type.getTypes().stream() : Stream.of(type);
  }

  private static Stream<Schema> field(Schema type, String name) {
    return switch (type.getType()) {
      case RECORD -> Stream.ofNullable(type.getField(name)).map(Schema.Field::schema);
      case MAP -> Stream.of(type.getValueType());
      default -> Stream.empty();
    };
  }

  private static Stream<JsonKind> of(Schema type) {
    Logical logical = Logical.of(type);
    if (logical != null) {
      return switch (logical) {
        case DECIMAL -> Stream.of(JsonKind.NUMBER, JsonKind.FRACTION);
        case TIMESTAMP -> Stream.of(JsonKind.INSTANT, JsonKind.NUMBER);
        case LOCAL_TIMESTAMP -> Stream.of(JsonKind.DATE, JsonKind.NUMBER);
        // No numbers: spreadsheets count days from 1900, and Avro counts them from 1970.
        case DATE -> Stream.of(JsonKind.DATE);
        case TIME, UUID -> Stream.of(JsonKind.STRING);
      };
    }
    return switch (type.getType()) {
      case NULL -> Stream.of(JsonKind.NULL);
      case BOOLEAN -> Stream.of(JsonKind.BOOLEAN);
      case FLOAT, DOUBLE -> Stream.of(JsonKind.NUMBER, JsonKind.FRACTION);
      case INT, LONG -> Stream.of(JsonKind.NUMBER);
      case STRING, BYTES -> Stream.of(JsonKind.STRING, JsonKind.EMPTY_STRING);
      case ENUM, FIXED -> Stream.of(JsonKind.STRING);
      case RECORD, MAP, UNION -> Stream.of(JsonKind.OBJECT);
      case ARRAY -> Stream.of(JsonKind.ARRAY);
    };
  }
}
