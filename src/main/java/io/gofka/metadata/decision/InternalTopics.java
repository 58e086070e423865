package io.gofka.metadata.decision;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.DeadLetterKeys;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.Map;

/**
 * The properties of topics that are created automatically, from the settings of the broker that
 * needs them. The broker sends the request to the active controller ({@link
 * io.gofka.metadata.command.Commands#CREATE_TOPICS}). Where the broker doesn't set num.partitions
 * or default.replication.factor, the controller's value counts.
 *
 * <p>Kafka creates an internal topic only when there are as many brokers as its replication factor.
 * Here, it gets at most as many replicas as there are brokers, so that a single node works with
 * default settings.
 */
public final class InternalTopics {
  private static final short CONTROLLERS_DEFAULT = -1;

  private InternalTopics() {}

  /**
   * @param image for the number of brokers
   */
  public static CreatableTopic newTopic(String name, BrokerConfig config, ClusterImage image) {
    int brokers = Math.max(1, image.brokers().size());
    if (name.equals(TopicImage.CONSUMER_OFFSETS)) {
      return topic(
          name,
          config.offsetsTopicNumPartitions(),
          Math.min(brokers, config.offsetsTopicReplicationFactor()),
          Map.of(
              "cleanup.policy",
              "compact",
              "segment.bytes",
              segmentBytes(config.offsetsTopicSegmentBytes()),
              "compression.type",
              "producer"));
    }
    if (name.equals(TopicImage.TRANSACTION_STATE)) {
      return topic(
          name,
          config.transactionStateLogNumPartitions(),
          Math.min(brokers, config.transactionStateLogReplicationFactor()),
          Map.of(
              "cleanup.policy",
              "compact",
              "segment.bytes",
              segmentBytes(config.transactionStateLogSegmentBytes()),
              "compression.type",
              "uncompressed",
              "min.insync.replicas",
              Integer.toString(Math.min(brokers, config.transactionStateLogMinIsr())),
              "unclean.leader.election.enable",
              "false"));
    }
    if (name.equals(TopicImage.SHARE_GROUP_STATE)) {
      // Not compacted, because an update doesn't replace the earlier ones. The coordinator deletes.
      return topic(
          name,
          config.shareCoordinatorStateTopicNumPartitions(),
          Math.min(brokers, config.shareCoordinatorStateTopicReplicationFactor()),
          Map.of(
              "cleanup.policy",
              "delete",
              "retention.ms",
              "-1",
              "retention.bytes",
              "-1",
              "segment.bytes",
              segmentBytes(config.shareCoordinatorStateTopicSegmentBytes()),
              "compression.type",
              "producer",
              "min.insync.replicas",
              Integer.toString(Math.min(brokers, config.shareCoordinatorStateTopicMinIsr()))));
    }
    return topic(name, numPartitions(config), replicationFactor(config), Map.of());
  }

  /** A topic with the default size to which share groups may write dead letters. */
  public static CreatableTopic deadLetterTopic(String name, BrokerConfig config) {
    return topic(
        name,
        numPartitions(config),
        replicationFactor(config),
        Map.of(DeadLetterKeys.TOPIC_ENABLE, "true"));
  }

  private static int numPartitions(BrokerConfig config) {
    return config.isSet("num.partitions") ? config.numPartitions() : CONTROLLERS_DEFAULT;
  }

  /** What the broker asks for when it creates a topic that has no replication factor of its own. */
  public static short replicationFactor(BrokerConfig config) {
    return config.isSet("default.replication.factor")
        ? (short) Math.min(config.defaultReplicationFactor(), Short.MAX_VALUE)
        : CONTROLLERS_DEFAULT;
  }

  private static CreatableTopic topic(
      String name, int partitions, int replicationFactor, Map<String, String> configs) {
    CreatableTopic topic =
        new CreatableTopic()
            .name(name)
            .numPartitions(partitions)
            .replicationFactor((short) replicationFactor);
    configs.forEach(
        (key, value) -> topic.configs().add(new CreatableTopicConfig().name(key).value(value)));
    return topic;
  }

  /** The broker's settings allow less than a topic may have. */
  private static String segmentBytes(int wanted) {
    return Integer.toString(Math.max(wanted, TopicConfigs.MIN_SEGMENT_BYTES));
  }
}
