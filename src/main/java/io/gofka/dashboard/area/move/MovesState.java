package io.gofka.dashboard.area.move;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.config.BrokerClusterKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The moves of a cluster, whoever has started them.
 *
 * @param moving number of partitions that are being reassigned
 * @param throttled the first brokers and topics that have a throttle, such as "broker 2"
 * @param throttles number of all of them
 * @param run the last one that this node has started
 */
record MovesState(
    int moving, List<String> throttled, int throttles, Optional<RunShell.Progress> run) {
  private static final int MAX_NAMED = 6;

  static MovesState of(ClusterImage image, Optional<RunShell.Progress> run) {
    List<String> throttled = new ArrayList<>();
    for (int id : image.brokers().keySet()) {
      if (hasThrottle(image.overrides(ConfigResource.broker(id)))) {
        throttled.add("broker " + id);
      }
    }
    image
        .configs()
        .forEach(
            (resource, settings) -> {
              if (resource.type() == ConfigResource.Type.TOPIC && hasThrottle(settings)) {
                throttled.add("topic " + resource.name());
              }
            });
    return new MovesState(
        moving(image), throttled.stream().limit(MAX_NAMED).toList(), throttled.size(), run);
  }

  static int moving(ClusterImage image) {
    return (int)
        image.topicsByName().values().stream()
            .flatMap(topic -> topic.partitions().stream())
            .filter(PartitionImage::isReassigning)
            .count();
  }

  private static boolean hasThrottle(Map<String, String> settings) {
    return Stream.of(
            BrokerClusterKeys.LEADER_REPLICATION_THROTTLED_RATE,
            BrokerClusterKeys.FOLLOWER_REPLICATION_THROTTLED_RATE,
            TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS,
            TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS)
        .anyMatch(key -> !settings.getOrDefault(key.name(), "").isEmpty());
  }
}
