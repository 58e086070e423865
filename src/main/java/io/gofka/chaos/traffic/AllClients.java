package io.gofka.chaos.traffic;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** The clients that all nodes run, as one report; each has its {@code node}. */
final class AllClients {
  private static final String CHECKER = "checker";

  private AllClients() {}

  /**
   * @param own what this node runs now; its last report may be older
   */
  static JsonObject of(Cluster cluster, JsonObject own) {
    JsonObject all =
        new JsonObject()
            .put("producers", new JsonObject())
            .put("groups", new JsonObject())
            .put(CHECKER, new JsonObject());
    add(all, cluster.selfNodeId(), own);
    for (NodeState node : cluster.nodes().values()) {
      if (!node.nodeId().equals(cluster.selfNodeId())) {
        add(all, node.nodeId(), node.section(TrafficArea.SECTION));
      }
    }
    return all;
  }

  private static void add(JsonObject all, String node, JsonObject report) {
    for (String kind : List.of("producers", "groups")) {
      for (Map.Entry<String, Object> client : report.getJsonObject(kind, new JsonObject())) {
        all.getJsonObject(kind)
            .put(client.getKey(), ((JsonObject) client.getValue()).copy().put("node", node));
      }
    }
    JsonObject sums = all.getJsonObject(CHECKER);
    for (Map.Entry<String, Object> count : report.getJsonObject(CHECKER, new JsonObject())) {
      sums.put(
          count.getKey(),
          sums.getLong(count.getKey(), 0L) + ((Number) count.getValue()).longValue());
    }
  }
}
