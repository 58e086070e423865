package io.gofka.dashboard.cluster;

import io.gofka.broker.network.NetworkAddresses;
import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.cluster.rpc.report.ReportAsked;
import io.gofka.cluster.rpc.report.ReportFrame;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Role;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.call.Refused;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** What this node knows of the cluster; collects the reports of all nodes while somebody looks. */
public final class ClusterShell implements Cluster {
  private static final Logger LOG = Loggers.of(ClusterShell.class);

  /** Time for which the reports go on after the last viewer has left, in case one comes back. */
  private static final long LINGER_MS = 2_000;

  /** Browsers wait a little longer. */
  private static final long CALL_TIMEOUT_MS = 55_000;

  private static final long SECOND_MS = 1_000;

  private final Vertx vertx;
  private final Bus bus;
  private final String selfNodeId;
  private final NodeLinks links;
  private final Interests interests = new Interests();
  private final OtherNodesShell others;
  private final Map<String, Call> calls = new HashMap<>();
  private final ClusterMemory memory;
  private final List<Runnable> actions = new ArrayList<>();
  private OwnReportShell own;
  private boolean askingForEvents;
  private long seconds = -1;
  private final Set<Object> watchers = new HashSet<>();
  private boolean looked;
  private boolean watched;
  private long lingering = -1;
  private Permissions permissions = Permissions.ALL;

  /**
   * @param links to other nodes; a node that accepts none has none
   * @param memory follows the metadata since the node's start
   */
  public ClusterShell(
      Vertx vertx, Bus bus, String selfNodeId, NodeLinks links, ClusterMemory memory) {
    this.vertx = vertx;
    this.bus = bus;
    this.selfNodeId = selfNodeId;
    this.links = links;
    this.memory = memory;
    this.others = new OtherNodesShell(vertx, links, this::otherAddresses, interests);
    this.own = new OwnReportShell(vertx, List.of());
  }

  /**
   * To be called once, before anything else.
   *
   * @param reporting the sections of this node's report
   * @param answering what other nodes may ask this one
   */
  public void start(List<ReportSource<?>> reporting, List<Call> answering) {
    List<ReportSource<?>> all = new ArrayList<>(reporting);
    all.add(new VisualizerSource(bus));
    all.add(ReportSource.of(ReportedEvents.SECTION, () -> Future.succeededFuture(memory.report())));
    own = new OwnReportShell(vertx, all);
    answering.forEach(call -> calls.put(call.name(), call));
  }

  /** Calls that other nodes pass on are answered for the callers that they name. */
  public void knowCallers(Permissions of) {
    permissions = of;
  }

  /** Has a broker answer a {@link io.gofka.broker.network.RelayedRequest}. */
  public Future<Buffer> relay(String nodeId, Buffer request, long timeoutMs) {
    if (nodeId.equals(selfNodeId)) {
      return bus.request(NetworkAddresses.RELAYED_REQUEST, request);
    }
    HostPort address = otherAddresses().get(nodeId);
    return address == null
        ? Future.failedFuture(nodeId + " has no address for other nodes")
        : links.call(nodeId, address, PassedCall.KAFKA_REQUEST, request, timeoutMs);
  }

  public Future<Void> close() {
    vertx.cancelTimer(lingering);
    vertx.cancelTimer(seconds);
    others.end();
    own.watched(false, new JsonObject());
    return links.close();
  }

  /** Somebody looks, or nobody any more. */
  public void watched(boolean somebody) {
    looked = somebody;
    update();
  }

  @Override
  public AutoCloseable watch() {
    Object watcher = new Object();
    watchers.add(watcher);
    update();
    return () -> {
      if (watchers.remove(watcher)) {
        update();
      }
    };
  }

  private void update() {
    boolean somebody = looked || !watchers.isEmpty();
    if (somebody == watched) {
      return;
    }
    watched = somebody;
    vertx.cancelTimer(lingering);
    if (somebody) {
      own.watched(true, interests.all());
      others.begin();
      if (seconds < 0) {
        seconds = vertx.setPeriodic(SECOND_MS, id -> onSecond());
      }
    } else {
      lingering =
          vertx.setTimer(
              LINGER_MS,
              due -> {
                own.watched(false, new JsonObject());
                others.end();
                vertx.cancelTimer(seconds);
                seconds = -1;
              });
    }
  }

  private void onSecond() {
    others.reportsByNode().forEach(this::hearEvents);
    actions.forEach(ClusterShell::run);
  }

  private static void run(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException bug) { // The other actions go on.
      LOG.error("Something that the dashboard does each second failed because of a bug", bug);
    }
  }

  /** What only another node knows; and what happened before this one's start. */
  private void hearEvents(String nodeId, Report report) {
    ReportedEvents events =
        report.find(ReportedEvents.SECTION).orElseGet(ReportedEvents.SECTION::empty);
    memory.hear(nodeId, events);
    long since = events.since().orElse(Long.MAX_VALUE);
    if (since < memory.sinceMs() - SECOND_MS && !askingForEvents) {
      askingForEvents = true;
      ask(nodeId, "events", new JsonObject().put("before", memory.sinceMs()))
          .onComplete(
              answer -> {
                memory.hearBefore(ReportedEvents.inAnswer(answer), since);
                askingForEvents = false;
              },
              refused -> askingForEvents = false);
    }
  }

  /** See {@code ReportAddresses.DASHBOARD_REPORT}. */
  public Future<ReportFrame> report(ReportAsked asked) {
    try {
      return own.next(asked);
    } catch (ApiException refused) {
      return Future.failedFuture(refused);
    }
  }

  /** See {@code ReportAddresses.DASHBOARD_CALL}. */
  public Future<Buffer> answer(PassedCall passed) {
    JsonObject request;
    try {
      request = ReceivedJson.object(passed.request());
    } catch (ApiException refused) {
      return Future.failedFuture(refused);
    }
    return answer(passed.name(), request)
        .map(JsonObject::toBuffer)
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof Refused refused
                        ? new ApiException(ErrorCode.INVALID_REQUEST, refused.getMessage())
                        : cause));
  }

  private Future<JsonObject> answer(String name, JsonObject request) {
    Call call = calls.get(name);
    if (call == null) {
      return Future.failedFuture(
          new Refused(selfNodeId + " runs a release that doesn't know " + name + "."));
    }
    try {
      Caller caller =
          permissions.caller(request.remove(Caller.FIELD) instanceof String id ? id : "");
      return call.answer().apply(Arguments.of(call.fields(), request, caller));
    } catch (Refused | ApiException refused) {
      return Future.failedFuture(refused);
    } catch (RuntimeException bug) {
      LOG.error("The call {} failed because of a bug", name, bug);
      return Future.failedFuture(bug);
    }
  }

  @Override
  public long nowMs() {
    return Clock.SYSTEM.timestampMs();
  }

  @Override
  public String selfNodeId() {
    return selfNodeId;
  }

  @Override
  public ClusterImage image() {
    return memory.image();
  }

  @Override
  public ClusterImage imageAt(long atMs) {
    return memory.imageAt(atMs);
  }

  @Override
  public void eachSecond(Runnable action) {
    actions.add(action);
  }

  @Override
  public SortedMap<String, NodeState> nodes() {
    ClusterImage image = image();
    SortedMap<String, NodeState> nodes = new TreeMap<>();
    for (BrokerImage broker : image.brokers().values()) {
      add(nodes, broker.nodeId(), broker.id(), Role.BROKER, broker.address());
    }
    for (ControllerImage controller : image.controllers().values()) {
      add(nodes, controller.nodeId(), controller.id(), Role.CONTROLLER, controller.address());
    }
    for (Map.Entry<String, HostPort> outside : visualizers().entrySet()) {
      if (!nodes.containsKey(outside.getKey())) {
        add(nodes, outside.getKey(), -1, Role.VISUALIZER, Optional.of(outside.getValue()));
      }
    }
    if (!nodes.containsKey(selfNodeId)) {
      add(nodes, selfNodeId, -1, Role.VISUALIZER, Optional.empty());
    }
    return nodes;
  }

  private Map<String, HostPort> visualizers() {
    return VisualizerSource.in(Stream.concat(Stream.of(own.current()), others.reports()));
  }

  private void add(
      SortedMap<String, NodeState> nodes,
      String nodeId,
      int id,
      Role role,
      Optional<HostPort> address) {
    NodeState known = nodes.get(nodeId);
    if (known != null) {
      Set<Role> roles = EnumSet.of(role);
      roles.addAll(known.roles());
      nodes.put(
          nodeId,
          new NodeState(
              nodeId, id, roles, address, known.heardAtMs(), known.lost(), known.report()));
    } else {
      nodes.put(nodeId, state(nodeId, id, Set.of(role), address));
    }
  }

  private NodeState state(String nodeId, int id, Set<Role> roles, Optional<HostPort> address) {
    if (nodeId.equals(selfNodeId)) {
      return new NodeState(nodeId, id, roles, address, nowMs(), Optional.empty(), own.current());
    }
    Optional<FollowedNode> node = others.node(nodeId);
    return new NodeState(
        nodeId,
        id,
        roles,
        address,
        node.map(FollowedNode::heardAtMs).orElse(0L),
        address.isEmpty()
            ? Optional.of(
                new NoReport(NoReport.Kind.GONE, "it accepts no connections from other nodes"))
            : node.flatMap(followed -> followed.lost(Clock.SYSTEM.nowMs())),
        node.map(FollowedNode::report).orElseGet(Report::new));
  }

  private Map<String, HostPort> otherAddresses() {
    Map<String, HostPort> addresses = new HashMap<>(visualizers());
    image()
        .controllers()
        .values()
        .forEach(node -> node.address().ifPresent(at -> addresses.put(node.nodeId(), at)));
    image()
        .brokers()
        .values()
        .forEach(node -> node.address().ifPresent(at -> addresses.put(node.nodeId(), at)));
    addresses.remove(selfNodeId);
    return addresses;
  }

  @Override
  public List<ClusterEvent> events() {
    return memory.events();
  }

  @Override
  public void tell(
      ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about) {
    memory.tell(nowMs(), type, level, text, about);
  }

  @Override
  public AutoCloseable interest(Section<?> section, JsonObject details) {
    Object caller = new Object();
    interests.put(caller, new JsonObject().put(section.name(), details.copy()));
    refreshOwn();
    return () -> {
      interests.remove(caller);
      refreshOwn();
    };
  }

  private void refreshOwn() {
    if (watched) {
      own.watched(true, interests.all());
    }
  }

  @Override
  public Future<JsonObject> ask(String nodeId, String call, JsonObject request) {
    if (nodeId.equals(selfNodeId)) {
      return answer(call, request);
    }
    HostPort address = otherAddresses().get(nodeId);
    if (address == null) {
      return Future.failedFuture(new Refused("There is no node " + nodeId + " in this cluster."));
    }
    return links
        .call(nodeId, address, call, request.toBuffer(), CALL_TIMEOUT_MS)
        .map(ReceivedJson::object)
        .recover(cause -> Future.failedFuture(refused(nodeId, call, cause)));
  }

  private Refused refused(String nodeId, String call, Throwable cause) {
    if (cause instanceof ApiException refusal) {
      return switch (refusal.errorCode()) {
        case BROKER_NOT_AVAILABLE ->
            new Refused("Nothing was done: " + nodeId + " is not running.");
        case REQUEST_TIMED_OUT ->
            unanswered(call, nodeId + " has not answered (" + refusal.getMessage() + ").");
        case UNSUPPORTED_VERSION, COORDINATOR_NOT_AVAILABLE ->
            new Refused("Nothing was done: " + nodeId + " " + refusal.getMessage() + ".");
        default -> new Refused(refusal.getMessage());
      };
    }
    return new Refused("Nothing was done: " + nodeId + " can't be reached.");
  }

  private Refused unanswered(String call, String why) {
    String code = ErrorCode.REQUEST_TIMED_OUT.name();
    return calls.containsKey(call) && calls.get(call).access() == Access.COMMAND
        ? new Refused(Refused.Kind.NO_ANSWER, code, why + " It may have done it.")
        : new Refused(Refused.Kind.CONFLICT, code, why);
  }
}
