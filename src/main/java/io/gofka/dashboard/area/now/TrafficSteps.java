package io.gofka.dashboard.area.now;

import static io.gofka.dashboard.report.TrafficStep.STEPS;
import static io.gofka.dashboard.report.TrafficStep.STEP_MS;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.dashboard.report.TrafficStep;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Bytes in and out of the cluster in the last 15 minutes. Each broker reports its own; they are
 * kept here, because a broker forgets them when it restarts. A step that a broker hasn't reported,
 * such as the current one, has the last rates that were seen during it.
 */
final class TrafficSteps {
  private final TreeMap<Long, Map<String, TrafficStep>> byStepAndNode = new TreeMap<>();

  /** Returns {@code {step: [in, out]}}. */
  JsonObject add(Collection<NodeState> nodes, long nowMs) {
    long current = nowMs / STEP_MS;
    for (NodeState node : nodes) {
      ReportedTraffic now = node.section(ReportedTraffic.SECTION);
      if (node.lost().isEmpty() && now.in().isPresent()) {
        long out = Math.round(now.out().orElse(0.0));
        put(current, node, new TrafficStep(Math.round(now.in().get()), out));
      }
      node.section(ReportedTraffic.HISTORY).forEach((step, rates) -> put(step, node, rates));
    }
    byStepAndNode.keySet().removeIf(step -> step <= current - STEPS || step > current);
    JsonObject sums = new JsonObject();
    byStepAndNode.forEach(
        (step, byNode) -> {
          TrafficStep sum = byNode.values().stream().reduce(TrafficStep::plus).orElseThrow();
          sums.put(step.toString(), new JsonArray().add(sum.in()).add(sum.out()));
        });
    return sums;
  }

  private void put(long step, NodeState node, TrafficStep rates) {
    byStepAndNode.computeIfAbsent(step, first -> new HashMap<>()).put(node.nodeId(), rates);
  }
}
