package io.gofka.dashboard.area.event;

import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The topic that gets the most records, in short, for the small picture of the flow. */
final class BusiestTopic {
  private static final int MOST_PARTITIONS = 6;
  private static final int MOST_GROUPS = 4;

  /** Topics that are looked at; with more, those that come first. */
  private static final int MOST_TOPICS = 1_000;

  private BusiestTopic() {}

  /**
   * @return {@code {topic, records, partitions: {index: has a leader}, more, groups: [[name,
   *     behindMs]]}}, with -1 for an unknown age; empty without topics
   */
  static JsonObject of(Cluster cluster, GroupLags lags) {
    Map<String, Double> rates = new HashMap<>();
    for (NodeState node : cluster.nodes().values()) {
      int looked = 0;
      for (var topic : node.section(ReportedPartition.SECTION).entrySet()) {
        if (++looked > MOST_TOPICS) {
          break;
        }
        if (!TopicImage.isInternal(topic.getKey())) {
          rates.merge(topic.getKey(), records(topic.getValue()), Double::sum);
        }
      }
    }
    return rates.entrySet().stream()
        .max(Map.Entry.<String, Double>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
        .flatMap(
            busiest ->
                cluster
                    .image()
                    .topic(busiest.getKey())
                    .map(topic -> show(topic, busiest.getValue(), lags)))
        .orElseGet(JsonObject::new);
  }

  private static double records(Map<Integer, ReportedPartition> partitions) {
    return partitions.values().stream().mapToDouble(ReportedPartition::recordsPerSecond).sum();
  }

  private static JsonObject show(TopicImage topic, double records, GroupLags lags) {
    JsonObject partitions = new JsonObject();
    List<PartitionImage> all = topic.partitions();
    for (int index = 0; index < Math.min(MOST_PARTITIONS, all.size()); index++) {
      partitions.put(Integer.toString(index), all.get(index).hasLeader());
    }
    JsonArray groups = new JsonArray();
    for (GroupLag group : lags.readersOf(topic.name()).stream().limit(MOST_GROUPS).toList()) {
      groups.add(new JsonArray().add(group.group()).add(group.knowsAge() ? group.behindMs() : -1));
    }
    return new JsonObject()
        .put("topic", topic.name())
        .put("records", Math.round(records))
        .put("partitions", partitions)
        .put("more", Math.max(0, all.size() - MOST_PARTITIONS))
        .put("groups", groups);
  }
}
