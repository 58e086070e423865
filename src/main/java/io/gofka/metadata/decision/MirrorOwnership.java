package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.ConfigRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What clients can't change on a mirrored topic, because it follows the source: the number of
 * partitions until the promotion, and most settings while it is copied. The settings of a stopped
 * topic are free, so that users can extend the retention of what may be the only copy.
 */
public final class MirrorOwnership {
  private static final Set<String> LOCAL_SETTINGS =
      Set.of(
          TopicConfigs.MIN_INSYNC_REPLICAS.name(),
          TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE.name(),
          TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
          TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name(),
          TopicConfigs.GOFKA_DURABILITY.name());

  private MirrorOwnership() {}

  /** Whether a topic's setting is about this cluster's replicas, and so is not copied. */
  public static boolean isLocal(String setting) {
    return LOCAL_SETTINGS.contains(setting);
  }

  static void checkPartitions(ClusterImage image, String topic) {
    Optional<MirroredTopicImage> owned =
        mirrored(image, topic).filter(MirroredTopicImage::isReadOnly);
    if (owned.isPresent()) {
      throw refused(topic, owned.get(), "its partitions");
    }
  }

  static void checkSettings(
      ClusterImage image, ConfigResource resource, List<ConfigRecord> changes) {
    if (resource.type() != ConfigResource.Type.TOPIC) {
      return;
    }
    Optional<MirroredTopicImage> owned =
        mirrored(image, resource.name()).filter(topic -> topic.state() == State.COPYING);
    List<String> copied =
        changes.stream().map(ConfigRecord::key).filter(key -> !isLocal(key)).toList();
    if (owned.isPresent() && !copied.isEmpty()) {
      throw refused(resource.name(), owned.get(), String.join(", ", copied));
    }
  }

  private static Optional<MirroredTopicImage> mirrored(ClusterImage image, String name) {
    return image.topic(name).flatMap(topic -> image.mirrors().topic(topic.id()));
  }

  private static ApiException refused(String name, MirroredTopicImage topic, String what) {
    return new ApiException(
        ErrorCode.POLICY_VIOLATION,
        "topic '%s' gets %s from mirror '%s': make the change at the source, or promote the topic first"
            .formatted(name, what, topic.mirror()));
  }
}
