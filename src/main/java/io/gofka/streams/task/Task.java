package io.gofka.streams.task;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.state.UnknownFormatException;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.TaskId;
import io.gofka.streams.topology.Topology;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One partition of a subtopology: chooses the next record, moves time, and collects output, state
 * and offsets in a batch. It has one open batch, and at most one that is sealed and being
 * committed.
 *
 * <p>For one thread at a time. Its owner passes in events, calls {@link #run}, and carries out
 * {@link #takeEffects}. When a transaction with its batch fails, the task is thrown away and opened
 * again. The store is its only I/O: all methods may throw {@link StoreException}, and {@link #run}
 * also {@link UnknownFormatException}; after either, the task is of no more use.
 */
public final class Task {
  /** What a task does in a turn. */
  public enum Mode {
    ALL,
    /** No input, and only what open calls need to end: so that it can be sealed, or for memory. */
    DRAIN
  }

  /** The task has to go back to what is committed, and gets further once it is opened again. */
  public static final class OpenAgainException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OpenAgainException() {
      super(null, null, false, false);
    }
  }

  private final TaskContext task;
  private final StepRunner steps;
  private final Unfinished unfinished;
  private final JoinOrder joins;
  private final WallClockTimers timers;
  private final List<Stage> stages;

  /** Those whose time counts. */
  private final List<Stage> timed;

  /** Those of {@code mapAsync}. */
  private final List<Stage> calling;

  /** In {@link #nextStep}: the ids of the nodes whose due entry waits for open calls. */
  private final BitSet awaitingCalls = new BitSet();

  private final Map<TopicPartition, Input<?, ?>> inputs = new LinkedHashMap<>();
  private final List<Input<?, ?>> allInputs;
  private final TimeWaits waits;
  private final OutputProgress progress;
  private boolean mayIdle;

  /**
   * Empty at first, so that the first batch fences the former owner and stores where inputs begin.
   */
  private Map<TopicPartition, InputOffset> sealedOffsets = Map.of();

  /** Of the sealed batch, by changelog; {@code null} when there is none. */
  private Map<TopicPartition, List<StateEntry>> sealedEntries;

  /**
   * Opens a task whose state in the store has all that is committed.
   *
   * @param offsets for each of its {@link Layout#inputs}
   */
  public Task(TaskId id, TaskSetup setup, Map<TopicPartition, InputOffset> offsets, Now now) {
    this.task = new TaskContext(id, setup, now);
    this.steps = new StepRunner(task);
    Map<Node, Stage> byNode = new LinkedHashMap<>();
    for (Node node : setup.layout().nodes(id)) {
      Stage stage = new Stage(node, task);
      byNode.put(node, stage);
      for (int port = 0; port < node.inputs().size(); port++) {
        Node.Input input = node.inputs().get(port);
        if (!input.isLookup() && byNode.containsKey(input.node())) {
          byNode.get(input.node()).connect(input.output(), stage, port);
        }
      }
    }
    setup
        .layout()
        .inputs(id)
        .forEach(
            (partition, source) -> {
              InputOffset start = Objects.requireNonNull(offsets.get(partition), "offset");
              Stage stage = byNode.get(setup.layout().topology().reader(source));
              inputs.put(partition, new Input<>(partition, source, stage, start, task));
            });
    this.joins = new JoinOrder(task, steps, byNode, inputs);
    offsets.forEach(joins::requireWaiting);
    this.stages = List.copyOf(byNode.values());
    this.unfinished = new Unfinished(task, byNode, inputs);
    for (int i = stages.size() - 1; i >= 0; i--) {
      stages.get(i).findReach();
    }
    this.timed =
        stages.stream().filter(stage -> setup.layout().topology().needsTime(stage.node)).toList();
    this.calling = stages.stream().filter(stage -> stage.calls != null).toList();
    this.timers =
        new WallClockTimers(
            task,
            steps,
            joins,
            stages,
            stage ->
                !isBlocked(stage)
                    && !task.holdsEntriesOf(stage)
                    && !mustDrain()
                    && unfinished.next() == null);
    this.allInputs = List.copyOf(inputs.values());
    this.waits = new TimeWaits(allInputs, timed, setup);
    this.progress = new OutputProgress(task, stages);
  }

  public TaskId id() {
    return task.id;
  }

  /** Before the first step. Without a sample, keys that producers have placed aren't compared. */
  public void checkKeysBy(KeySample sample) {
    task.meetings.use(sample, stages);
  }

  /**
   * Before the first step.
   *
   * @param causes why the results of calls couldn't be stored on these ways. The task adds to them
   *     before it throws an {@link OpenAgainException}.
   */
  public void shareUnstorableResults(Map<JoinPlan.Delayed, String> causes) {
    task.unstorableResults = causes;
    task.heldBeforeCalls = Map.copyOf(causes);
  }

  /** Answers {@link TaskEffect.SampleNeeded}. */
  public void onSampleUpdated() {
    task.meetings.onSampleUpdated();
  }

  public void onFetched(Fetched answer) {
    inputs.get(answer.partition()).onFetched(answer, mayIdle);
  }

  /** Answers {@link TaskEffect.BacklogNeeded}. */
  public void onBacklog(Backlog.Snapshot backlog) {
    joins.onBacklog(backlog);
  }

  /**
   * No task has committed a record of the {@link Topology#inputsWithTime} with a later timestamp.
   */
  public void onLastRecord(long timestampMs) {
    task.lastRecordMs = timestampMs;
  }

  public void onFetchFailed(TopicPartition partition) {
    inputs.get(partition).onFetchFailed();
  }

  /**
   * Some task has committed a time for one of the {@link Topology#timedInputs}. Until then, inputs
   * without any record don't follow the wall clock, so that the first records are never late.
   */
  public void onApplicationHasRecords() {
    mayIdle = true;
  }

  /** The first call must come before all other events. */
  public void onBounds(InputBounds bounds) {
    allInputs.forEach(input -> input.onBounds(bounds));
    waits.onBounds(bounds);
  }

  /** Quiet partitions take their time from it with the next answer to a fetch. */
  public void onTopicTimes(TopicTimes.Snapshot times) {
    task.topicTimes = times;
  }

  /**
   * @param result {@code null} drops the record
   * @param failure {@code null} when the call has succeeded
   */
  public void onAnswer(TaskEffect.Call call, Object result, Throwable failure, Now now) {
    task.setNow(now);
    call.entry.onAnswer(result, failure);
  }

  /** Does steps. Returns false when it can do none before the next event, or {@link #wakeAtMs}. */
  public boolean run(Now now, int maxSteps, Mode mode) {
    task.setNow(now);
    for (int done = 0; done < maxSteps; done++) {
      startCalls();
      joins.requireProgress();
      Step step = mode == Mode.ALL ? timers.orElse(nextStep(mode)) : nextStep(mode);
      if (step == null || !steps.attempt(step)) {
        return false;
      }
    }
    startCalls();
    return true;
  }

  private void startCalls() {
    for (int i = 0; i < calling.size(); i++) {
      calling.get(i).calls.startCalls();
    }
  }

  /** What is due comes first, then answers, then input; and of each, what is furthest down. */
  private Step nextStep(Mode mode) {
    Step rest = unfinished.next();
    if (rest != null && mode == Mode.ALL && !isBlocked(rest.stage())) {
      return task.meetings.awaitsSample(rest) ? null : rest;
    }
    while (true) {
      boolean drains = mode == Mode.DRAIN || rest != null || mustDrain();
      Step due = null;
      boolean isAnyDue = false;
      awaitingCalls.clear();
      for (int i = 0; i < timed.size(); i++) {
        Stage stage = timed.get(i);
        Step own = drains && !isBehindCalls(stage) ? null : stage.advance();
        if (own != null && task.holdsEntriesOf(stage)) {
          continue;
        }
        isAnyDue |= own != null;
        if (own != null && (due == null || due.stage().reaches.get(stage.node.id()))) {
          awaitingCalls.set(stage.node.id(), joins.wouldOvertakeCalls(own));
          due = isBlocked(stage) || awaitingCalls.get(stage.node.id()) ? null : own;
        }
      }
      Step step = due == null ? nextAnswer() : due;
      if (step != null || drains || isAnyDue || (!calling.isEmpty() && timers.awaitsCalls())) {
        return step;
      }
      Step next = joins.isUsed() ? joins.next() : nextRecord();
      if (next == null
          || isBlocked(next.stage())
          || awaitsFetch(next)
          || task.meetings.awaitsSample(next)) {
        return null;
      }
      boolean raisesTime = next instanceof Input<?, ?>.Head head && head.raisesTime();
      if (!raisesTime && !joins.hasReleasedEntries()) {
        return next;
      }
    }
  }

  /**
   * Whether time is about to make many entries due behind calls that are open. No batch could end
   * between those entries, so time waits until the calls have ended.
   */
  private boolean mustDrain() {
    boolean hasMany = false;
    for (int i = 0; !calling.isEmpty() && !hasMany && i < timed.size(); i++) {
      hasMany = timed.get(i).lookAhead(isBehindCalls(timed.get(i)));
    }
    return hasMany;
  }

  /** Whether it is a {@code mapAsync} that has records, or comes after one. */
  private boolean isBehindCalls(Stage stage) {
    for (int i = 0; i < calling.size(); i++) {
      Stage caller = calling.get(i);
      if (!caller.calls.isEmpty() && (caller == stage || caller.reaches.get(stage.node.id()))) {
        return true;
      }
    }
    return false;
  }

  private Step nextAnswer() {
    for (int i = calling.size() - 1; i >= 0; i--) {
      Stage caller = calling.get(i);
      Step answer = caller.calls.firstIfEnded();
      if (answer != null
          && !isBlocked(caller)
          && !caller.reaches.intersects(awaitingCalls)
          && !joins.wouldOvertakeCalls(answer)) {
        return answer;
      }
    }
    return null;
  }

  /** Whether its records reach a {@code mapAsync} that is full. */
  private boolean isBlocked(Stage stage) {
    for (int i = 0; i < calling.size(); i++) {
      if (calling.get(i).calls.isFull() && stage.reaches.get(calling.get(i).node.id())) {
        return true;
      }
    }
    return false;
  }

  private boolean awaitsFetch(Step next) {
    if (task.setup.hasPauses() && next instanceof Input<?, ?>.Head head && !head.isMark()) {
      for (int i = 0; i < allInputs.size(); i++) {
        if (allInputs.get(i).mayHideEarlierThan(head)) {
          return true;
        }
      }
    }
    return false;
  }

  private Input<?, ?>.Head nextRecord() {
    Input<?, ?>.Head first = null;
    for (int i = 0; i < allInputs.size(); i++) {
      if (allInputs.get(i).isAwaited()) {
        return null;
      }
      Input<?, ?>.Head head = allInputs.get(i).head(steps);
      if (head != null && (first == null || head.isBefore(first))) {
        first = head;
      }
    }
    return first;
  }

  public List<TaskEffect> takeEffects() {
    joins.askForBacklog();
    allInputs.forEach(Input::tellHeaders);
    if (progress.hasOutputs() && sealedEntries == null && !hasUncommittedWork()) {
      progress.onIdle();
    }
    List<TaskEffect> effects = List.copyOf(task.effects);
    task.effects.clear();
    return effects;
  }

  /**
   * When a retry or a wall-clock timer is due; {@link Long#MAX_VALUE} for never. May have passed.
   */
  public long wakeAtMs() {
    return Math.min(
        Math.min(steps.wakeAtMs(), timers.wakeAtMs()),
        calling.stream().mapToLong(stage -> stage.calls.wakeAtMs()).min().orElse(Long.MAX_VALUE));
  }

  /** Of the records of an input that have been fetched, and not processed. */
  public long waitingBytes(TopicPartition partition) {
    return inputs.get(partition).waitingBytes();
  }

  /** About what the open batch takes on the heap. */
  public long batchBytes() {
    return task.journal.batchBytes();
  }

  /** Whether the open batch is worth a commit. That can change by time alone, for marks. */
  public boolean hasSomething(long nowMs) {
    return hasUncommittedWork()
        || joins.isStampDue(nowMs)
        || timed.stream().anyMatch(stage -> stage.isMarkDue(nowMs))
        || progress.isMarkDue(nowMs);
  }

  private boolean hasUncommittedWork() {
    return batchBytes() > 0
        || task.states.values().stream().anyMatch(BatchedState::isChanged)
        || inputs.keySet().stream().anyMatch(this::hasMoved);
  }

  private boolean hasMoved(TopicPartition input) {
    InputOffset sealed = sealedOffsets.get(input);
    return sealed == null
        || inputs.get(input).hasClockMoved(sealed)
        || sealed.offset() != inputs.get(input).offset().offset();
  }

  /** Whether the batch before has been committed, and no call is open. */
  public boolean canSeal() {
    return sealedEntries == null && calling.stream().allMatch(stage -> stage.calls.isEmpty());
  }

  /** It can't be sealed before this time, because a call waits for its next try. */
  public long callsPauseUntilMs() {
    return calling.stream()
        .mapToLong(stage -> stage.calls.pausesUntilMs())
        .max()
        .orElse(Long.MIN_VALUE);
  }

  /** Ends the open batch, and begins the next. Only if it {@link #canSeal}. */
  public SealedBatch seal(Now now) {
    if (!canSeal()) {
      throw new IllegalStateException(task.id + " can't be sealed now");
    }
    task.setNow(now);
    timed.forEach(Stage::advance);
    progress.advance();
    progress.onSealed();
    List<SealedBatch.Mark> marks =
        stages.stream().flatMap(stage -> stage.beforeSeal().stream()).toList();
    unfinished.beforeSeal();
    joins.maybeWarnOfWaitingRecords();
    List<EncodedRecord> records = task.output.seal();
    sealedEntries = new LinkedHashMap<>();
    task.layout()
        .changelogs(task.id)
        .forEach((changelog, state) -> sealState(changelog, state.format(), records));
    task.journal.onSealed();
    Map<TopicPartition, InputOffset> offsets = new LinkedHashMap<>();
    inputs.forEach(
        (partition, input) ->
            offsets.put(partition, input.offset().withWaiting(joins.waitingAt(partition))));
    sealedOffsets = Collections.unmodifiableMap(offsets);
    return new SealedBatch(task.id, records, marks, sealedOffsets);
  }

  /** By output: the times that count once the sealed batch is committed. */
  public Map<String, OutputTime> sealedTimes() {
    return progress.sealed();
  }

  private void sealState(
      TopicPartition changelog, StateFormat format, List<EncodedRecord> records) {
    List<StateEntry> entries = task.states.get(changelog.topic()).seal();
    sealedEntries.put(changelog, entries);
    for (StateEntry entry : entries) {
      if (format.isLogged(entry.key())) {
        records.add(
            Output.record(
                changelog.topic(),
                changelog.partition(),
                entry.key().array(),
                entry.value(),
                List.of(),
                task.now().timestampMs()));
      }
    }
  }

  /**
   * The sealed batch is committed: writes it to the store, with the offsets of its changelogs.
   *
   * @param lastOffsets of the last record that the transaction has written to each partition
   */
  public void onCommitted(Map<TopicPartition, Long> lastOffsets, Now now) {
    List<StateWrite> writes = new ArrayList<>();
    sealedEntries.forEach(
        (changelog, entries) -> {
          Checkpoint before =
              task.states
                  .get(changelog.topic())
                  .stored()
                  .checkpoint()
                  .orElse(new Checkpoint(Uuids.ZERO, 0, 0));
          long offset = entries.isEmpty() ? before.offset() : lastOffsets.get(changelog) + 1;
          writes.add(
              new StateWrite(
                  changelog, entries, new Checkpoint(before.topicId(), offset, now.timestampMs())));
        });
    task.setup.store().write(writes);
    task.states.values().forEach(BatchedState::onStored);
    sealedEntries = null;
    progress.onCommitted();
  }

  /**
   * The committed state, for a query of a range; empty until the sealed batch is committed, if that
   * may change it. So an answer is never older than output that the asker has seen.
   */
  public Optional<StoredState> committed(String changelog, KeyRange range) {
    BatchedState state = task.states.get(changelog);
    return state.isBeingCommitted(range) ? Optional.empty() : Optional.of(state.stored());
  }

  /** Since it was opened, by the ids of the nodes. */
  public Map<Integer, Drops> drops() {
    return task.drops.snapshot();
  }

  public TaskStatus status(long nowMs) {
    Optional<String> problem =
        steps
            .problem()
            .or(
                () ->
                    calling.stream()
                        .flatMap(stage -> stage.calls.problem(nowMs).stream())
                        .findFirst());
    long timeMs =
        allInputs.stream()
            .filter(input -> timed.isEmpty() || input.needsTime())
            .mapToLong(Input::shownTimeMs)
            .min()
            .orElseThrow();
    List<TaskStatus.Counts> counts = stages.stream().map(Stage::counts).toList();
    return new TaskStatus(
        task.id,
        inputs.keySet().stream().map(TopicPartition::topic).toList(),
        problem.isPresent() ? StreamsStatus.Phase.STUCK : StreamsStatus.Phase.RUNNING,
        allInputs.stream().mapToLong(Input::lag).sum() + joins.waitingRecords(),
        timeMs == Times.NONE ? Optional.empty() : Optional.of(Instant.ofEpochMilli(timeMs)),
        allInputs.stream().mapToLong(Input::processed).sum(),
        counts.stream().mapToLong(TaskStatus.Counts::late).sum(),
        task.drops.skipped(),
        problem,
        waits.current(nowMs),
        counts);
  }
}
