package io.gofka.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.gofka.schema.language.JsonKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The kinds of JSON that {@link JsonToMessage} takes for a field. */
final class ProtobufKinds {
  private ProtobufKinds() {}

  static Set<JsonKind> at(Descriptor type, List<String> path) {
    WellKnown form = WellKnown.of(type);
    if (form == WellKnown.WRAPPER) {
      return ofField(type.findFieldByNumber(1), path);
    }
    if (path.isEmpty()) {
      return Set.of(
          switch (form) {
            case NONE, ANY -> JsonKind.OBJECT;
            case TIMESTAMP -> JsonKind.INSTANT;
            default -> JsonKind.STRING;
          });
    }
    String name = path.get(0);
    return Optional.ofNullable(type.findFieldByName(name))
        .or(
            () ->
                type.getFields().stream()
                    .filter(field -> field.getJsonName().equals(name))
                    .findFirst())
        .map(field -> ofField(field, path.subList(1, path.size())))
        .orElse(Set.of());
  }

  private static Set<JsonKind> ofField(FieldDescriptor field, List<String> path) {
    if (field.isMapField()) {
      return path.isEmpty()
          ? Set.of(JsonKind.OBJECT)
          : ofField(field.getMessageType().findFieldByNumber(2), path.subList(1, path.size()));
    }
    if (!field.isRepeated() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
      return at(field.getMessageType(), path);
    }
    if (!path.isEmpty()) {
      return Set.of();
    }
    if (field.isRepeated()) {
      return Set.of(JsonKind.ARRAY);
    }
    return switch (field.getJavaType()) {
      case BOOLEAN -> Set.of(JsonKind.BOOLEAN);
      case FLOAT, DOUBLE -> Set.of(JsonKind.NUMBER, JsonKind.FRACTION);
      case INT, LONG -> Set.of(JsonKind.NUMBER);
      // An empty string would set an optional field, and choose the member of a oneof.
      default ->
          field.isRequired()
              ? Set.of(JsonKind.STRING, JsonKind.EMPTY_STRING)
              : Set.of(JsonKind.STRING);
    };
  }
}
