package io.gofka.dashboard.area.event;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalLong;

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
  static JsonObject of(JsonObject now, OptionalLong records, JsonObject flow) {
    JsonObject picture =
        part(now, KEPT)
            .put("brokers", parts(now.getJsonObject("brokers"), OF_BROKERS))
            .put("controllers", parts(now.getJsonObject("controllers"), OF_CONTROLLERS))
            .put("flow", flow)
            .put("seen", true);
    records.ifPresent(known -> picture.put("records", known));
    return picture;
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

  /** Records that all brokers get from producers each second. Empty while that is unknown. */
  static OptionalLong records(Cluster cluster) {
    if (cluster
        .gap(Gap.Part.RATES)
        .or(() -> cluster.gap(Gap.Part.OFFSETS))
        .or(() -> cluster.gap(Gap.Part.METADATA))
        .isPresent()) {
      return OptionalLong.empty();
    }
    boolean hasTraffic = cluster.gap(Gap.Part.INTERNALS).isEmpty();
    double records = 0;
    for (NodeState node : cluster.nodes().values()) {
      if (node.lost().isEmpty()) {
        records +=
            hasTraffic
                ? node.section(ReportedTraffic.SECTION).recordsIn().orElse(0.0)
                : appended(node);
      }
    }
    return OptionalLong.of(Math.round(records));
  }

  private static double appended(NodeState node) {
    return node.section(ReportedPartition.SECTION).entrySet().stream()
        .filter(topic -> !TopicImage.isInternal(topic.getKey()))
        .flatMap(topic -> topic.getValue().values().stream())
        .mapToDouble(ReportedPartition::recordsPerSecond)
        .sum();
  }
}
