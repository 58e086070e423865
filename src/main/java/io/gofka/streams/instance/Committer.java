package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Commits;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.SealedBatch;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Carries out what the {@link CommitCycle} decides. */
final class Committer {
  private record Waiter(TaskId task, Promise<Void> settled) {}

  private final Scope scope;
  private final Commits commits;
  private final OutputFloors floors;
  private final CommitCycle cycle;
  private final Warnings warnings;
  private final Alarm alarm;
  private final Map<TaskId, RunningTask> tasks = new HashMap<>();
  private final Set<RunningTask> withoutRoom = new LinkedHashSet<>();
  private final List<Waiter> waiters = new ArrayList<>();

  Committer(
      Scope scope,
      Commits commits,
      OutputFloors floors,
      OptionalLong commitEveryMs,
      Warnings warnings) {
    this.scope = scope;
    this.commits = commits;
    this.floors = floors;
    this.cycle = new CommitCycle(commitEveryMs);
    this.warnings = warnings;
    this.alarm = new Alarm(scope, this::advance);
  }

  /** Ends what an earlier process with this transactional id has left open. */
  void start() {
    advance();
  }

  /** Its batches are committed until {@code during} ends. */
  void add(RunningTask task, Scope during) {
    tasks.put(task.id(), task);
    during.atEnd(
        () -> {
          tasks.remove(task.id());
          withoutRoom.remove(task);
          cycle.onDropped(task.id());
          alarm.set(scope.now().nowMs());
        });
  }

  /** See {@link CommitCycle#isSettled}. */
  Future<Void> settled(TaskId task) {
    Promise<Void> settled = Promise.promise();
    waiters.add(new Waiter(task, settled));
    advance();
    return settled.future();
  }

  /** For the next turn of a task. One that gets none is woken when there is some. */
  long roomBytes(RunningTask task) {
    if (cycle.roomBytes() <= 0) {
      withoutRoom.add(task);
    }
    return cycle.roomBytes();
  }

  void onLeaving(TaskId task) {
    cycle.onLeaving(task);
  }

  void onTurn(TaskId task, Turn turn, Turn.Outcome outcome, long inputRecords) {
    cycle.onProcessed(inputRecords);
    cycle.onTurn(task, outcome.hasSomething(), outcome.batchBytes());
    if (outcome.sealed().isPresent()) {
      cycle.onSealed(outcome.sealed().get().batch(), outcome.sealed().get().bytes());
    } else if (turn.isToSeal()) {
      cycle.onDraining(task);
    }
    advance();
  }

  private void advance() {
    if (scope.hasEnded()) {
      return;
    }
    for (CommitCycle.Effect effect : cycle.decide(scope.now().nowMs())) {
      switch (effect) {
        case CommitCycle.Seal(TaskId task) -> tasks.get(task).seal();
        case CommitCycle.Commit(List<SealedBatch> batches) -> commit(batches);
        case CommitCycle.Initialize _ -> scope.ask(commits::initialize, _ -> onInitialized());
      }
    }
    alarm.set(cycle.wakeAtMs());
    if (!withoutRoom.isEmpty() && cycle.roomBytes() > 0) {
      List<RunningTask> woken = List.copyOf(withoutRoom);
      withoutRoom.clear();
      woken.forEach(RunningTask::wake);
    }
    if (!waiters.isEmpty()) {
      List<Waiter> done = waiters.stream().filter(each -> cycle.isSettled(each.task())).toList();
      waiters.removeIf(each -> cycle.isSettled(each.task()));
      done.forEach(each -> each.settled().complete());
    }
  }

  private void onInitialized() {
    cycle.onInitialized();
    advance();
  }

  private void commit(List<SealedBatch> batches) {
    List<RunningTask> owners = batches.stream().map(batch -> tasks.get(batch.task())).toList();
    Map<TopicPartition, InputOffset> offsets = new LinkedHashMap<>();
    batches.forEach(batch -> offsets.putAll(batch.offsets()));
    List<EncodedRecord> records = SealedBatch.recordsOf(batches, scope.now().timestampMs());
    floors.addHeaders(records, owners);
    owners.forEach(task -> records.addAll(task.dropRecords()));
    scope.when(
        commits.commit(records, offsets),
        lastOffsets -> {
          cycle.onCommitted(scope.now().nowMs());
          owners.forEach(task -> task.onCommitted(lastOffsets));
          advance();
        },
        cause -> {
          if (!(cause instanceof GofkaException.Unavailable)) {
            scope.stopInstance(cause);
            return;
          }
          warnings.warn(
              CommitCycle.class,
              "A transaction has failed, so its tasks go back to what is committed: "
                  + cause.getMessage(),
              Optional.empty());
          cycle.onFailed(scope.now().nowMs());
          owners.forEach(RunningTask::openAgain);
          advance();
        });
  }
}
