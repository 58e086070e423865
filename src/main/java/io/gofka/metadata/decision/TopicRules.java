package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerClusterKeys.MIN_INSYNC_REPLICAS;
import static io.gofka.platform.config.BrokerClusterKeys.UNCLEAN_LEADER_ELECTION_ENABLE;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;

/** Creates the {@link ElectionRules} of a topic from its settings and the states of the brokers. */
public final class TopicRules {
  private final ClusterConfig config;
  private ClusterImage lastImage = ClusterImage.EMPTY;
  private boolean byLogs;

  public TopicRules(ClusterConfig config) {
    this.config = config;
  }

  TopicPolicy policy(ClusterImage image, String topic) {
    return TopicPolicy.of(config.under(image), topic);
  }

  ElectionRules of(ClusterImage image, String topic) {
    var overrides = image.overrides(ConfigResource.topic(topic));
    String minIsr = overrides.get(TopicConfigs.MIN_INSYNC_REPLICAS.name());
    String unclean = overrides.get(TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE.name());
    return new ElectionRules(
        image::isActive,
        id -> image.brokers().containsKey(id),
        isElrEnabled(image),
        minIsr == null ? config.under(image).get(MIN_INSYNC_REPLICAS) : Integer.parseInt(minIsr),
        !config.under(image).get(BrokerLogKeys.GOFKA_RECOVERY_HOLD)
            && (unclean == null
                ? config.under(image).get(UNCLEAN_LEADER_ELECTION_ENABLE)
                : Boolean.parseBoolean(unclean)),
        electsByLogs(image));
  }

  @SuppressWarnings("ReferenceEquality") // A sweep asks for each topic, with the same image.
  private boolean electsByLogs(ClusterImage image) {
    if (image != lastImage) {
      lastImage = image;
      // A broker that is too old doesn't run, and reports its logs when it returns.
      byLogs =
          image.brokers().values().stream()
              .allMatch(broker -> broker.reportsLogs() || Features.isTooOld(broker.features()));
    }
    return byLogs;
  }

  /**
   * The topic of an existing partition.
   *
   * @throws ApiException UNKNOWN_TOPIC_OR_PARTITION
   */
  static TopicImage topicOf(ClusterImage image, TopicPartition partition) {
    return image
        .topic(partition.topic())
        .filter(found -> partition.partition() >= 0)
        .filter(found -> partition.partition() < found.partitions().size())
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Unable to find partition " + partition));
  }

  /**
   * @throws ApiException UNKNOWN_TOPIC_OR_PARTITION, FENCED_LEADER_EPOCH
   */
  static void requireLeaderEpoch(TopicImage topic, int partition, int leaderEpoch) {
    if (partition < 0 || partition >= topic.partitions().size()) {
      throw new ApiException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          "topic '" + topic.name() + "' has no partition " + partition);
    }
    int current = topic.partitions().get(partition).leaderEpoch();
    if (leaderEpoch != current) {
      throw new ApiException(
          ErrorCode.FENCED_LEADER_EPOCH,
          "%s has leader epoch %s, not %s"
              .formatted(topic.partition(partition), current, leaderEpoch));
    }
  }

  static boolean isElrEnabled(ClusterImage image) {
    return image.featureLevels().getOrDefault(Features.ELIGIBLE_LEADER_REPLICAS, (short) 0) > 0;
  }
}
