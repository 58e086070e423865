package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Threads;
import io.gofka.streams.query.Question;
import io.gofka.streams.task.Drops;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.SealedBatch;
import io.gofka.streams.task.Task;
import io.gofka.streams.task.TaskEffect;
import io.gofka.streams.task.TaskStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a task does on a worker in one go: it takes what has happened since its last turn, and does
 * steps for about 10 ms. A turn that seals the batch is no longer than that needs.
 *
 * @param roomBytes by how much its batch may grow; without room, it takes no input
 */
record Turn(
    List<Consumer<Task>> events, List<Question> questions, boolean isToSeal, long roomBytes) {
  private static final long LENGTH_MS = 10;

  /** Between two looks at the clock. It begins with one, since a function may be slow. */
  private static final int MAX_STEPS = 64;

  /**
   * @param drops {@link Task#drops} at the end of the batch
   * @param times {@link Task#sealedTimes}
   */
  record Sealed(
      SealedBatch batch,
      long bytes,
      Now at,
      Map<Integer, Drops> drops,
      Map<String, OutputTime> times) {}

  /**
   * @param answerable for each question; not while it has to wait for the sealed batch
   * @param hasMore whether another turn would do something
   * @param waitingBytes for each input
   */
  record Outcome(
      List<Boolean> answerable,
      Optional<Sealed> sealed,
      List<TaskEffect> effects,
      boolean hasMore,
      long wakeAtMs,
      long callsPauseUntilMs,
      boolean hasSomething,
      long batchBytes,
      List<Long> waitingBytes,
      TaskStatus status) {}

  /**
   * @param isCommitDue the batch is worth a commit even if it is empty
   */
  Outcome take(Task task, List<TopicPartition> inputs, boolean isCommitDue, Threads threads) {
    events.forEach(event -> event.accept(task));
    List<Boolean> answerable =
        questions.stream()
            .map(asked -> task.committed(asked.changelog().topic(), asked.range()).isPresent())
            .toList();
    Now began = threads.now();
    boolean hasMore = (isToSeal && task.canSeal()) || work(task, began, threads);
    Now now = threads.now();
    Optional<Sealed> sealed = Optional.empty();
    if (isToSeal && task.canSeal()) {
      long bytes = task.batchBytes();
      sealed =
          Optional.of(new Sealed(task.seal(now), bytes, now, task.drops(), task.sealedTimes()));
    }
    return new Outcome(
        answerable,
        sealed,
        task.takeEffects(),
        hasMore || sealed.isPresent(),
        // A time that had passed already is that of a step which can't be done in this mode.
        task.wakeAtMs() < began.nowMs() ? Long.MAX_VALUE : task.wakeAtMs(),
        task.callsPauseUntilMs(),
        task.hasSomething(now.nowMs()) || (isCommitDue && sealed.isEmpty()),
        task.batchBytes(),
        inputs.stream().map(task::waitingBytes).toList(),
        task.status(now.nowMs()));
  }

  private boolean work(Task task, Now began, Threads threads) {
    Task.Mode mode = isToSeal || roomBytes <= 0 ? Task.Mode.DRAIN : Task.Mode.ALL;
    long limitBytes =
        task.batchBytes()
            + (roomBytes <= 0
                ? CommitCycle.TASK_BYTES
                : Math.min(roomBytes, CommitCycle.TASK_BYTES));
    Now now = began;
    for (int steps = 1; task.run(now, steps, mode); steps = Math.min(2 * steps, MAX_STEPS)) {
      now = threads.now();
      if (now.nowMs() - began.nowMs() >= LENGTH_MS || task.batchBytes() >= limitBytes) {
        return true;
      }
    }
    return false;
  }
}
