package io.gofka.bench.mixed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A step of a run in which nodes restart in turn.
 *
 * <p>In the first third of the steps, all three nodes restart. After that, node 1 stays up, so a
 * leak shows in its trend. Nodes 2 and 3 go on restarting, each at the same age, so what the
 * cluster accumulates in its stored state shows in their samples.
 *
 * @param isKill by {@code kill -9}, and not by a clean stop; the two ways alternate for each node
 * @param staysDown long enough to fall behind; otherwise the node starts again at once
 * @param isSampled whether the step is after the first third
 */
public record Restart(int node, boolean isKill, boolean staysDown, boolean isSampled) {
  public static final int NODE_THAT_STAYS = 1;

  /** Three steps for three nodes, and three for each of two nodes. */
  private static final int MIN_STEPS = 9;

  private static final Duration TIME_FOR_MIN_STEPS = Duration.ofMinutes(15);

  /** A step takes 100 seconds or more, unless the run is shorter than 15 minutes. */
  public static List<Restart> plan(Duration run) {
    long steps = MIN_STEPS * Math.max(1, run.dividedBy(TIME_FOR_MIN_STEPS));
    int[] restarts = new int[FullDeployment.NODES + 1];
    var plan = new ArrayList<Restart>();
    for (int step = 0; step < steps; step++) {
      boolean isSampled = step >= steps / 3;
      int node = isSampled ? (int) (step - steps / 3) % 2 + 2 : step % FullDeployment.NODES + 1;
      int before = restarts[node]++;
      plan.add(new Restart(node, (before + node) % 2 == 0, (before + node) % 3 != 0, isSampled));
    }
    return plan;
  }
}
