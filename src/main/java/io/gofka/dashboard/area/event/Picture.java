package io.gofka.dashboard.area.event;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedTraffic;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;

/** What is kept of a moment. */
final class Picture {
  private static final List<String> KEPT = List.of("health", "detail");
  private static final List<String> OF_BROKERS = List.of("level", "word", "leads", "topics");
  private static final List<String> OF_CONTROLLERS = List.of("level", "word", "leads");

  private Picture() {}

  /**
   * @param now as the first page shows it
   * @param records that producers send each second
   * @param flow see {@link BusiestTopic}
   */
  static JsonObject of(JsonObject now, long records, JsonObject flow) {
    return part(now, KEPT)
        .put("brokers", parts(now.getJsonObject("brokers"), OF_BROKERS))
        .put("controllers", parts(now.getJsonObject("controllers"), OF_CONTROLLERS))
        .put("records", records)
        .put("flow", flow)
        .put("seen", true);
  }

  private static JsonObject parts(JsonObject all, List<String> names) {
    JsonObject parts = new JsonObject();
    all.forEach(entry -> parts.put(entry.getKey(), part((JsonObject) entry.getValue(), names)));
    return parts;
  }

  private static JsonObject part(JsonObject whole, List<String> names) {
    JsonObject part = new JsonObject();
    for (String name : names) {
      if (whole.containsKey(name)) {
        part.put(name, whole.getValue(name));
      }
    }
    return part;
  }

  /** Records that all brokers get from producers each second. */
  static long records(Collection<NodeState> nodes) {
    double records = 0;
    for (NodeState node : nodes) {
      if (node.lost().isEmpty()) {
        records += node.section(ReportedTraffic.SECTION).recordsIn().orElse(0.0);
      }
    }
    return Math.round(records);
  }
}
