package io.gofka.tools.connect;

import static io.gofka.tools.connect.WorkerJson.object;
import static io.gofka.tools.connect.WorkerJson.text;

import io.gofka.tools.connect.ConnectException.Kind;
import io.gofka.tools.connect.Worker.Condition;
import io.gofka.tools.connect.WorkerConnection.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads all connectors with a number of requests that doesn't grow with them. Each worker is asked
 * for its health, because a worker answers with the last states that it knows even when it is cut
 * off from its cluster.
 */
final class OverviewReader {
  private static final Request INFO = Request.get("/connectors?expand=info");

  /** Asked apart from the settings, because this list leaves out a connector without a state. */
  private static final Request STATUS = Request.get("/connectors?expand=status");

  /** Passes through the worker's main thread, as the health check of Kafka 3.9 does. */
  private static final String OLDER_HEALTH = "/connectors/gofka-health-check/config";

  private final Vertx vertx;
  private final WorkerConnection connection;
  private final Plugins plugins;

  OverviewReader(Vertx vertx, WorkerConnection connection, Plugins plugins) {
    this.vertx = vertx;
    this.connection = connection;
    this.plugins = plugins;
  }

  Future<Overview> read() {
    List<Future<Integer>> greeted = new ArrayList<>();
    List<Future<Integer>> healthy = new ArrayList<>();
    List<Future<Worker>> workers = new ArrayList<>();
    for (int index = 0; index < connection.urls().size(); index++) {
      Future<JsonObject> greeting = greeting(index);
      int worker = index;
      Future<Condition> condition = greeting.compose(any -> condition(worker));
      greeted.add(greeting.map(index));
      healthy.add(condition.map(index));
      workers.add(worker(index, greeting, condition));
    }
    // A worker that isn't healthy may tell old states, so it is only the last choice.
    Future<List<Connector>> connectors =
        first(healthy)
            .recover(none -> first(greeted))
            .compose(
                worker -> {
                  connection.prefer(worker);
                  return connectors();
                });
    return Future.all(workers)
        .compose(all -> connectors.transform(read -> overview(all.list(), connectors)));
  }

  private static Future<Integer> first(List<Future<Integer>> workers) {
    return Future.any(workers)
        .map(any -> workers.stream().filter(Future::succeeded).findFirst().orElseThrow().result());
  }

  private static Future<Overview> overview(List<Worker> workers, Future<List<Connector>> read) {
    if (read.succeeded()) {
      return Future.succeededFuture(
          new Overview(workers, read.result(), Optional.empty(), SinkLags.NONE));
    }
    return read.cause() instanceof ConnectException problem
        ? Future.succeededFuture(
            new Overview(workers, List.of(), Optional.of(problem), SinkLags.NONE))
        : Future.failedFuture(read.cause());
  }

  private Future<JsonObject> greeting(int worker) {
    return connection
        .probe(worker, "/")
        .map(WorkerJson::object)
        .map(
            greeting -> {
              if (!greeting.containsKey("version")) {
                throw new ConnectException(
                    Kind.UNREACHABLE,
                    connection.urls().get(worker) + " doesn't answer as a Connect worker does.");
              }
              return greeting;
            });
  }

  private Future<Worker> worker(int index, Future<JsonObject> greeting, Future<Condition> health) {
    String url = connection.urls().get(index);
    return health.transform(
        found -> {
          JsonObject told = object(greeting.result());
          String version = Failure.oneLine(text(told, "version"));
          Condition condition = found.failed() ? Condition.UNAVAILABLE : found.result();
          String note =
              switch (condition) {
                case HEALTHY -> "";
                case OLDER ->
                    "The Connect worker at %s has version %s, which has no health check."
                        .formatted(url, version);
                case UNAVAILABLE ->
                    ConnectException.isRefusal(found.cause())
                        ? "The Connect worker at %s isn't healthy. %s"
                            .formatted(url, found.cause().getMessage())
                        : found.cause().getMessage();
              };
          return Future.succeededFuture(
              new Worker(url, condition, version, text(told, "kafka_cluster_id"), note));
        });
  }

  private Future<Condition> condition(int worker) {
    return connection
        .probe(worker, "/health")
        .map(Condition.HEALTHY)
        .recover(
            cause ->
                ConnectException.is(cause, Kind.UNSUPPORTED)
                    ? conditionOfOlder(worker)
                    : Future.failedFuture(cause));
  }

  private Future<Condition> conditionOfOlder(int worker) {
    return connection
        .probe(worker, OLDER_HEALTH)
        .transform(
            answer ->
                answer.succeeded() || ConnectException.is(answer.cause(), Kind.NOT_FOUND)
                    ? Future.succeededFuture(Condition.OLDER)
                    : Future.failedFuture(answer.cause()));
  }

  private Future<List<Connector>> connectors() {
    Future<JsonObject> states = connection.send(STATUS).map(WorkerJson::object);
    return infos()
        .compose(
            infos -> {
              Map<String, Future<Optional<Set<String>>>> passwords = passwords(infos);
              return Future.join(List.copyOf(passwords.values()))
                  .transform(asked -> states)
                  .compose(
                      all -> vertx.executeBlocking(() -> connectors(infos, all, passwords), false));
            });
  }

  /** All settings are hidden of a connector whose plugin hasn't told its passwords in time. */
  private static List<Connector> connectors(
      SortedMap<String, JsonObject> infos,
      JsonObject states,
      Map<String, Future<Optional<Set<String>>>> passwords) {
    List<Connector> connectors = new ArrayList<>();
    infos.forEach(
        (name, info) -> {
          var settings = WorkerJson.settings(object(info, "config"));
          ConnectorSecrets secrets =
              told(passwords.get(pluginOf(info)))
                  .map(names -> new ConnectorSecrets(settings, names))
                  .orElseGet(() -> ConnectorSecrets.ofAll(settings));
          JsonObject status = object(object(states, name), "status");

          connectors.add(Connector.of(name, text(info, "type"), status, secrets));
        });
    return connectors;
  }

  private static Optional<Set<String>> told(Future<Optional<Set<String>>> answer) {
    return answer.succeeded() ? answer.result() : Optional.empty();
  }

  /** The settings of all connectors without their secrets, by connector. */
  Future<SortedMap<String, SortedMap<String, String>>> settings() {
    return infos()
        .compose(
            infos -> {
              Map<String, Future<Optional<Set<String>>>> passwords = passwords(infos);
              return Future.all(List.copyOf(passwords.values()))
                  .map(
                      known -> {
                        passwords.forEach(
                            (plugin, told) -> {
                              if (told.result().isEmpty()) {
                                throw new ConnectException(
                                    Kind.REFUSED,
                                    "The workers don't tell which settings of "
                                        + plugin
                                        + " are passwords. Is that plugin installed?");
                              }
                            });
                        SortedMap<String, SortedMap<String, String>> all = new TreeMap<>();
                        connectors(infos, new JsonObject(), passwords)
                            .forEach(each -> all.put(each.name(), each.settings()));
                        return all;
                      });
            });
  }

  private Future<SortedMap<String, JsonObject>> infos() {
    return connection
        .send(INFO)
        .map(
            answer -> {
              // An empty list would look like a cluster without connectors.
              if (!(answer instanceof JsonObject all)) {
                throw new ConnectException(
                    Kind.UNSUPPORTED,
                    "The Connect workers list no details of connectors. They need Kafka 2.8 or later.");
              }
              SortedMap<String, JsonObject> infos = new TreeMap<>();
              all.fieldNames().forEach(name -> infos.put(name, object(object(all, name), "info")));
              return infos;
            });
  }

  private Map<String, Future<Optional<Set<String>>>> passwords(Map<String, JsonObject> infos) {
    Map<String, Future<Optional<Set<String>>>> byPlugin = new HashMap<>();
    infos.values().forEach(info -> byPlugin.computeIfAbsent(pluginOf(info), plugins::passwordsOf));
    return byPlugin;
  }

  private static String pluginOf(JsonObject info) {
    return text(object(info, "config"), Connector.CLASS);
  }
}
