package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedBucket;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.tools.tiered.ReportedTier;
import io.gofka.tools.tiered.TieredTopic;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes a {@link TieredTopic} from the nodes' reports, and shows it on the page. */
public final class TieredTopics {
  private TieredTopics() {}

  /** From the nodes' reports; empty if the topic is not tiered. */
  public static Optional<TieredTopic> of(Cluster cluster, TopicImage topic) {
    if (cluster.image().tiers().topic(topic.id()).isEmpty()) {
      return Optional.empty();
    }
    Map<Integer, ReportedTier> led = new HashMap<>();
    Map<String, String> brokers = new LinkedHashMap<>();
    for (NodeState node : cluster.nodes().values()) {
      if (node.lost().isEmpty()) {
        node.find(ReportedBucket.SECTION).ifPresent(it -> brokers.put(node.nodeId(), it.problem()));
        led.putAll(ledBy(node, topic));
      }
    }
    return Optional.of(new TieredTopic(topic.name(), topic.partitions().size(), led, brokers));
  }

  private static Map<Integer, ReportedTier> ledBy(NodeState node, TopicImage topic) {
    var led =
        new HashMap<>(node.section(ReportedBucket.TIERS).getOrDefault(topic.name(), Map.of()));
    var all = topic.partitions();
    led.keySet().removeIf(index -> index >= all.size() || all.get(index).leader() != node.id());
    return led;
  }

  /** {@code {fails, bucketBytes, localBytes, waitingBytes, oldestWaitingMs}}, as far as known. */
  static JsonObject brief(TieredTopic topic) {
    JsonObject shown = new JsonObject().put("fails", topic.fails());
    return topic.led().isEmpty() ? shown : TieredTopic.withSizes(shown, topic.sum());
  }

  /** Also {@code notes}, which name the bucket, for users who may run {@code gofka tiered}. */
  static JsonObject shown(TieredTopic topic, Caller caller) {
    List<String> notes = new ArrayList<>(TieredTopic.brokerNotes(topic.brokers()));
    notes.addAll(TieredTopic.partitionNotes(List.of(topic)));
    return caller.mayOnCluster(Operation.DESCRIBE)
        ? brief(topic).put("notes", notes)
        : brief(topic);
  }
}
