package io.gofka.streams.topology;

import io.gofka.streams.operator.Times;
import io.gofka.streams.operator.WindowShape;
import java.util.HashSet;
import java.util.Set;

/**
 * At which times an operator, or several operators in a row, can have results that are due.
 *
 * @param stepMs only at its multiples; 0 for never
 * @param reachMs at most so long after the last record
 * @param hasTimers also at any later time
 */
public record Deadlines(long stepMs, long reachMs, boolean hasTimers) {
  static final Deadlines NONE = new Deadlines(0, 0, false);

  /** Timers within ten minutes of the last record are as prompt as windows. */
  static final Deadlines TIMERS = new Deadlines(1, 600_000, true);

  /** Days begin at a quarter of an hour in all time zones. */
  private static final long ZONE_STEP_MS = 900_000;

  static Deadlines within(long reachMs) {
    return new Deadlines(1, reachMs, false);
  }

  static Deadlines of(WindowShape shape) {
    return switch (shape.type()) {
      case HOPPING ->
          new Deadlines(commonStep(shape.sizeMs(), shape.everyMs()), shape.sizeMs(), false);
      case DAILY -> new Deadlines(ZONE_STEP_MS, shape.sizeMs(), false);
      case SLIDING, SESSION -> within(shape.sizeMs());
    };
  }

  /**
   * Behind the writer of a repartition topic. Operators before the writer extend the reach, too.
   */
  public static Deadlines behind(Node writer, Topology topology) {
    Set<Node> behind = new HashSet<>(Set.of(writer));
    long stepMs = 0;
    long reachMs = 0;
    boolean hasTimers = false;
    for (Node node : topology.nodes()) {
      Deadlines own = node.isTimed && node.deadlines.equals(NONE) ? TIMERS : node.deadlines;
      reachMs = Math.min(reachMs + own.reachMs, Times.FOREVER_MS);
      hasTimers |= own.hasTimers;
      if (behind.contains(node)
          || node.inputs().stream().anyMatch(input -> behind.contains(input.node()))) {
        behind.add(node);
        topology.repartitionReader(node).ifPresent(behind::add);
        stepMs = commonStep(stepMs, own.stepMs);
      }
    }
    return new Deadlines(stepMs, reachMs, hasTimers);
  }

  private static long commonStep(long oneMs, long otherMs) {
    return otherMs == 0 ? oneMs : commonStep(otherMs, oneMs % otherMs);
  }
}
