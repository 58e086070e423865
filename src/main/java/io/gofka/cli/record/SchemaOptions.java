package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.common.Clock;
import io.gofka.common.internals.Contexts;
import io.gofka.schema.Version;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.input.LineSchemas;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.RecordSchemas;
import io.gofka.tools.inspect.SchemaEncoder;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code produce} that encode JSON by a schema. */
@SuppressWarnings("unused") // The values are read by their names.
final class SchemaOptions {
  private static final long MAX_HINT_WAIT_MS = 10_000;

  @Mixin private RegistryOptions registry;

  @Option(
      names = "--value-schema",
      description = "Values are JSON, and are encoded by the latest schema of TOPIC-value.")
  private boolean value;

  @Option(
      names = "--value-subject",
      paramLabel = "SUBJECT",
      description = "Take the schema of values from this subject.")
  private String valueSubject;

  @Option(
      names = "--value-version",
      paramLabel = "N",
      description = "Use this version of the schema of values.")
  private Integer valueVersion;

  @Option(
      names = "--value-message",
      paramLabel = "NAME",
      description = "Encode values as this Protobuf message.")
  private String valueMessage;

  @Option(
      names = "--key-schema",
      description = "Keys are JSON, and are encoded by the latest schema of TOPIC-key.")
  private boolean key;

  @Option(
      names = "--key-subject",
      paramLabel = "SUBJECT",
      description = "Take the schema of keys from this subject.")
  private String keySubject;

  @Option(
      names = "--key-version",
      paramLabel = "N",
      description = "Use this version of the schema of keys.")
  private Integer keyVersion;

  @Option(
      names = "--key-message",
      paramLabel = "NAME",
      description = "Encode keys as this Protobuf message.")
  private String keyMessage;

  /**
   * @param hasKeys whether the input or an option gives keys
   */
  void check(ClientConnection connection, FormatOptions formats, boolean hasKeys) {
    registry.check(connection);
    check(connection, "key", formats.key());
    check(connection, "value", formats.value());
    if (isAsked(connection, "key") && !hasKeys) {
      throw connection.mistake(
          "There are no keys to encode: give --key or --key-separator, or --key-column for JSON lines");
    }
  }

  private static void check(ClientConnection connection, String part, DataFormat format) {
    if (isAsked(connection, part) && format != DataFormat.AUTO && format != DataFormat.JSON) {
      throw connection.mistake("A schema encodes JSON: leave out --" + part + "-format");
    }
    if (version(connection, part).orElse(1) < 1) {
      throw connection.mistake("--" + part + "-version takes a number from 1");
    }
  }

  private static Optional<Integer> version(ClientConnection connection, String part) {
    return connection.option("--" + part + "-version").map(Integer::valueOf);
  }

  private static boolean isAsked(ClientConnection connection, String part) {
    return Stream.of("schema", "subject", "version", "message")
        .anyMatch(name -> connection.option("--" + part + "-" + name).isPresent());
  }

  /** Waits for the registry, if a schema is asked for. */
  LineSchemas find(
      ClientConnection connection, Tools tools, String topic, Consumer<String> warnings) {
    var known =
        new RecordSchemas(
            () -> registry.find(connection, tools, true).map(Optional::orElseThrow),
            Clock.SYSTEM,
            connection.timeout().toMillis());
    return new LineSchemas(
            encoder(connection, tools, topic, "key"),
            encoder(connection, tools, topic, "value"),
            () ->
                RegistryOptions.await(hint(connection, tools, topic + "-value"))
                    .filter(hint -> !takesPlainJson(tools, topic))
                    .ifPresent(warnings))
        .with(
            (part, data, headers) -> RegistryOptions.await(known.json(topic, part, data, headers)));
  }

  /**
   * As {@link #find}, but plain JSON for a topic with a schema is refused unless it is asked for.
   */
  LineSchemas findStrictly(ClientConnection connection, Tools tools, String topic) {
    return new LineSchemas(
        encoder(connection, tools, topic, "key"),
        encoder(connection, tools, topic, "value"),
        () -> {
          if (RegistryOptions.await(hint(connection, tools, topic + "-value")).isPresent()) {
            throw connection.mistake(
                "There is a subject %s-value: add --value-schema to use its schema, or --value-format text to send plain JSON"
                    .formatted(topic));
          }
        });
  }

  private static boolean takesPlainJson(Tools tools, String topic) {
    return tools
        .admin()
        .settings(ConfigResource.topic(topic))
        .map(
            all ->
                Optional.ofNullable(all.get("gofka.value.schema.validation"))
                    .flatMap(Setting::value)
                    .equals(Optional.of("json")))
        .onFailure()
        .recoverWithItem(false)
        .await()
        .indefinitely();
  }

  private Optional<SchemaEncoder> encoder(
      ClientConnection connection, Tools tools, String topic, String part) {
    if (!isAsked(connection, part)) {
      return Optional.empty();
    }
    return Optional.of(
        RegistryOptions.await(
            SchemaEncoder.of(
                RegistryOptions.await(registry.find(connection, tools)),
                connection.option("--" + part + "-subject").orElse(topic + "-" + part),
                version(connection, part).orElse(Version.LATEST),
                connection.option("--" + part + "-message"))));
  }

  private Future<Optional<String>> hint(ClientConnection connection, Tools tools, String subject) {
    String hint =
        "the value is sent as plain JSON, but there is a subject %s: add --value-schema to encode it, or --value-format json to send it as it is"
            .formatted(subject);
    return Contexts.timeout(
            registry
                .find(connection, tools, true)
                .compose(
                    found ->
                        found
                            .map(
                                schemas ->
                                    schemas
                                        .registry()
                                        .versions(subject, false)
                                        .map(Optional.of(hint)))
                            .orElse(Future.succeededFuture(Optional.empty()))),
            MAX_HINT_WAIT_MS)
        .otherwise(Optional.empty());
  }
}
