package io.gofka.dashboard.area.move;

import io.gofka.tools.removal.Refusal;
import io.gofka.tools.removal.RemovalPlan;
import java.util.List;

/**
 * The plan for a node's removal as the page shows it.
 *
 * @param partitions number of all moves; {@code moves} has only the first ones
 */
record RemovalPreview(
    int node,
    boolean running,
    List<String> steps,
    int partitions,
    long bytesToCopy,
    List<Preview.Broker> brokers,
    List<Preview.Move> moves,
    List<Refusal> refusals,
    List<String> warnings) {
  static RemovalPreview of(RemovalPlan plan) {
    Preview drain = Preview.of("", "", plan.drain());
    return new RemovalPreview(
        plan.nodeId(),
        plan.running(),
        plan.steps().stream().map(plan::text).toList(),
        drain.partitions(),
        drain.bytesToCopy(),
        drain.brokers(),
        drain.moves(),
        plan.refusals(),
        plan.warnings());
  }
}
