package io.gofka.tools.connect;

import static io.gofka.tools.connect.WorkerJson.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ShellCommand;
import io.gofka.common.Words;
import io.gofka.tools.connect.ConnectException.Kind;
import io.gofka.tools.connect.Connector.Instance;
import io.gofka.tools.connect.WorkerConnection.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The connectors of one Connect cluster. Any thread may call it. Operations fail with a {@link
 * ConnectException}.
 */
public final class Connectors {
  /** Leaves connections for other requests. */
  private static final int TOPIC_REQUESTS_AT_ONCE = 4;

  /** What a connector can be asked to do. Workers do it soon after their answer. */
  public enum Target {
    PAUSE("paused"),
    RESUME("resumed"),
    STOP("stopped");

    private final String participle;

    Target(String participle) {
      this.participle = participle;
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** What users are told once a worker has taken the request. */
    public String sentence(String connector) {
      return "Connector '" + connector + "' is being " + participle + ".";
    }
  }

  /**
   * Where a connector goes on.
   *
   * @param partition JSON that names a topic's partition, or a part of the source
   * @param offset JSON
   */
  public record Offset(String partition, String offset) {}

  /** Settings with their secrets, for a worker. */
  private record Draft(JsonObject config, ConnectorSecrets secrets) {}

  private final WorkerConnection connection;
  private final Plugins plugins;
  private final OverviewReader reader;

  /** Connects at the first request. */
  public Connectors(Vertx vertx, ConnectAddress address) {
    connection = new WorkerConnection(vertx, address);
    plugins = new Plugins(connection);
    reader = new OverviewReader(vertx, connection, plugins);
  }

  /** Without lags. Succeeds also if no worker answers. */
  public Future<Overview> overview() {
    return reader.read();
  }

  /** The settings of all connectors without their secrets, by connector. */
  public Future<SortedMap<String, SortedMap<String, String>>> settings() {
    return reader.settings();
  }

  /** Of the workers, without logins. */
  public List<String> urls() {
    return connection.urls();
  }

  public Plugins plugins() {
    return plugins;
  }

  /** Asks the plugin what it thinks of the settings after a change. Changes nothing. */
  public Future<SettingsCheck> check(SettingsChange change) {
    return draft(change).compose(draft -> plugins.check(draft.config(), draft.secrets()));
  }

  /** Creates or changes a connector, unless its plugin finds errors. */
  public Future<SettingsCheck> save(SettingsChange change) {
    return draft(change)
        .compose(
            draft ->
                plugins
                    .check(draft.config(), draft.secrets())
                    .compose(
                        check ->
                            check.errors().isEmpty()
                                ? connection.send(saving(change, draft)).map(check)
                                : Future.succeededFuture(check)));
  }

  /** Unlike PUT, POST never replaces a connector. */
  private static Request saving(SettingsChange change, Draft draft) {
    return change.isNew()
        ? Request.change(HttpMethod.POST, "/connectors")
            .with(
                JsonObject.of("name", change.connector(), "config", draft.config()),
                draft.secrets())
        : Request.change(HttpMethod.PUT, path(change.connector()) + "/config")
            .with(draft.config(), draft.secrets());
  }

  private Future<Draft> draft(SettingsChange change) {
    Future<Draft> current =
        change.isNew()
            ? Future.succeededFuture(new Draft(new JsonObject(), ConnectorSecrets.UNKNOWN))
            : current(change.connector());
    return current
        .map(before -> change.applyTo(before.config(), before.secrets().shown()))
        .compose(this::withSecrets)
        .map(next -> new Draft(next.config(), next.secrets().including(change.secrets())));
  }

  private Future<Draft> current(String name) {
    return about(name, path -> connection.send(Request.get(path + "/config")))
        .compose(config -> withSecrets(object(config)));
  }

  private Future<Draft> withSecrets(JsonObject config) {
    return plugins.secretsOf(config).map(secrets -> new Draft(config, secrets));
  }

  public Future<Void> ask(String name, Target target) {
    return about(name, path -> change(HttpMethod.PUT, path + "/" + target.word()))
        .recover(cause -> needs(cause, "Stopping a connector", "3.5"));
  }

  /**
   * Restarts the connector itself and its tasks one by one, because a worker before Kafka 3.0
   * ignores the request to include tasks. Completes with what was restarted.
   */
  public Future<List<Instance>> restart(String name, Function<Connector, List<Instance>> choice) {
    return about(name, path -> connection.send(Request.get(path + "/status")))
        .map(status -> Connector.of(name, "", object(status), ConnectorSecrets.UNKNOWN))
        .map(connector -> choice.apply(connector.withoutMessages()))
        .compose(
            chosen ->
                current(name).compose(draft -> restart(name, chosen, draft.secrets())).map(chosen));
  }

  private Future<?> restart(String name, List<Instance> chosen, ConnectorSecrets secrets) {
    Future<?> done = Future.succeededFuture();
    for (Instance each : chosen) {
      String path = path(name) + each.task().map(id -> "/tasks/" + id).orElse("") + "/restart";
      Request request = Request.change(HttpMethod.POST, path).hiding(secrets);
      done = done.compose(before -> connection.send(request));
    }
    return done;
  }

  /** What users are told of a restart. */
  public static String restarted(String name, List<Instance> instances) {
    return instances.isEmpty()
        ? "Nothing of connector '" + name + "' has failed, so nothing was restarted."
        : "Connector '%s': restarted %s."
            .formatted(name, Words.list(instances.stream().map(Instance::title).toList()));
  }

  public Future<List<Offset>> offsets(String name) {
    return current(name)
        .compose(
            draft ->
                connection
                    .send(Request.get(path(name) + "/offsets").hiding(draft.secrets()))
                    .map(answer -> offsets(object(answer), draft.secrets())))
        .recover(cause -> needs(cause, "Showing offsets", "3.5"));
  }

  private static List<Offset> offsets(JsonObject answer, ConnectorSecrets secrets) {
    return WorkerJson.objects(answer.getValue("offsets")).stream()
        .map(
            each ->
                new Offset(
                    secrets.hideIn(Json.encode(each.getValue("partition"))),
                    secrets.hideIn(Json.encode(each.getValue("offset")))))
        .toList();
  }

  /** Workers refuse it unless the connector is stopped. */
  public Future<Void> resetOffsets(String name) {
    return current(name)
        .compose(
            draft ->
                connection.send(
                    Request.change(HttpMethod.DELETE, path(name) + "/offsets")
                        .hiding(draft.secrets())))
        .<Void>mapEmpty()
        .recover(
            cause ->
                ConnectException.says(cause, "must be in the STOPPED state")
                    ? Future.failedFuture(notStopped(name))
                    : needs(cause, "Resetting offsets", "3.6"));
  }

  private static ConnectException notStopped(String name) {
    String stop = ShellCommand.of("gofka connectors stop %s", name).inQuotes();
    return new ConnectException(
        Kind.INVALID,
        "Connector '%s' isn't stopped. Stop it first, with %s.".formatted(name, stop));
  }

  /** The offsets stay, for a later connector with the same name. */
  public Future<Void> delete(String name) {
    return about(name, path -> change(HttpMethod.DELETE, path));
  }

  /** The topics that a connector has written or read, and those that a sink names; sorted. */
  public Future<List<String>> topicsOf(Connector connector) {
    String name = connector.name();
    return about(name, path -> connection.probe(Request.get(path + "/topics")))
        .map(answer -> WorkerJson.texts(object(object(answer), name).getValue("topics")))
        .recover(
            cause ->
                ConnectException.isRefusal(cause) // Workers can be told not to track topics.
                    ? Future.succeededFuture(List.of())
                    : Future.failedFuture(cause))
        .map(
            used ->
                Stream.concat(used.stream(), connector.namedTopics().stream())
                    .distinct()
                    .sorted()
                    .toList());
  }

  /** The same by the names of the connectors. It takes a request for each connector. */
  public Future<Map<String, List<String>>> topicsOf(List<Connector> connectors) {
    Map<String, List<String>> topics = new ConcurrentHashMap<>();
    List<Future<?>> lanes =
        new ArrayList<>(Collections.nCopies(TOPIC_REQUESTS_AT_ONCE, Future.succeededFuture()));
    for (int i = 0; i < connectors.size(); i++) {
      Connector next = connectors.get(i);
      int lane = i % lanes.size();
      lanes.set(
          lane,
          lanes
              .get(lane)
              .compose(before -> topicsOf(next))
              .map(found -> topics.put(next.name(), found)));
    }
    return Future.join(lanes).map(topics);
  }

  public Future<Void> close() {
    return connection.close();
  }

  private Future<Void> change(HttpMethod method, String path) {
    return connection.send(Request.change(method, path)).mapEmpty();
  }

  private static <T> Future<T> about(String name, Function<String, Future<T>> atPath) {
    return Future.succeededFuture(name)
        .map(Connectors::path)
        .compose(atPath)
        .recover(
            cause ->
                Future.failedFuture(
                    ConnectException.is(cause, Kind.NOT_FOUND)
                        ? ConnectException.noConnector(name)
                        : cause));
  }

  private static <T> Future<T> needs(Throwable cause, String what, String release) {
    return Future.failedFuture(
        ConnectException.is(cause, Kind.UNSUPPORTED)
            ? new ConnectException(
                Kind.UNSUPPORTED, what + " needs Kafka " + release + " or later on the workers.")
            : cause);
  }

  private static String path(String name) {
    return "/connectors/" + segment("The name of a connector", name);
  }

  /** A name as one segment of a path, so that it can't lead to another resource. */
  static String segment(String what, String name) {
    if (name.matches("\\.{0,2}")) {
      throw new ConnectException(Kind.INVALID, what + " can't be '" + name + "'.");
    }
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }
}
