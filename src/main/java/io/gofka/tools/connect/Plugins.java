package io.gofka.tools.connect;

import static io.gofka.tools.connect.WorkerJson.text;

import io.gofka.common.Clock;
import io.gofka.tools.connect.ConnectException.Kind;
import io.gofka.tools.connect.WorkerConnection.Request;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks workers about the classes of connectors. Any thread may call it. */
public final class Plugins {
  private static final int MAX_REMEMBERED = 1_000;

  /** A plugin may be installed or upgraded meanwhile. */
  private static final long REMEMBERED_MS = 60_000;

  private static final String TOPICS = "topics";

  /** A worker of Kafka 2.8 checks no setting of a sink without a topic. */
  private static final String ANY_TOPIC = "any";

  /**
   * @param name of the class
   * @param type {@code source} or {@code sink}
   */
  public record Plugin(String name, String type, String version) {}

  private record Passwords(Optional<Set<String>> names, long askedMs) {}

  private final WorkerConnection connection;
  private final Map<String, Passwords> passwords = new ConcurrentHashMap<>();

  Plugins(WorkerConnection connection) {
    this.connection = connection;
  }

  /** By name. */
  public Future<List<Plugin>> list() {
    return connection
        .send(Request.get("/connector-plugins"))
        .map(
            answer ->
                WorkerJson.objects(answer).stream()
                    .map(it -> new Plugin(text(it, "class"), text(it, "type"), text(it, "version")))
                    .sorted(Comparator.comparing(Plugin::name))
                    .toList());
  }

  /**
   * The secrets in a connector's settings. All are secret if its plugin doesn't tell its passwords.
   */
  Future<ConnectorSecrets> secretsOf(JsonObject config) {
    var settings = WorkerJson.settings(config);
    return passwordsOf(text(config, Connector.CLASS))
        .map(
            told ->
                told.map(names -> new ConnectorSecrets(settings, names))
                    .orElseGet(() -> ConnectorSecrets.ofAll(settings)));
  }

  /**
   * The names of the settings that a plugin declares as passwords. Empty if the worker refuses to
   * tell them.
   */
  public Future<Optional<Set<String>>> passwordsOf(String plugin) {
    long nowMs = Clock.SYSTEM.nowMs();
    Passwords known = passwords.get(plugin);
    if (known != null && nowMs - known.askedMs() < REMEMBERED_MS) {
      return Future.succeededFuture(known.names());
    }
    return definitions(plugin)
        .map(
            all ->
                all.filter(SettingsCheck::isPassword)
                    .map(definition -> text(definition, "name"))
                    .collect(Collectors.toSet()))
        .map(Optional::of)
        .recover(
            cause ->
                ConnectException.isRefusal(cause)
                    ? Future.succeededFuture(Optional.empty())
                    : Future.failedFuture(cause))
        .onSuccess(
            names -> {
              if (passwords.size() >= MAX_REMEMBERED) {
                passwords.clear();
              }
              passwords.put(plugin, new Passwords(names, nowMs));
            });
  }

  /** Before Kafka 3.2, only a validation tells the definitions. */
  private Future<Stream<JsonObject>> definitions(String plugin) {
    JsonObject least = JsonObject.of(Connector.CLASS, plugin, TOPICS, ANY_TOPIC);
    return Future.succeededFuture(plugin)
        .compose(name -> connection.probe(Request.get(path(name))))
        .map(answer -> WorkerJson.objects(answer).stream())
        .recover(
            cause ->
                ConnectException.is(cause, Kind.UNSUPPORTED)
                    ? connection
                        .probe(validation(least, ConnectorSecrets.UNKNOWN))
                        .map(Plugins::definitionsIn)
                    : Future.failedFuture(cause));
  }

  private static Stream<JsonObject> definitionsIn(Object validation) {
    return WorkerJson.objects(WorkerJson.object(validation).getValue("configs")).stream()
        .map(config -> WorkerJson.object(config, "definition"));
  }

  /** The plugin may connect to the systems that the settings name. */
  Future<SettingsCheck> check(JsonObject config, ConnectorSecrets secrets) {
    return connection
        .send(validation(config, secrets))
        .map(answer -> SettingsCheck.of(answer, secrets))
        .recover(
            cause ->
                ConnectException.says(cause, "Must configure one of topics")
                        && text(config, TOPICS).isBlank()
                    ? check(config.copy().put(TOPICS, ANY_TOPIC), secrets)
                        .map(rest -> rest.withError(TOPICS, "A sink needs topics or topics.regex."))
                    : Future.failedFuture(
                        ConnectException.says(
                                cause, "Failed to find any class that implements Connector")
                            ? notInstalled(text(config, Connector.CLASS))
                            : cause));
  }

  private static ConnectException notInstalled(String plugin) {
    return new ConnectException(
        Kind.INVALID,
        "The class %s isn't installed on the workers. 'gofka connectors plugins' lists the installed classes."
            .formatted(Failure.oneLine(plugin)));
  }

  private static Request validation(JsonObject config, ConnectorSecrets secrets) {
    String path = path(text(config, Connector.CLASS)) + "/validate";
    return new Request(HttpMethod.PUT, path, Optional.of(config), false, secrets);
  }

  private static String path(String plugin) {
    return "/connector-plugins/" + Connectors.segment(Connector.CLASS, plugin) + "/config";
  }
}
