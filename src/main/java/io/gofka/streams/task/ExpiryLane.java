package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Node;
import java.util.List;
import java.util.Map;

/**
 * The due entries of a stage whose time can run ahead of the other side of a join. They wait for
 * the same lanes as the stage's records. No lane waits for the entries.
 */
abstract class ExpiryLane extends Lane {
  final TaskContext task;
  final List<Lane> inputs;
  private final List<CallQueue> callsBefore;

  /** The stage's time, and since when it has been reached. */
  private Place reached = new Place(Times.NONE, 0);

  ExpiryLane(TaskContext task, Stage stage, List<Lane> inputs, Map<Node, Stage> stages) {
    this.task = task;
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
  final boolean mustKeep(long lastMs, long timeMs) {
    if (mayWait(lastMs) && mayGetEarlierRecord(lastMs, timeMs)) {
      return true;
    }
    // The entry's results must not overtake the earlier entries of the stages behind it.
    inputs.forEach(input -> input.releasedMs = Math.max(input.releasedMs, lastMs));
    return false;
  }

  /** False for an entry that has to go now, whatever the awaited lanes have. */
  abstract boolean mayWait(long lastMs);

  /** Whether the entry at {@link #next} goes although the awaited lanes have earlier records. */
  abstract boolean overtakes();

  private boolean mayGetEarlierRecord(long lastMs, long timeMs) {
    if (callsBefore.stream().anyMatch(queue -> !queue.isEmpty())) {
      return true;
    }
    if (inputs.stream().anyMatch(input -> input.reachedMs > lastMs)) {
      return false; // A later record of the stage has waited for these lanes already.
    }
    if (lastMs >= reached.orderMs()) {
      reached = new Place(timeMs, task.now().nowMs());
    }
    next = new Place(lastMs + 1, reached.sinceMs());
    for (Lane lane : awaited) {
      if ((lane instanceof InputLane read && read.input.isAwaited()) || lane.look() != null) {
        return true;
      }
    }
    return awaited.stream().anyMatch(lane -> lane.holdsBack(this)) && !overtakes();
  }

  /** The stage makes the steps. */
  @Override
  final Step look() {
    return null;
  }

  @Override
  final Step choose() {
    return null;
  }

  @Override
  final Datum<?> key() {
    return null;
  }

  @Override
  final boolean hasBacklog() {
    return false;
  }

  @Override
  final boolean mayGetEarlier(Lane waiting) {
    return false;
  }
}
