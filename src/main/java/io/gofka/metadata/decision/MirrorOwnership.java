package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.StoredMinIsr;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.MetadataRecord;
import java.util.List;
import java.util.Map;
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
          TopicConfigs.GOFKA_DURABILITY.name(),
          TopicConfigs.GOFKA_REMOTE_UPLOAD_MS.name());

  private MirrorOwnership() {}

  /** Whether a topic's setting is about this cluster's replicas, so that its value here stays. */
  public static boolean isLocal(String setting) {
    return LOCAL_SETTINGS.contains(setting);
  }

  /** Whether the topic has a value here that isn't just a default which a controller has stored. */
  public static boolean hasOwnValue(Map<String, String> overrides, String setting) {
    return overrides.containsKey(setting)
        && !StoredMinIsr.isDefault(setting, overrides.get(setting));
  }

  /** Whether a setting of a topic follows the source at present. */
  public static boolean isCopied(ClusterImage image, String topic, String setting) {
    return !isLocal(setting)
        && image.mirrored(topic).filter(it -> it.state() == State.COPYING).isPresent();
  }

  static void checkPartitions(ClusterImage image, String topic) {
    Optional<MirroredTopicImage> owned = image.mirrored(topic);
    if (owned.isPresent()) {
      throw refused(topic, owned.get(), "its partitions");
    }
  }

  static void checkSettings(
      ClusterImage image, ConfigResource resource, List<MetadataRecord> changes) {
    if (resource.type() != ConfigResource.Type.TOPIC) {
      return;
    }
    String topic = resource.name();
    List<String> copied =
        changes.stream()
            .filter(ConfigRecord.class::isInstance)
            .map(change -> ((ConfigRecord) change).key())
            .filter(key -> isCopied(image, topic, key))
            .toList();
    if (!copied.isEmpty()) {
      throw refused(topic, image.mirrored(topic).orElseThrow(), String.join(", ", copied));
    }
  }

  private static ApiException refused(String name, MirroredTopicImage topic, String what) {
    return new ApiException(
        ErrorCode.POLICY_VIOLATION,
        "topic '%s' gets %s from mirror '%s': make the change at the source, or promote the topic first"
            .formatted(name, what, topic.mirror()));
  }
}
