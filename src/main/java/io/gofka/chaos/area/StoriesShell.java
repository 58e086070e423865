package io.gofka.chaos.area;

import io.gofka.chaos.story.Moment;
import io.gofka.chaos.story.Story;
import io.gofka.chaos.story.StoryReport;
import io.gofka.client.connection.Relay;
import io.gofka.common.Loggers;
import io.gofka.common.Role;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.Section;
import io.gofka.metadata.image.PartitionCount;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Begins faults in the name of somebody and writes the story of each. The node that was asked for
 * the fault writes it and reports it, so that all pages show the same one. It goes on when nobody
 * looks.
 */
final class StoriesShell {
  private static final Logger LOG = Loggers.of(StoriesShell.class);

  /** The stories that a node writes, by id. */
  static final Section<Map<String, StoryReport>> SECTION = new Section<>("stories") {};

  static final int MAX_STORIES = 8;
  private static final long TICK_MS = 250;

  /** Longer than the group needs to notice. */
  private static final long CRASH_SECONDS = 12;

  /** Time before a fault that its story shows for comparison. */
  private static final long QUIET_MS = 4_000;

  /** When nobody has looked so far: enough of the time before the fault for a comparison. */
  private static final long COMPARED_MS = 1_000;

  /** How often to look for the first reports of all nodes before the fault begins without them. */
  private static final int MAX_TRIES = 12;

  /** A fault that was never reported has ended in the meantime. */
  private static final long UNSEEN_MS = 3_000;

  /** A fault that the current story tells of. */
  private static final class Told {
    private final SeenFault fault;
    private final long confirmedMs;
    private boolean seen;

    Told(SeenFault fault, long confirmedMs) {
      this.confirmedMs = confirmedMs;
      this.fault = fault;
    }
  }

  private final Vertx vertx;
  private final Cluster cluster;
  private final FaultsShell faults;
  private final MomentReader reader;
  private final LateNodesShell late;
  private final Deque<Moment> quiet = new ArrayDeque<>();
  private final Map<String, StoryReport> over = new LinkedHashMap<>();
  private final Map<String, Told> told = new TreeMap<>();
  private final Deque<List<FaultOrder>> steps = new ArrayDeque<>();
  private Map<String, SeenFault> ownFaults = Map.of();
  private Optional<Story> story = Optional.empty();
  private Optional<SilentConsumerShell> consumer = Optional.empty();
  private Optional<Future<Void>> listening = Optional.empty();
  private AutoCloseable watch = () -> {};
  private long timer = -1;
  private long tickedMs;
  private long lastEventBefore;
  private int openOrders;

  StoriesShell(Vertx vertx, Cluster cluster, FaultsShell faults) {
    this.vertx = vertx;
    this.cluster = cluster;
    this.faults = faults;
    this.reader = new MomentReader(cluster);
    this.late = new LateNodesShell(vertx, cluster, faults);
  }

  /** All stories of this node, by id, the latest last. */
  Map<String, StoryReport> report() {
    tick(); // So that there is a past when a fault begins.
    Map<String, StoryReport> all = new LinkedHashMap<>(over);
    story.ifPresent(current -> all.put(current.id(), current.report()));
    return all;
  }

  /** The partitions that each broker leads. */
  Map<Integer, PartitionCount> ledPartitions() {
    return quiet.isEmpty() ? Map.of() : quiet.getLast().partitions().led();
  }

  /** Begins one fault. Completes with its id and that of the story that tells of it. */
  Future<JsonObject> begin(FaultOrder order) {
    return ordered(
        () ->
            listen()
                .compose(
                    heard -> {
                      Story told = story(FaultWords.order(order, cluster.nodes()));
                      return begin(told, order)
                          .map(answer -> answer.copy().put("story", told.id()));
                    }));
  }

  /** When the last order is answered and nothing was broken, there is nothing to tell. */
  private Future<JsonObject> ordered(Supplier<Future<JsonObject>> order) {
    openOrders++;
    return Future.succeededFuture()
        .compose(start -> order.get())
        .andThen(
            answered -> {
              if (--openOrders == 0 && story.filter(Story::hasFaults).isEmpty()) {
                story = Optional.empty();
                rest();
              }
            });
  }

  /**
   * Begins what a scenario consists of, one step after the other. Completes with the id of its
   * story.
   */
  Future<JsonObject> run(Scenario scenario, String by, Optional<Relay> relay) {
    return ordered(() -> beginScenario(scenario, by, relay));
  }

  private Future<JsonObject> beginScenario(Scenario scenario, String by, Optional<Relay> relay) {
    return listen()
        .compose(heard -> story.isPresent() ? Future.<Void>succeededFuture() : late.await())
        .compose(waited -> listen()) // Another story may have ended the listening meanwhile.
        .compose(
            heard -> {
              if (story.isPresent()) {
                return Future.failedFuture(
                    new Refused(
                        "Nothing was broken: an earlier fault is still being followed. Wait until the"
                            + " cluster has recovered, or undo the faults."));
              }
              List<List<FaultOrder>> all = stepsOf(scenario, by);
              if (scenario == Scenario.CONSUMER_CRASH) {
                return crashConsumer(scenario, by, relay);
              }
              Story told = story(scenario.title());
              steps.addAll(all);
              return nextStep(told)
                  .map(begun -> new JsonObject().put("story", told.id()))
                  .onFailure(
                      refused -> {
                        steps.clear();
                        told.expectMore(false);
                      });
            });
  }

  private List<List<FaultOrder>> stepsOf(Scenario scenario, String by) {
    try {
      return scenario.steps(targets(), by);
    } catch (Refused tooFew) {
      String silent = String.join(", ", late.names());
      throw silent.isEmpty()
          ? tooFew
          : new Refused(
              "Nothing was broken: there is no report from " + silent + ". Try again in a moment.");
    }
  }

  /** Lets one more member of a running group fall silent. */
  private Future<JsonObject> crashConsumer(Scenario scenario, String by, Optional<Relay> relay) {
    faults.requireAllowed();
    Map.Entry<String, List<String>> group = MomentReader.readingGroup(cluster);
    return SilentConsumerShell.join(
            vertx, cluster.bootstrapServers(), relay, group.getKey(), group.getValue())
        .map(
            member -> {
              Story told = story(scenario.title());
              String id = told.id() + "-consumer";
              consumer = Optional.of(member);
              member.fallSilent(CRASH_SECONDS);
              told.onConsumerFault(
                  id, "A consumer of " + group.getKey() + " fell silent", by, cluster.nowMs());
              vertx.setTimer(
                  1_000 * CRASH_SECONDS,
                  due -> {
                    endConsumer();
                    told.onFaultEnded(id, "The silent consumer was closed", cluster.nowMs());
                  });
              return new JsonObject().put("story", told.id());
            });
  }

  private void endConsumer() {
    consumer.ifPresent(SilentConsumerShell::end);
    consumer = Optional.empty();
  }

  private List<Scenario.Target> targets() {
    Map<Integer, PartitionCount> led = quiet.getLast().partitions().led();
    List<Scenario.Target> targets = new ArrayList<>();
    for (NodeState node : cluster.nodes().values()) {
      if (node.lost().isEmpty()) {
        targets.add(
            new Scenario.Target(
                node.nodeId(),
                node.roles().contains(Role.BROKER),
                node.roles().contains(Role.CONTROLLER),
                led.getOrDefault(node.id(), PartitionCount.NONE).all(),
                faults.canKill(node.nodeId())));
      }
    }
    return targets;
  }

  private Future<Void> nextStep(Story current) {
    List<Future<?>> begun = new ArrayList<>();
    List<FaultOrder> step = steps.isEmpty() ? List.of() : steps.remove();
    current.expectMore(!steps.isEmpty());
    step.forEach(order -> begun.add(begin(current, order)));
    return Future.join(begun).mapEmpty();
  }

  private Future<JsonObject> begin(Story current, FaultOrder order) {
    long orderedMs = cluster.nowMs(); // A killed process is gone before its end is reported.
    return Future.succeededFuture()
        .compose(start -> faults.begin(order, false)) // It throws some of its refusals.
        .onSuccess(
            answer -> {
              String id = answer.getString("id");
              SeenFault fault = SeenFault.of(order, orderedMs);
              OptionalInt broker =
                  Optional.ofNullable(cluster.nodes().get(order.node()))
                      .filter(node -> node.roles().contains(Role.BROKER))
                      .filter(node -> order.role() == Role.BROKER)
                      .map(node -> OptionalInt.of(node.id()))
                      .orElseGet(OptionalInt::empty);
              if (order.kind() == FaultKind.DAMAGE_RECORD) {
                DamagedRecord record = RecordJson.read(answer, DamagedRecord.class);
                String text = FaultWords.damaged(fault, record, cluster.nodes());
                current.onDamage(id, text, broker.orElseThrow(), order.by(), orderedMs);
              } else {
                current.onFault(
                    id, FaultWords.begun(fault, cluster.nodes()), broker, order.by(), orderedMs);
              }
              if (order.kind().isInstant()) {
                current.onFaultEnded(id, FaultWords.ended(fault, cluster.nodes()), orderedMs);
              } else {
                told.put(id, new Told(fault, cluster.nowMs()));
              }
            });
  }

  // ---- Listening to the cluster.

  /** Completes when there is something to compare with. */
  private Future<Void> listen() {
    if (timer < 0) {
      watch = cluster.watch();
      timer = vertx.setPeriodic(TICK_MS, id -> tick());
      tick();
    }
    if (listening.isEmpty()) {
      Promise<Void> heard = Promise.promise();
      listening = Optional.of(heard.future());
      awaitReports(heard, 1);
    }
    return listening.get();
  }

  private void awaitReports(Promise<Void> heard, int tries) {
    boolean all =
        quiet.getLast().atMs() - quiet.getFirst().atMs() >= COMPARED_MS
            && cluster.nodes().values().stream()
                .allMatch(node -> node.lost().isPresent() || node.heardAtMs() > 0);
    if (all || tries == MAX_TRIES) {
      heard.complete();
    } else {
      vertx.setTimer(TICK_MS, later -> awaitReports(heard, tries + 1));
    }
  }

  private Story story(String title) {
    if (story.isEmpty()) {
      long nowMs = cluster.nowMs();
      story = Optional.of(new Story(id(nowMs), title, nowMs, List.copyOf(quiet)));
      lastEventBefore = cluster.events().stream().mapToLong(ClusterEvent::number).max().orElse(0);
    }
    return story.get();
  }

  private String id(long nowMs) {
    return cluster.selfNodeId() + "-" + Long.toString(nowMs, Character.MAX_RADIX);
  }

  private void rest() {
    vertx.cancelTimer(timer);
    timer = -1;
    listening = Optional.empty();
    try {
      watch.close();
    } catch (Exception bug) {
      LOG.error("The reports of the cluster can't be given up", bug);
    }
    watch = () -> {};
  }

  private void tick() {
    long nowMs = cluster.nowMs();
    if (nowMs < tickedMs) {
      quiet.clear(); // The clock was set back: these moments would be in the future.
    } else if (nowMs - tickedMs < TICK_MS / 2) {
      return;
    }
    tickedMs = nowMs;
    Moment now = reader.read();
    quiet.add(now);
    while (now.atMs() - quiet.getFirst().atMs() > QUIET_MS) {
      quiet.remove();
    }
    tellOfFaults(nowMs);
    story.ifPresent(current -> advance(current, now));
  }

  /** Other nodes hear of these events, so each tells only of the faults that it can end itself. */
  private void tellOfFaults(long nowMs) {
    Map<String, NodeState> nodes = cluster.nodes();
    NodeState self = nodes.get(cluster.selfNodeId());
    Map<String, SeenFault> current = self == null ? Map.of() : SeenFault.reportedBy(self, nowMs);
    current.forEach(
        (id, fault) -> {
          if (!ownFaults.containsKey(id)) {
            cluster.tell(
                ClusterEvent.Type.FAULT_BEGUN,
                ClusterEvent.Level.FAULT,
                FaultWords.begun(fault, nodes) + ", on purpose",
                RecordJson.of(fault));
          }
        });
    ownFaults.forEach(
        (id, fault) -> {
          if (!current.containsKey(id)) {
            cluster.tell(
                ClusterEvent.Type.FAULT_ENDED,
                ClusterEvent.Level.INFO,
                FaultWords.ended(fault, nodes),
                RecordJson.of(fault));
          }
        });
    ownFaults = current;
  }

  private void advance(Story current, Moment now) {
    for (ClusterEvent event : cluster.events()) {
      if (event.number() > lastEventBefore) {
        current.onEvent(event);
      }
    }
    Set<String> running = SeenFault.all(cluster).keySet();
    told.entrySet()
        .removeIf(
            entry -> {
              Told one = entry.getValue();
              boolean runs = running.contains(entry.getKey());
              one.seen |= runs;
              boolean ended = !runs && (one.seen || now.atMs() - one.confirmedMs > UNSEEN_MS);
              if (ended) {
                current.onFaultEnded(
                    entry.getKey(), FaultWords.ended(one.fault, cluster.nodes()), now.atMs());
              }
              return ended;
            });
    current.onMoment(now);
    if (!steps.isEmpty() && current.isCalm(now.atMs())) {
      nextStep(current)
          .onFailure(
              cause -> LOG.warn("A step of a scenario was left out: {}", cause.getMessage()));
    }
    if (current.isOver()) {
      over.put(current.id(), current.report());
      if (over.size() > MAX_STORIES) {
        over.remove(over.keySet().iterator().next());
      }
      story = Optional.empty();
      steps.clear();
      told.clear();
      rest();
    }
  }

  void close() {
    endConsumer();
    vertx.cancelTimer(timer);
  }
}
