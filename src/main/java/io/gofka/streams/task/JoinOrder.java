package io.gofka.streams.task;

import io.gofka.client.GofkaException;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the next record of a task by the {@link JoinPlan}: the earliest record that no lane holds
 * back. A sender holds a record back until it has sent a later timestamp, or has caught up. A
 * record overtakes earlier records whose input was written long after it.
 */
final class JoinOrder {
  private static final Comparator<Lane> EARLIEST =
      Comparator.<Lane>comparingLong(lane -> lane.next.orderMs()).thenComparing(lane -> lane.rank);

  /** In {@link InputOffset#waiting} while a row has subscribers left to answer. */
  static final String PAGES = "pages";

  static final int MANY_WAITING_RECORDS = 50_000;

  private final TaskContext task;
  private final JoinPlan plan;
  private final Map<Node, Stage> stages;
  private final Map<JoinPlan.Lane, Lane> lanes = new LinkedHashMap<>();
  private final Map<TopicPartition, InputLane> inputs = new LinkedHashMap<>();
  private final Map<TopicPartition, List<DelayedLane>> delayed = new HashMap<>();

  private final List<Lane> candidates = new ArrayList<>();
  private final List<StampRelay> relays = new ArrayList<>(0);
  private final boolean isUsed;

  /** The stages that answer in pages, by their topics of requests. */
  private final Map<String, Stage> paged = new HashMap<>();

  /** Since the last reports; may be {@code null}. */
  private TaskEffect.BacklogNeeded asked;

  private boolean hasReleasedEntries;

  /**
   * In the test driver nothing waits, since each record is done before the next is sent. It only
   * checks that values could wait.
   */
  JoinOrder(
      TaskContext task,
      StepRunner steps,
      Map<Node, Stage> stages,
      Map<TopicPartition, Input<?, ?>> read) {
    this.task = task;
    this.plan = task.layout().topology().joins();
    this.stages = stages;
    if (task.setup.hasPauses()) {
      task.layout()
          .inputs(task.id)
          .forEach(
              (partition, source) -> {
                Node reader = task.layout().topology().reader(source);
                InputLane lane =
                    plan.mergesSenders(reader)
                        ? new MergingLane(read.get(partition), stages.get(reader), task, steps)
                        : new InputLane(read.get(partition), reader, task, steps);
                inputs.put(partition, lane);
                lanes.put(new JoinPlan.Read(reader), lane);
              });
      plan.delayed().stream()
          .filter(way -> stages.containsKey(way.input().node()))
          .forEach(this::delay);
      lanes.forEach(this::connect);
      stages.values().forEach(this::addStamper);
      stages.values().stream().filter(stage -> stage.paged().isPresent()).forEach(this::watchPages);
      stages.values().forEach(this::addExpiryLane);
    } else {
      plan.delayed().stream()
          .filter(way -> way.isPlain() && stages.containsKey(way.input().node()))
          .forEach(this::open);
    }
    this.isUsed =
        !delayed.isEmpty()
            || inputs.values().stream()
                .anyMatch(lane -> lane.senders != null || !lane.calls.isEmpty())
            || stages.values().stream().anyMatch(JoinOrder::needsChosenRecords);
  }

  /** Stamps follow from the records that {@link #choose} lets through, and so do timers' waits. */
  private static boolean needsChosenRecords(Stage stage) {
    return stage.stamper != null || stage.expiryLane instanceof TimerLane;
  }

  private void delay(JoinPlan.Delayed way) {
    open(way)
        .ifPresent(
            lane -> {
              lanes.put(way, lane);
              String topic =
                  plan.keeperOf(way.node()).flatMap(Node::source).orElseThrow().topicName();
              delayed
                  .computeIfAbsent(
                      new TopicPartition(topic, task.id.partition()), any -> new ArrayList<>())
                  .add(lane);
            });
  }

  /** Empty if the task lacks the keeper. The layout has checked that it needs no queue then. */
  private Optional<DelayedLane> open(JoinPlan.Delayed way) {
    Node keeper = plan.keeperOf(way.node()).orElseThrow();
    if (!stages.containsKey(keeper)) {
      return Optional.empty();
    }
    DelayedLane lane =
        way.table() == null
            ? new DelayedStream<>(
                way, way.codecs(), stages.get(way.node()), stages.get(keeper), task)
            : new DelayedTable<>(
                way, way.table(), stages.get(way.node()), stages.get(keeper), task);
    stages.get(way.input().node()).connectDelayed(stages.get(way.node()), lane);
    return Optional.of(lane);
  }

  private void connect(JoinPlan.Lane planned, Lane lane) {
    lane.rank = plan.rank(planned);
    lane.awaited.addAll(inTask(plan.awaitedBy(planned)));
    plan.callsBefore(planned).stream()
        .filter(calls -> stages.containsKey(calls.node()))
        .forEach(lane.calls::add);
    if (lane instanceof DelayedLane queued) {
      queued.origins.addAll(inTask(plan.origins(planned)));
      plan.callersBefore(queued.way).stream()
          .filter(stages::containsKey)
          .forEach(caller -> queued.addCaller(stages.get(caller)));
    }
  }

  private void watchPages(Stage stage) {
    Node reader = stage.node.inputs().get(0).node();
    paged.put(reader.source().orElseThrow().topicName(), stage);
  }

  private void addStamper(Stage stage) {
    if (task.layout()
        .topology()
        .repartitionReader(stage.node)
        .filter(plan::mergesSenders)
        .isPresent()) {
      stage.stamper = new Stamper(task, stage.node, inTask(plan.lanesBefore(stage.node)));
      Optional.ofNullable(stage.stamper.relay).ifPresent(relays::add);
    }
  }

  private void addExpiryLane(Stage stage) {
    if (stage.node.expiresRows()) {
      stage.expiryLane =
          new DeletionLane(task, stage, inTask(plan.lanesBefore(stage.node)), stages);
    } else if (stage.hasExpiries() && plan.leadsToJoin(stage.node)) {
      stage.expiryLane = new TimerLane(task, stage, inTask(plan.lanesBefore(stage.node)), stages);
    }
  }

  /** Where a task can't delay a lane, the lane's origins take its place. */
  private List<Lane> inTask(Set<JoinPlan.Lane> planned) {
    List<Lane> found = new ArrayList<>();
    for (JoinPlan.Lane lane : planned) {
      if (lanes.containsKey(lane)) {
        found.add(lanes.get(lane));
      } else if (lane instanceof JoinPlan.Delayed) {
        found.addAll(inTask(plan.origins(lane)));
      }
    }
    return found;
  }

  /** False where the earliest fetched record is always the right choice. */
  boolean isUsed() {
    return isUsed;
  }

  /** {@code null} when all records have to wait. */
  Step next() {
    hasReleasedEntries = false;
    for (InputLane lane : inputs.values()) {
      if (lane.input.isAwaited()) {
        return null;
      }
    }
    candidates.clear();
    for (Lane lane : lanes.values()) {
      Step atOnce = lane.look();
      if (atOnce != null) {
        return atOnce;
      }
      if (lane.next != null && !isHeld(lane)) {
        candidates.add(lane);
      }
    }
    candidates.sort(EARLIEST);
    for (Lane lane : candidates) {
      if (lane.next.orderMs() == Times.NONE || lane.isChosen()) {
        return choose(lane);
      }
      if (isBehindAnother(lane)) {
        continue;
      }
      Lane unknown = firstUnknown(lane);
      if (unknown == null) {
        return choose(lane);
      }
      Step reading = unknown.readOn(lane);
      if (reading != null) {
        return reading;
      }
    }
    relays.forEach(Lane::look);
    return overtake();
  }

  private boolean isHeld(Lane lane) {
    if (!task.heldBeforeCalls.isEmpty()
        && task.heldBeforeCalls.keySet().stream()
            .anyMatch(
                way ->
                    lanes.get(way) instanceof DelayedStream<?, ?> stream
                        && stream.origins.contains(lane)
                        && stream.hasOpenCalls())) {
      return true; // Offsets and stamps must not pass the windows and timers that the results set.
    }
    return !task.held.isEmpty() && task.held.stream().anyMatch(held -> held.sources.contains(lane));
  }

  /** See {@link HeldRecord#requireProgress}. */
  void requireProgress() {
    for (int i = 0; i < task.held.size(); i++) {
      task.held.get(i).requireProgress();
    }
  }

  /** See {@link Stamper#isDue}. */
  boolean isStampDue(long nowMs) {
    return (!task.held.isEmpty() || !relays.isEmpty())
        && stages.values().stream()
            .anyMatch(stage -> stage.stamper != null && stage.stamper.isDue(nowMs));
  }

  /** Whether due entries have to go before the step that {@link #next} has returned. */
  boolean hasReleasedEntries() {
    return hasReleasedEntries;
  }

  /** In a steady flow of older timestamps, some earlier record waits at all times. */
  private Step overtake() {
    for (Lane lane : candidates) {
      if (lane.lookForOvertaker(task.now().nowMs())) {
        return choose(lane);
      }
    }
    return null;
  }

  private static boolean isBehindAnother(Lane lane) {
    for (Lane other : lane.awaited) {
      if (other.next != null && other.isBefore(other.next.orderMs(), lane)) {
        return true;
      }
    }
    return false;
  }

  private static Lane firstUnknown(Lane lane) {
    for (Lane other : lane.awaited) {
      if (other.mayGetEarlier(lane)) {
        return other;
      }
    }
    return null;
  }

  private Step choose(Lane lane) {
    Step step = lane.choose();
    boolean isBehindEntries = lane.isBehindEntries(); // The entries may have any key.
    if (step == null
        || (!lane.calls.isEmpty()
            && hasOpenCalls(lane.calls, calls -> isBehindEntries || calls.mayHave(lane.key())))) {
      return null;
    }
    hasReleasedEntries = isBehindEntries;
    lane.releasedMs = Math.max(lane.releasedMs, lane.next.orderMs());
    if (lane.next.orderMs() != Times.NONE) {
      lane.reachedMs = lane.next.orderMs();
    }
    for (int i = 0; i < task.held.size(); i++) {
      task.held.get(i).onChosen(lane);
    }
    task.chosen = step;
    task.chosenLane = lane;
    task.chosenPlace = lane.next;
    return step;
  }

  /** Whether a call's result or a due entry would reach a join before earlier records do. */
  boolean wouldOvertakeCalls(Step step) {
    Set<JoinPlan.Calls> bypassed = plan.callsBypassedBy(step.stage().node);
    return !bypassed.isEmpty()
        && task.setup.hasPauses()
        && hasOpenCalls(
            bypassed,
            calls -> !(step instanceof CallQueue.Entry result) || calls.mayHave(result.key()));
  }

  private boolean hasOpenCalls(
      Collection<JoinPlan.Calls> callers, Predicate<CallQueue> mayHaveKey) {
    for (JoinPlan.Calls caller : callers) {
      Stage stage = stages.get(caller.node());
      if (stage != null
          && !stage.calls.isEmpty()
          && (caller.ofAnyKey() || mayHaveKey.test(stage.calls))) {
        return true;
      }
    }
    return false;
  }

  void onBacklog(Backlog.Snapshot backlog) {
    asked = null;
    inputs.forEach(
        (partition, lane) -> {
          if (lane.senders != null) {
            lane.senders.onReports(backlog.reportsFor(partition));
          }
        });
  }

  /** Asks for new reports only while records need them, so an idle task costs no requests. */
  void askForBacklog() {
    for (InputLane lane : inputs.values()) {
      Senders senders = lane.senders;
      if (senders != null
          && senders.isConsulted
          && (asked == null || (senders.isMissed && !asked.isUrgent()))) {
        asked = new TaskEffect.BacklogNeeded(senders.isMissed);
        task.effects.add(asked);
      }
    }
  }

  long waitingRecords() {
    return lanes.values().stream().mapToLong(Lane::storedRecords).sum();
  }

  /** They can't stay in their topic, because the awaited records lie behind them. */
  void maybeWarnOfWaitingRecords() {
    if (isUsed && waitingRecords() >= MANY_WAITING_RECORDS) {
      task.warn(
          TaskEffect.Subject.MANY_WAITING,
          null,
          () ->
              "Task %s keeps %s records in its state until the tasks before its join have caught up. If the backlog doesn't fit into the heap, use stateIn(…). To find a task that is behind or stuck: %s"
                  .formatted(
                      task.id,
                      waitingRecords(),
                      ShellCommand.of(
                          "gofka streams describe %s", task.layout().topology().name())));
    }
  }

  /** See {@link InputOffset#waiting}. */
  List<InputOffset.Waiting> waitingAt(TopicPartition input) {
    List<InputOffset.Waiting> queues = new ArrayList<>();
    if (inputs.get(input) instanceof MergingLane lane && lane.isHolding()) {
      queues.add(lane.waiting());
    }
    delayed.getOrDefault(input, List.of()).stream()
        .filter(Lane::hasBacklog)
        .forEach(queued -> queues.add(queued.waiting()));
    Stage answering = paged.get(input.topic());
    if (answering != null && answering.paged().orElseThrow().nextPage().isPresent()) {
      queues.add(new InputOffset.Waiting(PAGES, 0, 0));
    }
    return queues;
  }

  /** A version without the join would never process the records that wait for it. */
  void requireWaiting(TopicPartition input, InputOffset committed) {
    Set<String> found = new HashSet<>(Set.of(PAGES));
    waitingAt(input).forEach(queue -> found.add(queue.name()));
    delayed.getOrDefault(input, List.of()).stream()
        .filter(Lane::hasBacklog)
        .forEach(lane -> found.add(lane.storedName));
    if (!committed.waiting().stream().allMatch(queue -> found.contains(queue.name()))) {
      throw new GofkaException.Refused(
          "Records at %s wait for a join that this version of %s has dropped or changed, and would be lost. Run the previous version until it has caught up, or compute everything again after: %s"
              .formatted(
                  input,
                  task.layout().topology().name(),
                  ShellCommand.of("gofka streams reset %s", task.layout().topology().name())),
          null);
    }
  }
}
