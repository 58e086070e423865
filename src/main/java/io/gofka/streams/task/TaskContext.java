package io.gofka.streams.task;

import io.gofka.client.observe.Span;
import io.gofka.common.WarningInterval;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.Journal;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.TaskId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * What the parts of one task share: its state, its open batch, its counts, and the current step.
 */
final class TaskContext {
  private static final long WARN_EVERY_MS = 60_000;

  /** Bounds the fixed fields of an envelope, an origin, a sender's stamp and a stored queue. */
  private static final int FIXED_FIELDS_BYTES = 256;

  final TaskId id;
  final TaskSetup setup;
  final Journal journal = new Journal();
  final DropCounts drops = new DropCounts(journal);
  final Output output;
  final MeetingCheck meetings = new MeetingCheck(this);

  /** By the name of the changelog. */
  final Map<String, BatchedState> states = new LinkedHashMap<>();

  final List<HeldRecord> held = new ArrayList<>(0);
  final List<TaskEffect> effects = new ArrayList<>();
  private final Map<TaskEffect.Subject, WarningInterval> warnings =
      new EnumMap<>(TaskEffect.Subject.class);
  private final boolean storesOrigins;
  private Now now;

  /** See {@link Task#shareUnstorableResults}. */
  Map<JoinPlan.Delayed, String> unstorableResults = new HashMap<>();

  /** The same, as they were when the task was opened. */
  Map<JoinPlan.Delayed, String> heldBeforeCalls = Map.of();

  /** See {@link Task#onLastRecord}. */
  long lastRecordMs = Times.FOREVER_MS;

  TopicTimes.Snapshot topicTimes = TopicTimes.Snapshot.NONE;

  /** The step that runs, and the stage in which it is, or has failed. */
  Step step;

  Stage stage;

  /** Of the step that runs, or {@code null}: see {@link Stage#ifGivenUp}. */
  Runnable[] essentialPart;

  /** Alternatives that repeat the undone work on which the essential part relies. */
  List<Runnable> beforeEssentialPart;

  /** Narrower than all only while the essential part runs. */
  Receivers receivers = Receivers.ALL;

  /** The step that the {@link JoinOrder} has chosen last, with its lane and its place. */
  Step chosen;

  Lane chosenLane;
  Lane.Place chosenPlace;

  /** Of the step that runs. What the step writes carries it. */
  Span span = Span.NONE;

  TaskContext(TaskId id, TaskSetup setup, Now now) {
    this.id = id;
    this.setup = setup;
    this.now = now;
    this.storesOrigins =
        setup.policy().deadLetterTopic().isPresent()
            || layout().topology().hasNode(Node::readsOrigin);
    this.output = new Output(setup, id, journal, () -> span);
    layout()
        .changelogs(id)
        .forEach(
            (changelog, state) ->
                states.put(
                    state.changelog(),
                    new BatchedState(
                        setup.store().state(changelog),
                        state.format(),
                        journal,
                        output.shapeOf(state.changelog()).maxRecordBytes())));
  }

  Layout layout() {
    return setup.layout();
  }

  /** Of a result of the current step. Results of a lookup table go first, like its rows. */
  Lane.Place placeOf(long timestampMs) {
    if (step instanceof Filling) {
      return Lane.Place.of(Times.NONE, now); // Stored rows come before all new records.
    }
    if (!step.equals(chosen)) {
      return Lane.Place.of(timestampMs, now);
    }
    return chosenPlace.orderMs() == Times.NONE
        ? chosenPlace
        : new Lane.Place(timestampMs, chosenPlace.sinceMs());
  }

  /** Whether the due entries of a stage wait, so that they overtake no {@link HeldRecord}. */
  boolean holdsEntriesOf(Stage timed) {
    return !held.isEmpty() && held.stream().anyMatch(record -> record.holdsEntriesOf(timed));
  }

  Origin originToStore(String topic, IntSupplier recordBytes) {
    Origin origin = storesOrigins ? step.input() : null;
    return origin != null && fits(topic, recordBytes.getAsInt() + origin.topic().length())
        ? origin
        : null;
  }

  Now now() {
    return now;
  }

  void setNow(Now moment) {
    now = moment;
  }

  /** Whether a topic takes a record of that size, with the fields that Streams adds. */
  boolean fits(String topic, int recordBytes) {
    return recordBytes + FIXED_FIELDS_BYTES <= output.shapeOf(topic).maxRecordBytes();
  }

  /**
   * @param cause may be {@code null}
   */
  void warn(TaskEffect.Subject subject, Throwable cause, Supplier<String> text) {
    WarningInterval interval =
        warnings.computeIfAbsent(subject, first -> new WarningInterval(WARN_EVERY_MS));
    if (interval.tryBegin(now.nowMs())) {
      effects.add(new TaskEffect.Warning(subject, text.get(), Optional.ofNullable(cause)));
    }
  }
}
