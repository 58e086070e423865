package io.gofka.coordinator.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gofka.common.ClientName;
import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaRecord.ConfigSet;
import io.gofka.coordinator.schema.SchemaRecord.IdRetired;
import io.gofka.coordinator.schema.SchemaRecord.ModeSet;
import io.gofka.coordinator.schema.SchemaRecord.SubjectCleared;
import io.gofka.coordinator.schema.SchemaRecord.SubjectDeleted;
import io.gofka.coordinator.schema.SchemaRecord.VersionRemoved;
import io.gofka.coordinator.schema.SchemaRecord.VersionSet;
import io.gofka.coordinator.schema.SchemaRecord.Written;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Guids;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The records of {@code _schemas} as Confluent's registry writes them: key and value are JSON.
 * Compaction compares keys as bytes, so their fields have Confluent's order. What only Gofka needs
 * is in records of the type NOOP, which other registries skip.
 */
final class SchemaRecordFormat {
  /** The subject under which Confluent's registry keeps the config of all contexts. */
  static final String ALL_CONTEXTS = ":.__GLOBAL:";

  private static final String WRITTEN = "gofka:written";
  private static final String RETIRED = "gofka:id:";
  private static final String LEVEL = "compatibilityLevel";
  private static final ObjectMapper JSON = new ObjectMapper();

  private SchemaRecordFormat() {}

  static Entry write(SchemaRecord record) {
    return new Entry(key(record), value(record).map(JsonNode::toString));
  }

  static String key(SchemaRecord record) {
    return switch (record) {
      case VersionSet(Version version) -> key(version.subject(), version.version());
      case VersionRemoved(SubjectVersion name) -> key(name.subject(), name.version());
      case ConfigSet set -> key("CONFIG", set.subject());
      case ModeSet set -> key("MODE", set.subject());
      case SubjectDeleted deleted -> key("DELETE_SUBJECT", Optional.of(deleted.subject()));
      case SubjectCleared(Optional<String> subject) -> key("CLEAR_SUBJECT", subject);
      case IdRetired retired -> key("NOOP", Optional.of(RETIRED + retired.id()));
      case Written _ -> key("NOOP", Optional.of(WRITTEN));
    };
  }

  private static String key(String subject, int version) {
    return keyStart("SCHEMA", Optional.of(subject)) + ",\"version\":" + version + ",\"magic\":1}";
  }

  private static String key(String type, Optional<String> subject) {
    return keyStart(type, subject) + ",\"magic\":0}";
  }

  /** Without a mapper, since each record that is loaded needs its key. */
  private static String keyStart(String type, Optional<String> subject) {
    String name =
        subject
            .map(
                text -> '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"')
            .orElse("null");
    return "{\"keytype\":\"" + type + "\",\"subject\":" + name;
  }

  private static Optional<JsonNode> value(SchemaRecord record) {
    ObjectNode value = JSON.createObjectNode();
    return switch (record) {
      case VersionSet(Version version) -> {
        value.put("subject", version.subject()).put("version", version.version());
        put(value.put("id", version.id()), version.schema());
        yield Optional.of(value.put("deleted", version.deleted()));
      }
      case ConfigSet set -> {
        set.subject().ifPresent(subject -> value.put("subject", subject));
        yield set.config().map(config -> put(value, config));
      }
      case ModeSet set -> {
        set.subject().ifPresent(subject -> value.put("subject", subject));
        yield set.mode().map(mode -> value.put("mode", mode.name()));
      }
      case SubjectDeleted(String subject, int version) ->
          Optional.of(value.put("subject", subject).put("version", version));
      case IdRetired(int id, long fingerprint) ->
          Optional.of(value.put("id", id).put("fingerprint", fingerprint));
      case Written written -> {
        value.put("topicId", written.topicId().toString()).put("changeId", written.changeId());
        yield Optional.of(value.put("highestId", written.highestId()));
      }
      case VersionRemoved _, SubjectCleared _ -> Optional.empty();
    };
  }

  private static void put(ObjectNode value, Schema schema) {
    schema.storedGuid().ifPresent(guid -> value.put("md5", Guids.bytes(guid)));
    if (schema.type() != SchemaType.AVRO) {
      value.put("schemaType", schema.type().name());
    }
    if (!schema.references().isEmpty()) {
      ArrayNode references = value.putArray("references");
      for (Reference each : schema.references()) {
        ObjectNode reference = references.addObject().put("name", each.name());
        reference.put("subject", each.subject()).put("version", each.version());
      }
    }
    schema.metadata().ifPresent(json -> value.set("metadata", object(json)));
    schema.ruleSet().ifPresent(json -> value.set("ruleSet", object(json)));
    value.put("schema", schema.text());
  }

  private static ObjectNode put(ObjectNode value, Config config) {
    config
        .others()
        .ifPresent(
            json ->
                object(json)
                    .properties()
                    .forEach(field -> value.putIfAbsent(field.getKey(), field.getValue())));
    config.normalize().ifPresent(normalize -> value.put("normalize", normalize));
    config.compatibility().ifPresent(level -> value.put(LEVEL, level.name()));
    return value;
  }

  /**
   * Empty for a type that isn't known or has no effect, and for a subject in a context: each
   * context has ids of its own.
   *
   * @throws IllegalArgumentException when it can't be read
   */
  static Optional<SchemaRecord> read(Entry entry) {
    ObjectNode key = object(entry.key());
    Optional<String> subject = field(key, "subject").map(JsonNode::asText);
    String name = subject.orElse("");
    if (name.startsWith(":.")
        && !(name.equals(ALL_CONTEXTS) && text(key, "keytype").equals("CONFIG"))) {
      return Optional.empty();
    }
    // Karapace deletes with an empty value.
    Optional<String> value = entry.value().filter(json -> !json.isEmpty());
    return switch (text(key, "keytype")) {
      case "SCHEMA" -> {
        var version = new SubjectVersion(text(key, "subject"), number(key, "version"));
        yield Optional.of(
            value.isEmpty() ? new VersionRemoved(version) : version(version, object(value.get())));
      }
      case "CONFIG" -> Optional.of(new ConfigSet(subject, value.map(json -> config(object(json)))));
      case "MODE" ->
          Optional.of(
              new ModeSet(subject, value.map(json -> Mode.valueOf(text(object(json), "mode")))));
      case "DELETE_SUBJECT" ->
          value.map(json -> new SubjectDeleted(name, number(object(json), "version")));
      case "CLEAR_SUBJECT" -> value.map(json -> new SubjectCleared(subject));
      case "NOOP" ->
          value
              .filter(json -> name.equals(WRITTEN) || name.startsWith(RETIRED))
              .map(json -> own(name, object(json)));
      default -> Optional.empty();
    };
  }

  /** What is lost with an entry for which {@link #read} has no record, if anything. */
  static Optional<String> loss(Entry entry) {
    ObjectNode key = object(entry.key());
    String type = key.path("keytype").asText();
    String subject = key.path("subject").asText();
    if (entry.value().orElse("").isEmpty() || type.equals("NOOP") || type.equals("CONTEXT")) {
      return Optional.empty();
    }
    if (subject.equals(ALL_CONTEXTS)) {
      return Optional.of("The mode of the context .__GLOBAL is not applied.");
    }
    return Optional.of(
        subject.startsWith(":.")
            ? "The context %s is skipped: its subjects and ids are unknown here."
                .formatted(ClientName.shown(subject.split(":", 3)[1]))
            : "Records of the type %s are skipped.".formatted(ClientName.shown(type)));
  }

  /** That of a version, also if the rest of it can't be read. */
  static Optional<Integer> id(Entry entry) {
    try {
      return entry.value().map(json -> number(object(json), "id"));
    } catch (IllegalArgumentException none) {
      return Optional.empty();
    }
  }

  /** Whether they differ at most in layout, as when several registries have written one schema. */
  static boolean isSame(Schema one, Schema other) {
    return one.equals(other) || withoutLayout(one).equals(withoutLayout(other));
  }

  private static Schema withoutLayout(Schema schema) {
    String text = schema.text();
    try {
      text =
          schema.type() == SchemaType.PROTOBUF
              ? text.strip().replaceAll("\\s+", " ").replaceAll(" ?([{}=;,]) ?", "$1")
              : sorted(JSON.readTree(text)).toString();
    } catch (JsonProcessingException malformed) {
      return schema;
    }
    return new Schema(
        schema.type(), text, schema.references(), schema.metadata(), schema.ruleSet());
  }

  private static SchemaRecord own(String name, ObjectNode value) {
    return name.equals(WRITTEN)
        ? new Written(
            UUID.fromString(text(value, "topicId")),
            value.path("changeId").asLong(),
            number(value, "highestId"))
        : new IdRetired(number(value, "id"), value.path("fingerprint").asLong());
  }

  private static VersionSet version(SubjectVersion name, ObjectNode value) {
    List<Reference> references = new ArrayList<>();
    for (JsonNode each : value.path("references")) {
      references.add(
          new Reference(text(each, "name"), text(each, "subject"), number(each, "version")));
    }
    Schema schema =
        new Schema(
            SchemaType.valueOf(field(value, "schemaType").map(JsonNode::asText).orElse("AVRO")),
            text(value, "schema"),
            references,
            field(value, "metadata").map(json -> sorted(json).toString()),
            field(value, "ruleSet").map(json -> sorted(json).toString()));
    schema =
        field(value, "md5").flatMap(SchemaRecordFormat::guid).map(schema::withGuid).orElse(schema);
    boolean deleted = value.path("deleted").asBoolean();
    return new VersionSet(
        new Version(name.subject(), name.version(), number(value, "id"), schema, deleted));
  }

  /** A malformed hash doesn't make its schema unreadable. */
  private static Optional<UUID> guid(JsonNode md5) {
    return Optional.of(md5.asText())
        .filter(text -> text.matches("[A-Za-z0-9+/]{22}(==)?"))
        .map(text -> Guids.read(ByteBuffer.wrap(Base64.getDecoder().decode(text))));
  }

  private static Config config(ObjectNode value) {
    var level = field(value, LEVEL).map(name -> Compatibility.valueOf(name.asText()));
    Optional<Boolean> normalize = field(value, "normalize").map(JsonNode::asBoolean);
    value.remove(List.of(LEVEL, "normalize", "subject", "offset", "ts"));
    value.properties().removeIf(field -> field.getValue().isNull());
    return new Config(
        level, normalize, value.isEmpty() ? Optional.empty() : Optional.of(value.toString()));
  }

  /** The fields of both objects; those of {@code change} win. */
  static String merged(String json, String change) {
    return object(json).setAll(object(change)).toString();
  }

  /** The same text for objects that differ only in layout and in the order of their fields. */
  static String sorted(String json) {
    return sorted(object(json)).toString();
  }

  private static JsonNode sorted(JsonNode json) {
    if (json.isArray()) {
      return JSON.createArrayNode().addAll(json.valueStream().map(each -> sorted(each)).toList());
    }
    Map<String, JsonNode> fields = new TreeMap<>();
    json.forEachEntry((name, value) -> fields.put(name, sorted(value)));
    return json.isObject() ? JSON.createObjectNode().setAll(fields) : json;
  }

  static ObjectNode object(String json) {
    try {
      if (JSON.readTree(json) instanceof ObjectNode object) {
        return object;
      }
    } catch (JsonProcessingException malformed) {
      throw new IllegalArgumentException("it is not JSON", malformed);
    }
    throw new IllegalArgumentException("it is not a JSON object");
  }

  private static Optional<JsonNode> field(JsonNode object, String name) {
    return Optional.ofNullable(object.get(name)).filter(value -> !value.isNull());
  }

  private static String text(JsonNode object, String name) {
    if (!object.path(name).isTextual()) {
      throw new IllegalArgumentException("it has no text \"" + name + "\"");
    }
    return object.get(name).textValue();
  }

  private static int number(JsonNode object, String name) {
    if (!object.path(name).isInt()) {
      throw new IllegalArgumentException("it has no number \"" + name + "\"");
    }
    return object.get(name).intValue();
  }
}
