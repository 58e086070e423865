package io.gofka.schema.avro;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/**
 * Turns {@code {"type": "shop.Address"}} into {@code "shop.Address"}. Before version 1.12, Avro's
 * Java library took that form and ignored its other attributes, so registries hold such schemas.
 */
final class NamesInBraces {
  /** Reads comments and numbers as Avro's parser does. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private NamesInBraces() {}

  /** Empty if the text has no such name, or isn't JSON. */
  static Optional<String> unwrap(String text) {
    try {
      JsonNode given = JSON.readTree(text);
      JsonNode plain = unwrapIn(given.deepCopy());
      return plain.equals(given) ? Optional.empty() : Optional.of(plain.toString());
    } catch (JsonProcessingException malformed) {
      return Optional.empty();
    }
  }

  /** Visits only the places of types: a default or a property may look like a type too. */
  private static JsonNode unwrapIn(JsonNode schema) {
    if (schema instanceof ArrayNode union) {
      for (int i = 0; i < union.size(); i++) {
        union.set(i, unwrapIn(union.get(i)));
      }
    }
    JsonNode type = schema.path("type");
    switch (type.asText()) {
      case "record", "error" -> schema.path("fields").forEach(field -> unwrapAt(field, "type"));
      case "array" -> unwrapAt(schema, "items");
      case "map" -> unwrapAt(schema, "values");
      default -> {}
    }
    return type.isTextual() && !ParseFailure.TYPES.contains(type.asText()) ? type : schema;
  }

  private static void unwrapAt(JsonNode parent, String key) {
    if (parent instanceof ObjectNode object && object.has(key)) {
      object.set(key, unwrapIn(object.get(key)));
    }
  }
}
