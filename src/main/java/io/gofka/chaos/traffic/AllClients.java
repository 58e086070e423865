package io.gofka.chaos.traffic;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.dashboard.report.DemoClients.Check;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The clients that all nodes run, as one report; each has its {@code node}. */
final class AllClients {
  private AllClients() {}

  /**
   * @param own what this node runs now; its last report may be older
   */
  static JsonObject of(Cluster cluster, DemoClients own) {
    Map<String, DemoClients> byNode = new LinkedHashMap<>(Map.of(cluster.selfNodeId(), own));
    cluster
        .nodes()
        .forEach((name, node) -> byNode.putIfAbsent(name, node.section(DemoClients.SECTION)));
    Optional<Check> sums =
        byNode.values().stream().flatMap(clients -> clients.checker().stream()).reduce(Check::plus);
    return new JsonObject()
        .put("producers", withNodes(byNode, DemoClients::producersById))
        .put("groups", withNodes(byNode, DemoClients::groupsById))
        .put("checker", sums.map(RecordJson::of).orElseGet(JsonObject::new));
  }

  private static JsonObject withNodes(
      Map<String, DemoClients> byNode, Function<DemoClients, Map<String, ?>> kind) {
    JsonObject all = new JsonObject();
    byNode.forEach(
        (node, clients) ->
            kind.apply(clients)
                .forEach((id, client) -> all.put(id, RecordJson.of(client).put("node", node))));
    return all;
  }
}
