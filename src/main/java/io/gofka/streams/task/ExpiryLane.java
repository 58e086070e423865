package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Node;
import java.util.List;
import java.util.Map;

/**
 * The deletions of a table with a time to live. They wait for the same lanes as the table's
 * records, because a quiet table's time runs on while a stream has older records to join. No lane
 * waits for the deletions.
 *
 * <p>Windows and timers before a join wait in the same way. Their time can run ahead of the rows
 * that their results have to see: by marks, by the wall clock, or behind a {@link DelayedStream}. A
 * later record must not overtake them, so they stop waiting when that record is chosen.
 */
final class ExpiryLane extends Lane {
  private final TaskContext task;
  private final Stage stage;
  private final List<Lane> inputs;
  private final List<CallQueue> callsBefore;

  /** The table's time, and since when it has been reached. */
  private Place reached = new Place(Times.NONE, 0);

  ExpiryLane(TaskContext task, Stage stage, List<Lane> inputs, Map<Node, Stage> stages) {
    this.task = task;
    this.stage = stage;
    this.inputs = inputs;
    inputs.forEach(input -> input.timed.add(stage));
    inputs.forEach(input -> awaited.addAll(input.awaited));
    this.callsBefore =
        inputs.stream()
            .flatMap(input -> input.calls.stream())
            .map(before -> stages.get(before.node()).calls)
            .toList();
  }

  /**
   * Whether an entry that is due has to wait.
   *
   * @param lastMs the entry's last millisecond
   * @param timeMs the time of the stage's inputs
   */
  boolean mustKeep(long lastMs, long timeMs) {
    if (stage.node.expiresRows()) {
      return mayGetEarlierRecord(lastMs, timeMs);
    }
    // A late record can set a timer that time has passed already. The next record could move it.
    boolean isOverdue = lastMs < stage.timeMs();
    if (task.mayDefer
        && !isOverdue
        && inputs.stream().noneMatch(input -> input.releasedMs > lastMs)
        && mayGetEarlierRecord(lastMs, timeMs)) {
      return true;
    }
    // The entry's results must not overtake the earlier entries of the stages behind it.
    inputs.forEach(input -> input.releasedMs = Math.max(input.releasedMs, lastMs));
    return false;
  }

  private boolean mayGetEarlierRecord(long lastMs, long timeMs) {
    if (callsBefore.stream().anyMatch(queue -> !queue.isEmpty())) {
      return true;
    }
    if (inputs.stream().anyMatch(input -> input.reachedMs > lastMs)) {
      return false; // A later record of the table has waited for these lanes already.
    }
    if (lastMs >= reached.orderMs()) {
      reached = new Place(timeMs, task.now().nowMs());
    }
    next = new Place(lastMs + 1, reached.sinceMs());
    return awaited.stream()
        .anyMatch(
            lane ->
                (lane instanceof InputLane read && read.input.isAwaited())
                    || lane.look() != null
                    || lane.holdsBack(this));
  }

  /** The table's stage makes the steps. */
  @Override
  Step look() {
    return null;
  }

  @Override
  Step choose() {
    return null;
  }

  @Override
  Datum<?> key() {
    return null;
  }

  @Override
  boolean hasBacklog() {
    return false;
  }

  @Override
  boolean mayGetEarlier(Lane waiting) {
    return false;
  }
}
