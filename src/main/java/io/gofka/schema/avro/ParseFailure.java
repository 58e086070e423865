package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.schema.language.JsonText;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Explains why Avro's parser has refused a text. Its messages don't name the field. */
final class ParseFailure {
  private static final String UNDEFINED = "Undefined schema: ";
  static final List<String> TYPES =
      List.of(
          "null boolean int long float double bytes string record error enum fixed array map"
              .split(" ", -1));

  private final String message;

  private ParseFailure(String message) {
    this.message = message;
  }

  static String explain(String text, RuntimeException failure) {
    if (text.isBlank()) {
      return "It is empty.";
    }
    if (failure.getCause() instanceof IOException json) {
      return JsonText.malformed(json).getMessage();
    }
    String message = String.valueOf(failure.getMessage());
    try {
      return new ParseFailure(message)
          .unknownTypes(JsonText.schema(text.getBytes(UTF_8)), "It")
          .findFirst()
          .orElse(message);
    } catch (IllegalArgumentException hasComments) {
      return message;
    }
  }

  private Stream<String> unknownTypes(JsonNode schema, String place) {
    if (schema.isArray()) {
      return schema.valueStream().flatMap(branch -> unknownTypes(branch, place));
    }
    JsonNode type = schema.isObject() ? schema.path("type") : schema;
    if (type.isTextual() && !TYPES.contains(type.asText())) {
      String unknown = place + " has the unknown type " + JsonText.quoted(type) + ". ";
      return isUndefined(type.asText())
          ? Stream.of(unknown + "Correct the name, define the type, or add a reference.")
          : Stream.empty();
    }
    String prefix = "The field " + schema.path("name").asText() + ".";
    return Stream.concat(
        Stream.of("items", "values")
            .filter(schema::has)
            .flatMap(key -> unknownTypes(schema.get(key), place)),
        schema
            .path("fields")
            .valueStream()
            .flatMap(
                field -> unknownTypes(field.path("type"), prefix + field.path("name").asText())));
  }

  private boolean isUndefined(String name) {
    return message.contains("UnresolvedSchema")
        || message.equals(UNDEFINED + name)
        || (message.startsWith(UNDEFINED) && message.endsWith("." + name));
  }
}
