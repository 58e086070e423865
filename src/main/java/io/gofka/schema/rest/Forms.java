package io.gofka.schema.rest;

import static io.gofka.schema.RegistryException.INVALID_COMPATIBILITY;
import static io.gofka.schema.RegistryException.INVALID_MODE;
import static io.gofka.schema.RegistryException.INVALID_SCHEMA;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.Warning;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The JSON of the REST API, for client and server. A field that is null counts as missing. What
 * can't be read is a {@link RegistryException} that names the field.
 */
final class Forms {
  static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

  /** The level has one name in a change and another in an answer. */
  static final String NEW_LEVEL = "compatibility";

  static final String LEVEL = "compatibilityLevel";

  private static final int INVALID_FIELD = 422;

  private Forms() {}

  static JsonObject json(Schema schema) {
    JsonObject json = new JsonObject();
    if (schema.type() != SchemaType.AVRO) {
      json.put("schemaType", schema.type().name());
    }
    if (!schema.references().isEmpty()) {
      json.put("references", array(schema.references(), Forms::json));
    }
    schema.metadata().ifPresent(text -> json.put("metadata", new JsonObject(text)));
    schema.ruleSet().ifPresent(text -> json.put("ruleSet", new JsonObject(text)));
    return json.put("schema", schema.text());
  }

  static Schema schema(JsonObject json) {
    return new Schema(
        field(json, "schemaType", String.class)
            .filter(name -> !name.isEmpty())
            .map(name -> constant(SchemaType.values(), "schemaType", name, INVALID_SCHEMA))
            .orElse(SchemaType.AVRO),
        field(json, "schema", String.class)
            .orElseThrow(() -> new RegistryException(INVALID_SCHEMA, "schema is missing.")),
        field(json, "references", JsonArray.class)
            .map(all -> list(all, each -> reference(as(JsonObject.class, "a reference", each))))
            .orElse(List.of()),
        field(json, "metadata", JsonObject.class).map(JsonObject::encode),
        field(json, "ruleSet", JsonObject.class).map(JsonObject::encode));
  }

  /** A schema in a registry's answer. The GUID in a request is ignored. */
  static Schema storedSchema(JsonObject json) {
    Schema schema = schema(json);
    return field(json, "guid", String.class)
        .flatMap(Forms::guid)
        .map(schema::withGuid)
        .orElse(schema);
  }

  static Optional<UUID> guid(String text) {
    try {
      return Optional.of(UUID.fromString(text));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  static List<Integer> idsInDefaultContext(Object json) {
    return list(as(JsonArray.class, "The list", json), Forms::object).stream()
        .filter(each -> ".".equals(each.getValue("context")))
        .map(each -> required(each, "id", Integer.class))
        .sorted()
        .toList();
  }

  private static JsonObject json(Reference reference) {
    return JsonObject.of(
        "name", reference.name(), "subject", reference.subject(), "version", reference.version());
  }

  private static Reference reference(JsonObject json) {
    SubjectVersion named = subjectVersion(json);
    return new Reference(required(json, "name", String.class), named.subject(), named.version());
  }

  static JsonObject json(SubjectVersion named) {
    return JsonObject.of("subject", named.subject(), "version", named.version());
  }

  static SubjectVersion subjectVersion(JsonObject json) {
    return new SubjectVersion(
        required(json, "subject", String.class), required(json, "version", Integer.class));
  }

  static JsonObject json(Version version) {
    return JsonObject.of("subject", version.subject(), "version", version.version())
        .put("id", version.id())
        .mergeIn(json(version.schema()));
  }

  static Version version(JsonObject json) {
    SubjectVersion named = subjectVersion(json);
    return new Version(
        named.subject(),
        named.version(),
        required(json, "id", Integer.class),
        storedSchema(json),
        field(json, "deleted", Boolean.class).orElse(false));
  }

  static JsonObject json(Config config, String levelField) {
    JsonObject json = config.others().map(JsonObject::new).orElseGet(JsonObject::new);
    config.compatibility().ifPresent(level -> json.put(levelField, level.name()));
    config.normalize().ifPresent(normalize -> json.put("normalize", normalize));
    return json;
  }

  static Config config(JsonObject json) {
    JsonObject others = json.copy();
    others.fieldNames().removeAll(List.of(NEW_LEVEL, LEVEL, "normalize"));
    others.getMap().values().removeIf(value -> value == null);
    return new Config(
        field(json, NEW_LEVEL, String.class)
            .or(() -> field(json, LEVEL, String.class))
            .map(name -> constant(Compatibility.values(), NEW_LEVEL, name, INVALID_COMPATIBILITY)),
        field(json, "normalize", Boolean.class),
        others.isEmpty() ? Optional.empty() : Optional.of(others.encode()));
  }

  static JsonObject json(Mode mode) {
    return JsonObject.of("mode", mode.name());
  }

  static Mode mode(JsonObject json) {
    String name = field(json, "mode", String.class).orElse("");
    return constant(Mode.values(), "mode", name, INVALID_MODE);
  }

  static JsonObject json(Warning warning) {
    return JsonObject.of("subject", warning.subject().orElse(null), "message", warning.message());
  }

  static Warning warning(JsonObject json) {
    return new Warning(
        field(json, "subject", String.class), required(json, "message", String.class));
  }

  static List<String> incompatibilities(JsonObject json) {
    if (required(json, "is_compatible", Boolean.class)) {
      return List.of();
    }
    return field(json, "messages", JsonArray.class)
        .filter(messages -> !messages.isEmpty())
        .map(messages -> list(messages, String::valueOf))
        .orElse(List.of("The registry gives no reason."));
  }

  static JsonObject object(Object json) {
    return as(JsonObject.class, "The body", json);
  }

  static String text(Object json) {
    return as(String.class, "A name", json);
  }

  static Integer number(Object json) {
    return as(Integer.class, "An id or a version", json);
  }

  static <T> JsonArray array(List<T> items, Function<T, ?> form) {
    return new JsonArray(items.stream().map(form).toList());
  }

  static <T> List<T> list(JsonArray array, Function<Object, T> form) {
    return IntStream.range(0, array.size()).mapToObj(array::getValue).map(form).toList();
  }

  static <T> Optional<T> field(JsonObject json, String name, Class<T> type) {
    return Optional.ofNullable(json.getValue(name)).map(value -> as(type, name, value));
  }

  static <T> T required(JsonObject json, String name, Class<T> type) {
    return as(type, name, json.getValue(name));
  }

  static <T> T as(Class<T> type, String name, Object value) {
    if (type.isInstance(value)) {
      return type.cast(value);
    }
    String kind = type.getSimpleName().replace("Json", "");
    throw new RegistryException(INVALID_FIELD, name + " must be a JSON " + kind + ".");
  }

  private static <E extends Enum<E>> E constant(E[] all, String field, String name, int code) {
    return Arrays.stream(all)
        .filter(each -> each.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                new RegistryException(
                    code, field + " must be one of " + Arrays.toString(all) + "."));
  }
}
