package io.gofka.schema;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a registry or a subject. What is empty is not set, or stays as it is in a change.
 *
 * @param others a JSON object with the fields of newer clients, such as defaultMetadata
 */
public record Config(
    Optional<Compatibility> compatibility, Optional<Boolean> normalize, Optional<String> others) {
  /** The names of the fields that are set, and that Gofka's registry doesn't apply. */
  public List<String> unsupportedFields() {
    return new JsonObject(others.orElse("{}"))
        .stream()
            .filter(field -> !isSupported(field.getKey(), field.getValue()))
            .map(Map.Entry::getKey)
            .toList();
  }

  private static boolean isSupported(String field, Object value) {
    return value == null
        || value.equals("")
        || switch (field) {
          case "defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet" ->
              value instanceof JsonObject;
          case "alias", "compatibilityGroup" -> value instanceof String;
          case "compatibilityPolicy" -> value.equals("STRICT");
          case "validateNewSchemas" -> value instanceof Boolean;
          case "validateFields", "validateRules" -> value.equals(false);
          default -> value.equals(new JsonArray());
        };
  }
}
