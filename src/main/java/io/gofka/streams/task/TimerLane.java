package io.gofka.streams.task;

import io.gofka.streams.topology.Node;
import java.util.List;
import java.util.Map;

/**
 * The windows and timers of a stage before a join. Their time can run ahead of the rows that their
 * results have to see: by marks, by the wall clock, or behind a {@link DelayedStream}.
 *
 * <p>A later record must not overtake them, so they stop waiting when that record is chosen. Like a
 * record, they don't wait for input that is written much later.
 */
final class TimerLane extends ExpiryLane {
  private final Stage stage;

  TimerLane(TaskContext task, Stage stage, List<Lane> inputs, Map<Node, Stage> stages) {
    super(task, stage, inputs, stages);
    this.stage = stage;
  }

  @Override
  boolean mayWait(long lastMs) {
    // A late record can set a timer that time has passed already. The next record could move it.
    boolean isOverdue = lastMs < stage.timeMs();
    return !isOverdue && inputs.stream().noneMatch(input -> input.releasedMs > lastMs);
  }

  @Override
  boolean overtakes() {
    return lookForOvertaker(task.now().nowMs());
  }
}
