package io.gofka.schema.rest;

import static io.gofka.schema.RegistryException.INVALID_SUBJECT;
import static io.gofka.schema.RegistryException.INVALID_VERSION;

import io.gofka.common.ClientName;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.Version;
import io.gofka.schema.language.SchemaLimits;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;

/** The parts of a request to the REST API. What can't be read is a {@link RegistryException}. */
final class RestRequest {
  static final int BAD_REQUEST = 400;

  private static final String DEFAULT_CONTEXT = ":.:";
  private static final String NO_CONTEXTS = "Gofka has no contexts but the default one.";

  private final List<String> path;
  private final Map<String, List<String>> query;
  private final Buffer body;
  private JsonObject json;

  /**
   * @param uri path and query as they were sent, so that a subject may have encoded slashes
   */
  RestRequest(String uri, Buffer body) {
    QueryStringDecoder parts = new QueryStringDecoder(uri);
    try {
      this.query = parts.parameters();
      this.path =
          new ArrayList<>(
              Arrays.stream(parts.rawPath().split("/", -1))
                  .filter(part -> !part.isEmpty())
                  .map(part -> QueryStringDecoder.decodeComponent(part.replace("+", "%2B")))
                  .toList());
    } catch (IllegalArgumentException badEscape) {
      throw new RegistryException(BAD_REQUEST, "In a URL, write %25 for a percent sign.");
    }
    if (path.size() > 2 && path.get(0).equals("contexts")) {
      if (!List.of(".", DEFAULT_CONTEXT).contains(path.get(1))) {
        throw new RegistryException(INVALID_SUBJECT, NO_CONTEXTS);
      }
      path.subList(0, 2).clear();
    }
    this.body = body;
  }

  List<String> path() {
    return path;
  }

  /** It follows "subjects", "config" or "mode"; empty for the whole registry. */
  Optional<String> scope() {
    return path.stream()
        .skip(subjectIndex())
        .findFirst()
        .map(this::local)
        .filter(name -> !name.isEmpty());
  }

  private int subjectIndex() {
    return path.get(0).equals("compatibility") ? 2 : 1;
  }

  void replaceSubject(String subject) {
    path.set(subjectIndex(), subject);
  }

  String subject() {
    return scope()
        .orElseThrow(() -> new RegistryException(INVALID_SUBJECT, "The subject is empty."));
  }

  String prefix() {
    return local(text("subjectPrefix").orElse("").replaceFirst("^:\\*:", ""));
  }

  private String local(String name) {
    if (name.startsWith(":.") && !name.startsWith(DEFAULT_CONTEXT)) {
      throw new RegistryException(INVALID_SUBJECT, NO_CONTEXTS);
    }
    return name.startsWith(DEFAULT_CONTEXT) ? name.substring(DEFAULT_CONTEXT.length()) : name;
  }

  int version() {
    String given = path.get(path.get(0).equals("compatibility") ? 4 : 3).strip();
    if (given.equalsIgnoreCase("latest")) {
      return Version.LATEST;
    }
    return number(given)
        .filter(number -> number > 0 || number == Version.LATEST)
        .orElseThrow(
            () ->
                new RegistryException(
                    INVALID_VERSION, "A version is a number from 1 to 2147483647, or latest."));
  }

  /** Ids of different contexts are different schemas, and the parameter subject names one. */
  int id() {
    var _ = text("subject").map(this::local);
    return number(path.get(2))
        .orElseThrow(
            () -> new RegistryException(RegistryException.SCHEMA_NOT_FOUND, "An id is a number."));
  }

  UUID guid() {
    return Forms.guid(path.get(2))
        .orElseThrow(
            () ->
                new RegistryException(
                    RegistryException.SCHEMA_NOT_FOUND, "A GUID has the form of a UUID."));
  }

  private static Optional<Integer> number(String text) {
    try {
      return Optional.of(Integer.parseInt(text));
    } catch (NumberFormatException noNumber) {
      return Optional.empty();
    }
  }

  List<String> texts(String name) {
    return query.getOrDefault(name, List.of());
  }

  Optional<String> text(String name) {
    return texts(name).stream().filter(value -> !value.isEmpty()).findFirst();
  }

  boolean flag(String name) {
    return switch (text(name).orElse("false").toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new RegistryException(BAD_REQUEST, name + " must be true or false.");
    };
  }

  /** What offset and limit select; without a limit, all the rest. */
  <T> Stream<T> page(List<T> all) {
    int limit = count("limit", -1);
    return all.stream()
        .skip(Math.max(0, count("offset", 0)))
        .limit(limit <= 0 ? all.size() : limit);
  }

  private int count(String name, int otherwise) {
    return number(text(name).orElse(Integer.toString(otherwise)))
        .orElseThrow(() -> new RegistryException(BAD_REQUEST, name + " must be a number."));
  }

  JsonObject body() {
    if (json == null) {
      try {
        json = new JsonObject(body);
      } catch (DecodeException noObject) {
        throw new RegistryException(
            BAD_REQUEST,
            "The body must be a JSON object. A schema is a text in it, as in {\"schema\":"
                + " \"{\\\"type\\\": \\\"string\\\"}\"}.");
      }
      requireDepth(json.getMap(), SchemaLimits.MAX_DEPTH);
    }
    return json;
  }

  /** What is kept of a body must not be too deep to be written again. */
  private static void requireDepth(Object value, int left) {
    if (left < 0) {
      throw new RegistryException(
          BAD_REQUEST, "The body is nested more than " + SchemaLimits.MAX_DEPTH + " levels deep.");
    }
    if ((value instanceof Map<?, ?> map ? map.values() : value) instanceof Collection<?> parts) {
      parts.forEach(part -> requireDepth(part, left - 1));
    }
  }

  /** For fields that are unknown, or would change the answers of Confluent's registry. */
  void refuse(String... fields) {
    for (String field : fields) {
      Object value = body().getMap().get(field);
      if (value != null && !value.equals("") && !value.equals(false) && !value.equals(List.of())) {
        throw new RegistryException(
            RegistryException.NOT_PERMITTED,
            "Gofka doesn't support the field " + ClientName.shown(field) + ".");
      }
    }
  }

  Schema schema() {
    refuse("schemaTagsToAdd", "schemaTagsToRemove", "propagateSchemaTags");
    return Forms.schema(body());
  }

  /** Such a registration has no schema, and means the latest one. */
  boolean changesOnlyMetadataOrRules() {
    return Forms.field(body(), "schema", String.class).orElse("").isBlank()
        && (body().getValue("metadata") != null || body().getValue("ruleSet") != null);
  }

  Schema withTextOf(Schema other) {
    body().mergeIn(Forms.json(Schema.of(other.type(), other.text(), other.references())));
    return schema();
  }

  /** An id or a version in the body, if it is positive. */
  OptionalInt given(String field) {
    return Forms.field(body(), field, Integer.class).stream()
        .mapToInt(number -> number)
        .filter(number -> number > 0)
        .findFirst();
  }

  /** The version of a registration, which may be {@link Version#LATEST}. */
  OptionalInt newVersion() {
    return Forms.field(body(), "version", Integer.class).orElse(0) == Version.LATEST
        ? OptionalInt.of(Version.LATEST)
        : given("version");
  }

  /** For parameters that would change the answers of Confluent's registry. */
  void refuseParameter(String name) {
    if (text(name).filter(value -> !value.equalsIgnoreCase("false")).isPresent()) {
      throw new RegistryException(BAD_REQUEST, "Gofka doesn't support the parameter " + name + ".");
    }
  }
}
