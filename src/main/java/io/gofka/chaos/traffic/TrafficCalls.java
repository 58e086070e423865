package io.gofka.chaos.traffic;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The calls about producers or groups. Each goes to the node that runs the client; a new one runs
 * where others do, or else on the node that was asked.
 */
final class TrafficCalls {
  /** A user who commands the traffic can change that of others, which then runs as this user. */
  private static final Permission PERMISSION =
      Permission.DESCRIBE_ALL
          .and(Permission.onEvery(ResourceType.TOPIC, Operation.READ, Operation.WRITE))
          .and(Permission.onEvery(ResourceType.GROUP, Operation.READ));

  private static final Field ID = Field.required("id", Field.Type.TEXT, "Its name.");

  private static final Field NODE =
      Field.optional(
          "node", Field.Type.TEXT, "Name of the node that runs it. Only needed if several could.");

  /** One step on the event loop of the traffic. */
  private interface Step extends BiFunction<TrafficShell, Arguments, Future<Void>> {}

  private final ClientKind kind;
  private final Cluster cluster;
  private final Function<Caller, TrafficShell> traffic;

  TrafficCalls(ClientKind kind, Cluster cluster, Function<Caller, TrafficShell> traffic) {
    this.kind = kind;
    this.cluster = cluster;
    this.traffic = traffic;
  }

  List<Call> all() {
    List<Field> described = new ArrayList<>(List.of(ID));
    described.addAll(kind.fields());
    described.add(NODE);
    String a = "a " + kind.singular();
    return List.of(
        call("add", "POST", "", "Adds " + a + ", and starts it.", described, kind::add),
        call("set", "PUT", "/{id}", "Changes " + a + ".", described, kind::set),
        call(
            "start",
            "POST",
            "/{id}/start",
            "Starts " + a + " again.",
            List.of(ID, NODE),
            (here, asked) -> start(here, asked.text("id"))),
        call(
            "stop",
            "POST",
            "/{id}/stop",
            "Stops " + a + ", which can be started again.",
            List.of(ID, NODE),
            (here, asked) -> kind.stop(here, asked.text("id"))),
        call(
            "remove",
            "DELETE",
            "/{id}",
            "Stops " + a + " for good. Records and offsets stay.",
            List.of(ID, NODE),
            (here, asked) -> kind.remove(here, asked.text("id"))),
        callAll("startAll", "/start", "Starts all " + kind.plural() + " again.", this::start),
        callAll("stopAll", "/stop", "Stops all " + kind.plural() + ".", kind::stop));
  }

  private Future<Void> start(TrafficShell here, String id) {
    kind.start(here, id);
    return Future.succeededFuture();
  }

  private Call call(
      String verb, String method, String path, String summary, List<Field> fields, Step step) {
    String name = "traffic." + kind.singular() + "." + verb;
    return new Call(
        name,
        method,
        "/traffic/" + kind.plural() + path,
        Access.COMMAND,
        PERMISSION,
        summary,
        fields,
        asked -> {
          checkTopics(asked);
          String id = asked.text("id");
          String node = asked.optionalText("node").orElseGet(() -> nodeOf(id, verb.equals("add")));
          return node.equals(cluster.selfNodeId())
              ? here(step, asked).map(done -> new JsonObject().put("id", id).put("node", node))
              : cluster.ask(
                  node, name, asked.caller().passOn(request(asked, fields).put("node", node)));
        });
  }

  private Future<Void> here(Step step, Arguments asked) {
    TrafficShell shell = traffic.apply(asked.caller());
    return shell.on(() -> step.apply(shell, asked));
  }

  /** A misspelt name would wait for its topic for ever, and a mirrored topic refuses records. */
  private void checkTopics(Arguments asked) {
    Stream.concat(
            asked.optionalText("topic").stream(),
            asked.list("topics").stream().map(String::valueOf))
        .filter(topic -> cluster.image().topic(topic).isEmpty())
        .findFirst()
        .ifPresent(
            missing -> {
              throw new Refused("There is no topic " + missing + ". Create it first.");
            });
    if (asked.optionalText("topic").flatMap(cluster.image()::mirrored).isPresent()) {
      throw new Refused(asked.text("topic") + " is mirrored, and read-only until it is promoted.");
    }
  }

  /** The node that runs a client, as far as this one knows. */
  private String nodeOf(String id, boolean isNew) {
    return cluster.nodes().values().stream()
        .filter(node -> isNew ? !running(node).isEmpty() : running(node).contains(id))
        .map(NodeState::nodeId)
        .findFirst()
        .orElse(cluster.selfNodeId());
  }

  private Set<String> running(NodeState node) {
    return kind.ids(node.section(DemoClients.SECTION));
  }

  private static JsonObject request(Arguments asked, List<Field> fields) {
    JsonObject request = new JsonObject();
    for (Field field : fields) {
      Optional<?> value =
          switch (field.type()) {
            case TEXT -> asked.optionalText(field.name());
            case WHOLE -> asked.optionalWhole(field.name()).stream().boxed().findFirst();
            case LIST -> Optional.of(asked.list(field.name())).filter(list -> !list.isEmpty());
            case TRUTH, OBJECT -> throw new IllegalStateException(field + " isn't passed on");
          };
      value.ifPresent(given -> request.put(field.name(), given));
    }
    return request;
  }

  private Call callAll(
      String verb,
      String path,
      String summary,
      BiFunction<TrafficShell, String, Future<Void>> step) {
    String name = "traffic." + kind.singular() + "." + verb;
    return new Call(
        name,
        "POST",
        "/traffic/" + kind.plural() + path,
        Access.COMMAND,
        PERMISSION,
        summary,
        List.of(
            Field.optional(
                "node", Field.Type.TEXT, "Only those of this node. Default: of all nodes.")),
        asked -> {
          Set<String> nodes = new TreeSet<>();
          asked.optionalText("node").ifPresentOrElse(nodes::add, () -> nodes.addAll(busyNodes()));
          List<Future<JsonObject>> answers = new ArrayList<>();
          for (String node : nodes) {
            answers.add(
                node.equals(cluster.selfNodeId())
                    ? allHere(step, asked.caller())
                    : cluster.ask(
                        node, name, asked.caller().passOn(new JsonObject().put("node", node))));
          }
          return Future.join(answers).map(done -> new JsonObject());
        });
  }

  private Set<String> busyNodes() {
    Set<String> nodes = new HashSet<>(Set.of(cluster.selfNodeId()));
    cluster.nodes().values().stream()
        .filter(node -> !running(node).isEmpty())
        .forEach(node -> nodes.add(node.nodeId()));
    return nodes;
  }

  private Future<JsonObject> allHere(
      BiFunction<TrafficShell, String, Future<Void>> step, Caller caller) {
    TrafficShell shell = traffic.apply(caller);
    return shell.on(
        () ->
            Future.join(kind.ids(shell).stream().map(id -> step.apply(shell, id)).toList())
                .map(done -> new JsonObject()));
  }
}
