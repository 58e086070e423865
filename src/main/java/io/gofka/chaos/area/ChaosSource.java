package io.gofka.chaos.area;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The section {@code chaos} of this node's report: what may be broken from here. */
final class ChaosSource implements ReportSource<JsonObject> {
  private static final Section<JsonObject> SECTION = new Section<>("chaos") {};

  private final JsonObject content;

  ChaosSource(FaultsShell faults) {
    this.content =
        new JsonObject()
            .put("allowed", faults.isAllowed())
            .put("processes", new JsonArray(faults.processNames()));
  }

  @Override
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    return Future.succeededFuture(content);
  }

  /** Whether a node accepts faults. */
  static boolean isAllowed(NodeState node) {
    return node.section(SECTION).getBoolean("allowed", false);
  }

  /** Whether one node can kill and pause another. */
  static boolean owns(NodeState owner, String node) {
    return processes(owner).contains(node);
  }

  /** The nodes whose processes a node can kill and pause. */
  static List<String> processes(NodeState owner) {
    return owner.section(SECTION).getJsonArray("processes", new JsonArray()).stream()
        .map(String::valueOf)
        .toList();
  }
}
