package io.gofka.streams.task;

import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Graces;
import io.gofka.streams.topology.Node;
import java.util.List;

/**
 * Finds the grace that would have been enough for the records that pass one operator.
 *
 * <p>Behind a repartition topic or a merge, time follows the slowest input, so the order of commits
 * and fetches decides whether a record is late, and by how much. A grace that was measured only
 * there could be too short in the next run. So each record is also measured before such a place,
 * against the time of its own input, which no later operator can pass.
 */
final class GraceWatch {
  private final Node node;
  private final TaskContext task;

  /** Found at the first record that is behind the time. */
  private List<Graces.Ahead> ahead;

  GraceWatch(Node node, TaskContext task) {
    this.node = node;
    this.task = task;
  }

  /**
   * @param timeMs of the input at that port
   * @param completeMs up to which the input was declared complete. No grace delays that time.
   */
  void onRecord(int port, long timestampMs, long timeMs, long completeMs) {
    if (timestampMs >= timeMs) {
      return;
    }
    Graces graces = task.layout().topology().graces();
    if (ahead == null) {
      ahead = graces.ahead(node);
    }
    for (Graces.Ahead next : ahead) {
      long onTimeUntilMs = next.operator().onTimeUntilMs(timestampMs);
      long behindMs = timeMs - onTimeUntilMs;
      if (behindMs > next.graceMs() && onTimeUntilMs >= completeMs) {
        long beforeMs = graces.upTo(node.inputs().get(port).node());
        task.drops.onGraceNeeded(next.operator(), Math.min(beforeMs + behindMs, Times.FOREVER_MS));
      }
    }
  }
}
