package io.gofka.streams.instance;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.query.LocalState;
import io.gofka.streams.query.Question;
import io.gofka.streams.state.Store;
import io.gofka.streams.task.InputBounds;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.Task;
import io.gofka.streams.task.TaskEffect;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.task.TimeWait;
import io.gofka.streams.task.TopicTimes;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * A {@link Task} from the loop's side, from its opening until its scope ends: collects its events,
 * gives it turns, and carries out its effects. The task itself is only touched in its lane.
 */
final class RunningTask implements LocalState {
  /** So that its status and its marks are up to date, also when nothing comes. */
  private static final long TURN_EVERY_MS = 1_000;

  /**
   * A commit proves that this is still the owner, and so keeps the checkpoints of its state new.
   */
  private static final long COMMIT_EVERY_MS = 600_000;

  /** Who has opened it. */
  interface Owner {
    void onStatus(TaskStatus status);

    /** Its batches can't be committed. The owner ends its scope. */
    void onBroken();
  }

  private record Asked(Question question, Promise<Store> answer) {}

  private final Task task;
  private final TaskId id;
  private final Scope scope;
  private final Scope reading;
  private final Parts parts;
  private final Owner owner;
  private final Consumer<Throwable> onEarlyFailure;
  private final Workers.Lane lane;
  private final Alarm alarm;
  private final DropTopic.Writer drops;
  private final Set<TopicPartition> changelogs;
  private final List<TopicPartition> partitions;
  private final List<TaskInput> inputs = new ArrayList<>();
  private final List<Asked> questions = new ArrayList<>();
  private final Set<TimeWait.Reason> loggedWaits = EnumSet.noneOf(TimeWait.Reason.class);
  private List<Consumer<Task>> events = new ArrayList<>();
  private boolean hasTurn;
  private boolean isWoken;
  private boolean isToSeal;
  private boolean knowsOfRecords;
  private boolean hasCommitted;

  /** {@code null} when it has no batch that waits for its commit. */
  private Turn.Sealed sealed;

  private long sealedAtMs;
  private long processed;

  /** From the sealing of a batch until a worker has written it to the store. */
  private volatile boolean isStoreBehind;

  /** {@code null} until it is to be given away. */
  private Promise<Void> finished;

  private long finishAtMs;

  /**
   * @param onEarlyFailure gets the failure of a turn before the first commit, which proves that
   *     this instance owns the task
   */
  RunningTask(
      Task task,
      Set<TopicPartition> changelogs,
      List<TopicPartition> inputs,
      Scope scope,
      Parts parts,
      Owner owner,
      Consumer<Throwable> onEarlyFailure) {
    this.task = task;
    this.id = task.id();
    this.changelogs = changelogs;
    this.partitions = inputs;
    this.scope = scope;
    this.reading = scope.inner();
    this.parts = parts;
    this.owner = owner;
    this.onEarlyFailure = onEarlyFailure;
    this.lane = parts.workers().laneOf(id);
    this.alarm = new Alarm(scope, this::wake);
    this.drops = parts.drops().new Writer(inputs.get(0), scope);
    this.sealedAtMs = scope.now().nowMs();
  }

  void start(Map<TopicPartition, InputOffset> offsets) {
    parts.committer().add(this, scope);
    scope.atEnd(
        () -> {
          parts.calls().cancel(this);
          List.copyOf(questions).forEach(asked -> asked.answer().tryFail("the task is closed"));
          if (finished != null) {
            finished.tryComplete();
          }
        });
    for (TopicPartition partition : partitions) {
      long offset = offsets.get(partition).offset();
      var watch = new MissedTombstones(id, partition, scope, parts).watchFrom(offset);
      TaskInput input = new TaskInput(partition, this, parts.inputs(), watch);
      inputs.add(input);
      parts.inputs().add(partition, offset, input, reading);
    }
    scope.atEnd(parts.queries().onReadable(changelogs, this));
    wake();
  }

  TaskId id() {
    return id;
  }

  /** See {@link Task#sealedTimes}. Only while a batch waits for its commit. */
  Map<String, OutputTime> sealedTimes() {
    return sealed.times();
  }

  /** The event runs in the next turn, which {@link #wake} asks for. */
  void tell(Consumer<Task> event) {
    events.add(event);
  }

  /** Needs no turn between commits, so a slow function doesn't hold up queries then. */
  @Override
  public Future<Store> committed(Question question) {
    if (!isStoreBehind) {
      return Future.succeededFuture(parts.states().store());
    }
    Asked asked = new Asked(question, Promise.promise());
    questions.add(asked);
    wake();
    return asked.answer().future();
  }

  @Override
  public boolean mayHaveMoved() {
    return !parts.member().isConfirmed();
  }

  void seal() {
    isToSeal = true;
    lane.hurry();
    wake();
  }

  /**
   * Takes no more input. Completes when all that it has done is committed, when it is closed, or
   * when the pause of a call shows that there is no commit within this time.
   */
  Future<Void> finish(long withinMs) {
    if (finished == null) {
      finishAtMs = scope.now().nowMs() + withinMs;
      finished = Promise.promise();
      reading.end();
      parts.committer().onLeaving(id);
      wake();
    }
    return finished.future();
  }

  /** For the transaction of its sealed batch. */
  List<EncodedRecord> dropRecords() {
    return drops.recordsFor(sealed.drops());
  }

  void onCommitted(Map<TopicPartition, Long> lastOffsets) {
    if (scope.hasEnded()) {
      return;
    }
    // The state was up to date when it was sealed. The process may have been paused since.
    Now sealedAt = sealed.at();
    parts.committed().onCommitted(sealed.batch().offsets());
    sealed = null;
    hasCommitted = true;
    tell(
        each -> {
          each.onCommitted(lastOffsets, sealedAt);
          isStoreBehind = false;
          parts.states().onWritten(changelogs);
        });
    wake();
  }

  void openAgain() {
    scope.run(owner::onBroken);
  }

  void wake() {
    isWoken = true;
    if (!hasTurn && !scope.hasEnded()) {
      hasTurn = true;
      scope.when(lane.runPrepared(this::prepareTurn), Runnable::run, this::onTurnFailed);
    }
  }

  /** The task gets no further turn. */
  private void onTurnFailed(Throwable cause) {
    if (cause instanceof Task.OpenAgainException) {
      openAgain();
    } else if (hasCommitted) {
      scope.stopInstance(cause);
    } else {
      onEarlyFailure.accept(cause);
    }
  }

  /** Returns the work for the worker, which returns what the loop does afterwards. */
  private Callable<Runnable> prepareTurn() {
    if (scope.hasEnded()) {
      return () -> () -> {};
    }
    if (!knowsOfRecords && parts.committed().hasRecords()) {
      knowsOfRecords = true;
      tell(Task::onApplicationHasRecords);
    }
    TopicTimes.Snapshot topicTimes = parts.committed().topicTimes();
    events.add(0, each -> each.onTopicTimes(topicTimes));
    InputBounds bounds = parts.time().bounds();
    events.add(0, each -> each.onBounds(bounds));
    long lastRecordMs = parts.committed().lastRecordMs();
    tell(each -> each.onLastRecord(lastRecordMs));
    boolean isLast = finished != null;
    Turn turn =
        new Turn(
            events,
            questions.stream().map(Asked::question).toList(),
            isToSeal && parts.time().maySeal(),
            isLast || parts.isPaused().getAsBoolean() ? 0 : parts.committer().roomBytes(this));
    boolean isCommitDue =
        (!changelogs.isEmpty() && scope.now().nowMs() - sealedAtMs >= COMMIT_EVERY_MS)
            || drops.isCommitDue();
    events = new ArrayList<>();
    isWoken = false;
    inputs.forEach(TaskInput::onTurnBegun);
    return () -> {
      Turn.Outcome outcome = turn.take(task, partitions, isCommitDue, parts.threads());
      return () -> onTurnEnded(turn, outcome, isLast);
    };
  }

  private void onTurnEnded(Turn turn, Turn.Outcome outcome, boolean wasLast) {
    if (outcome.sealed().isPresent()) {
      sealed = outcome.sealed().get();
      sealedAtMs = sealed.at().nowMs();
      isStoreBehind = true;
      isToSeal = false;
    }
    for (int i = 0; i < inputs.size() && !reading.hasEnded(); i++) {
      inputs.get(i).onTurnEnded(outcome.waitingBytes().get(i));
    }
    owner.onStatus(outcome.status());
    outcome.status().timeWait().ifPresent(this::logOnce);
    long processedBefore = processed;
    processed = outcome.status().processed();
    parts.committer().onTurn(id, turn, outcome, processed - processedBefore);
    scope.run(() -> carryOut(outcome.effects()));
    answer(outcome.answerable());
    hasTurn = false;
    if (isWoken || outcome.hasMore()) {
      wake();
    } else if (wasLast
        && sealed == null
        && (!outcome.hasSomething() || outcome.callsPauseUntilMs() > finishAtMs)) {
      finished.tryComplete();
    } else {
      alarm.set(Math.min(outcome.wakeAtMs(), scope.now().nowMs() + TURN_EVERY_MS));
    }
  }

  private void onSampleUpdated() {
    tell(Task::onSampleUpdated);
    wake();
  }

  private void logOnce(TimeWait wait) {
    if (loggedWaits.add(wait.reason())) {
      parts.warnings().inform(wait.reason(), "Windows and timers wait: " + wait.text());
    }
  }

  private void answer(List<Boolean> answerable) {
    List<Asked> asked = List.copyOf(questions.subList(0, answerable.size()));
    for (int i = 0; i < asked.size(); i++) {
      if (answerable.get(i)) {
        asked.get(i).answer().tryComplete(parts.states().store());
      }
    }
    questions.removeIf(each -> each.answer().future().isComplete());
  }

  private void carryOut(List<TaskEffect> effects) {
    List<TaskEffect.Call> calls = new ArrayList<>();
    for (TaskEffect effect : effects) {
      switch (effect) {
        case TaskEffect.Call call -> calls.add(call);
        case TaskEffect.Warning warning ->
            parts.warnings().warn(warning.subject(), warning.text(), warning.cause());
        case TaskEffect.TopicNeeded(String topic) ->
            scope.when(parts.topics().known(topic), _ -> wake());
        case TaskEffect.SampleNeeded _ -> scope.when(parts.keys().update(), _ -> onSampleUpdated());
        case TaskEffect.BacklogNeeded(boolean isUrgent) -> parts.backlog().ask(this, isUrgent);
        case TaskEffect.HeaderRead read -> parts.time().onHeader(read);
        case TaskEffect.TimeReached reached -> parts.time().floors().onReached(id, reached);
        case TaskEffect.Stopped(String problem, Throwable cause) -> {
          parts.warnings().warn(TaskEffect.Stopped.class, problem, Optional.empty());
          parts.finishWith().accept(problem, cause);
        }
      }
    }
    if (!scope.hasEnded()) {
      parts.calls().add(this, calls);
    }
  }
}
