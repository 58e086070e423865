package io.gofka.dashboard.area.message;

import io.gofka.common.Clock;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.SchemaValidation;
import io.gofka.platform.config.ValidationKeys;
import io.gofka.platform.security.Operation;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.Version;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordSchemas;
import io.gofka.tools.inspect.SchemaEncoder;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The schemas for reading and sending records. Each search and call has a cache of its own, so
 * nobody gets a schema that only another caller may read.
 */
record TopicSchemas(DashboardContext context, SchemaChoices choices) {
  /** In place of a format: JSON that a schema encodes. */
  static final String FORMAT = "schema";

  TopicSchemas(DashboardContext context) {
    this(context, new SchemaChoices(context.vertx(), caller -> cache(context, caller)));
  }

  /** These fields of a call, and those that choose schemas. */
  static List<Field> withFields(Field... others) {
    return Stream.of(Stream.of(others), fields("key"), fields("value"))
        .flatMap(all -> all)
        .toList();
  }

  private static Stream<Field> fields(String part) {
    return Stream.of(
        Field.optional(
            part + "Subject",
            Field.Type.TEXT,
            "For the format schema; TOPIC-" + part + " if missing."),
        Field.optional(part + "Version", Field.Type.WHOLE, "Its version; the latest if missing."),
        Field.optional(
            part + "Message", Field.Type.TEXT, "Its Protobuf message; the first if missing."));
  }

  private SchemaCache cache(Caller caller) {
    return cache(context, caller);
  }

  private static SchemaCache cache(DashboardContext context, Caller caller) {
    return new SchemaCache(context.vertx(), context.registry().apply(caller), Clock.SYSTEM);
  }

  /** With the formats and schemas that the fields name. */
  RecordDecoder decoder(Function<String, Optional<String>> fields, Caller caller) {
    return choices
        .addTo(Selection.decoder(fields), fields, caller)
        .with(new RecordSchemas(() -> Future.succeededFuture(cache(caller)), Clock.SYSTEM));
  }

  /**
   * Adds {@code registry}: why schemas are missing, and {@code misfit}: what doesn't fit a chosen
   * schema.
   */
  static JsonObject withTrouble(JsonObject shown, RecordDecoder decoder) {
    decoder
        .schemas()
        .flatMap(RecordSchemas::trouble)
        .ifPresent(cause -> shown.put("registry", String.valueOf(cause.getMessage())));
    List<String> misfits = decoder.chosen().misfits();
    return misfits.isEmpty() ? shown : shown.put("misfit", String.join(" ", misfits));
  }

  /** Empty when the key or value has another format. */
  Future<Optional<SchemaEncoder>> encoder(Arguments wanted, String part, String formatField) {
    if (!wanted.optionalText(formatField).orElse("").equalsIgnoreCase(FORMAT)) {
      if (wanted.optionalText(part + "Subject").isPresent()
          || wanted.optionalWhole(part + "Version").isPresent()
          || wanted.optionalText(part + "Message").isPresent()) {
        throw Refused.badRequest("To choose a schema, " + formatField + " must be schema.");
      }
      return Future.succeededFuture(Optional.empty());
    }
    String name = wanted.optionalText(part + "Subject").orElse(wanted.text("topic") + "-" + part);
    int version = Math.toIntExact(wanted.optionalWhole(part + "Version").orElse(Version.LATEST));
    Optional<String> message = wanted.optionalText(part + "Message");
    return context
        .registry()
        .apply(wanted.caller())
        .resolveAlias(name)
        .compose(subject -> SchemaEncoder.of(cache(wanted.caller()), subject, version, message))
        .map(Optional::of);
  }

  Call call() {
    return new Call(
        "topic.subjects",
        "GET",
        "/topics/{topic}/subjects",
        Access.FIGURES,
        Permission.onTopic(Operation.DESCRIBE),
        "The subjects TOPIC-key and TOPIC-value with their latest versions, where they exist and the topic doesn't demand plain JSON.",
        List.of(ResultSteps.TOPIC),
        asked -> {
          JsonObject found = new JsonObject();
          return Future.join(latest(asked, "key", found), latest(asked, "value", found))
              .map(found)
              .recover(
                  cause ->
                      cause instanceof RegistryException e && e.status() == 404
                          ? Future.succeededFuture(found)
                          : Future.failedFuture(cause));
        });
  }

  private Future<Version> latest(Arguments asked, String part, JsonObject found) {
    return context
        .registry()
        .apply(asked.caller())
        .version(asked.text("topic") + "-" + part, Version.LATEST, false)
        .andThen(
            done -> {
              Version one = done.result();
              if (one != null && !takesPlainJson(asked.text("topic"), part)) {
                found.put(part, JsonObject.of("subject", one.subject(), "version", one.version()));
              }
            });
  }

  /** Such a topic refuses what a schema has encoded, so the forms must not offer that. */
  private boolean takesPlainJson(String topic, String part) {
    return ValidationKeys.read(context.cluster().image().overrides(ConfigResource.topic(topic)))
        .map(settings -> part.equals("key") ? settings.key() : settings.value())
        .filter(rule -> rule.level() == SchemaValidation.Level.JSON)
        .isPresent();
  }
}
