package io.gofka.coordinator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gofka.schema.Schema;
import io.gofka.schema.Version;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Merges and compares the metadata and the rule sets of schemas. Both are JSON objects that belong
 * to the clients, so unknown fields are kept.
 */
final class Contracts {
  /** The property in which a schema has the number of its own version. */
  static final String VERSION = "confluent:version";

  private static final String PROPERTIES = "properties";

  private Contracts() {}

  /** Another registry's record may have any JSON value here. */
  private static ObjectNode object(String json) {
    return SchemaRecordFormat.object(json.startsWith("{") ? json : "{}");
  }

  /** A later layer replaces the tags, properties and rules that have the same names. */
  static Optional<String> merged(List<Optional<String>> layers) {
    return layers.stream()
        .flatMap(Optional::stream)
        .reduce(Contracts::merged)
        .map(SchemaRecordFormat::sorted);
  }

  private static String merged(String earlier, String later) {
    ObjectNode all = object(earlier);
    object(later)
        .forEachEntry(
            (name, value) -> {
              if (all.get(name) instanceof ObjectNode old && value instanceof ObjectNode added) {
                old.setAll(added);
              } else if (all.get(name) instanceof ArrayNode old
                  && value instanceof ArrayNode added) {
                Set<JsonNode> names =
                    added.valueStream().map(Contracts::name).collect(Collectors.toSet());
                old.removeIf(item -> names.contains(name(item))).addAll(added);
              } else if (!value.isNull()) {
                all.set(name, value);
              }
            });
    return all.toString();
  }

  private static JsonNode name(JsonNode item) {
    return item.has("name") ? item.get("name") : item;
  }

  static Optional<String> property(Schema schema, String name) {
    return schema.metadata().map(json -> object(json).path(PROPERTIES).path(name).asText(null));
  }

  static Schema withVersion(Schema schema, int version) {
    ObjectNode added = object("{}");
    added.putObject(PROPERTIES).put(VERSION, Integer.toString(version));
    return schema.withContract(
        merged(List.of(schema.metadata(), Optional.of(added.toString()))), schema.ruleSet());
  }

  /** Metadata or a rule set that the wanted schema lacks matches any. */
  static boolean match(Schema wanted, Version stored) {
    return match(wanted.metadata(), stored.schema().metadata())
        && match(wanted.ruleSet(), stored.schema().ruleSet())
        && property(wanted, VERSION).stream()
            .allMatch(
                number ->
                    number.equals("0")
                        || number.equals(
                            property(stored.schema(), VERSION)
                                .orElse(Integer.toString(stored.version()))));
  }

  private static boolean match(Optional<String> wanted, Optional<String> stored) {
    return wanted.isEmpty()
        || essence(object(wanted.get())).equals(essence(object(stored.orElse("{}"))));
  }

  /**
   * Without the version, and without what only some clients send: null, false, and empty lists.
   * Lists of names are sets.
   */
  private static JsonNode essence(JsonNode json) {
    json.forEach(Contracts::essence);
    if (json instanceof ObjectNode fields) {
      fields.remove(VERSION);
      fields.removeIf(
          value ->
              value.isNull()
                  || (value.isBoolean() && !value.booleanValue())
                  || (value.isContainerNode() && value.isEmpty()));
    } else if (json instanceof ArrayNode items
        && items.valueStream().allMatch(JsonNode::isTextual)) {
      List<String> names = items.valueStream().map(JsonNode::textValue).sorted().toList();
      names.forEach(items.removeAll()::add);
    }
    return json;
  }

  static boolean hasEncryptionRule(Schema schema) {
    return schema.ruleSet().stream()
        .flatMap(json -> object(json).findValuesAsText("type").stream())
        .anyMatch(type -> type.startsWith("ENCRYPT"));
  }
}
