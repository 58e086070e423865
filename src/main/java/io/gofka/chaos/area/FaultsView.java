package io.gofka.chaos.area;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.feed.View;
import io.vertx.core.json.JsonObject;
import java.util.SortedMap;

/** What is broken on purpose at the moment, in words; every page shows it. */
final class FaultsView implements View {
  private final Cluster cluster;

  FaultsView(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public JsonObject show() {
    SortedMap<String, NodeState> nodes = cluster.nodes();
    JsonObject faults = new JsonObject();
    SeenFault.all(nodes.values(), cluster.nowMs())
        .forEach((id, fault) -> faults.put(id, show(fault, nodes)));
    return new JsonObject()
        .put("allowed", nodes.values().stream().anyMatch(ChaosSource::isAllowed))
        .put("faults", faults);
  }

  private JsonObject show(SeenFault fault, SortedMap<String, NodeState> nodes) {
    JsonObject shown =
        fault.asJson().put("text", FaultWords.now(fault, nodes)).put("done", fault.kind().done());
    fault
        .untilMs()
        .ifPresent(
            until ->
                shown.put(
                    "left", Math.max(0, Math.round((until - cluster.nowMs()) / 100.0)) / 10.0));
    return shown;
  }
}
