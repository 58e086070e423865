package io.gofka.chaos.area;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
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
    SeenFault.all(cluster).forEach((id, fault) -> faults.put(id, show(fault, nodes)));
    return new JsonObject().put("allowed", Abilities.anyAllowed(cluster)).put("faults", faults);
  }

  private JsonObject show(SeenFault fault, SortedMap<String, NodeState> nodes) {
    JsonObject shown =
        RecordJson.of(fault)
            .put("text", FaultWords.now(fault, nodes))
            .put("done", fault.kind().done());
    fault
        .until()
        .ifPresent(
            until ->
                shown.put(
                    "left", Math.max(0, Math.round((until - cluster.nowMs()) / 100.0)) / 10.0));
    return shown;
  }
}
