package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerClusterKeys.NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerGroupKeys.OFFSETS_TOPIC_SEGMENT_BYTES;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_MIN_ISR;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_NUM_PARTITIONS;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_STATE_LOG_SEGMENT_BYTES;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES;
import static io.gofka.platform.config.TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;

import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.Map;
import java.util.TreeMap;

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

  private static final Map<String, String> SCHEMAS_SETTINGS =
      Map.of(
          "cleanup.policy",
          "compact",
          "compression.type",
          "producer",
          "unclean.leader.election.enable",
          "false");

  private InternalTopics() {}

  /**
   * @param image for the number of brokers
   */
  public static CreatableTopic newTopic(String name, BrokerConfig config, ClusterImage image) {
    int open = Math.max(1, BrokerDirectories.openBrokers(image).size());
    if (name.equals(TopicImage.CONSUMER_OFFSETS)) {
      return topic(
          name,
          config.get(OFFSETS_TOPIC_NUM_PARTITIONS),
          Math.min(open, config.get(OFFSETS_TOPIC_REPLICATION_FACTOR)),
          Map.of(
              "cleanup.policy",
              "compact",
              "segment.bytes",
              segmentBytes(config.get(OFFSETS_TOPIC_SEGMENT_BYTES)),
              "compression.type",
              "producer"));
    }
    if (name.equals(TopicImage.TRANSACTION_STATE)) {
      CreatableTopic topic =
          topic(
              name,
              config.get(TRANSACTION_STATE_LOG_NUM_PARTITIONS),
              Math.min(open, config.get(TRANSACTION_STATE_LOG_REPLICATION_FACTOR)),
              Map.of(
                  "cleanup.policy",
                  "compact",
                  "segment.bytes",
                  segmentBytes(config.get(TRANSACTION_STATE_LOG_SEGMENT_BYTES)),
                  "compression.type",
                  "uncompressed",
                  "unclean.leader.election.enable",
                  "false"));
      return withMinIsr(topic, config, TRANSACTION_STATE_LOG_MIN_ISR, image.brokers().size());
    }
    if (name.equals(TopicImage.SHARE_GROUP_STATE)) {
      // Not compacted, because an update doesn't replace the earlier ones. The coordinator deletes.
      CreatableTopic topic =
          topic(
              name,
              config.get(SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS),
              Math.min(open, config.get(SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR)),
              Map.of(
                  "cleanup.policy",
                  "delete",
                  "retention.ms",
                  "-1",
                  "retention.bytes",
                  "-1",
                  "segment.bytes",
                  segmentBytes(config.get(SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES)),
                  "compression.type",
                  "producer"));
      return withMinIsr(
          topic, config, SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR, image.brokers().size());
    }
    return topic(name, numPartitions(config), replicationFactor(config), Map.of());
  }

  /** The topic of the schema registry, with the replicas of the transactions' topic. */
  public static CreatableTopic schemasTopic(BrokerConfig config, ClusterImage image) {
    int replicas =
        Math.min(
            Math.max(1, image.brokers().size()),
            config.get(TRANSACTION_STATE_LOG_REPLICATION_FACTOR));
    int open = Math.max(1, BrokerDirectories.openBrokers(image).size());
    CreatableTopic topic = topic(TopicImage.SCHEMAS, 1, Math.min(open, replicas), SCHEMAS_SETTINGS);
    return withMinIsr(topic, config, TRANSACTION_STATE_LOG_MIN_ISR, replicas);
  }

  /**
   * Unless the key is set, a topic with fewer than three replicas gets no value of its own, so that
   * {@link DefaultMinIsr} raises its minimum when it has grown.
   */
  private static CreatableTopic withMinIsr(
      CreatableTopic topic, BrokerConfig config, ConfigKey<? extends Number> key, int most) {
    if (config.isSet(key) || topic.replicationFactor() >= DefaultReplicas.FULL) {
      int minIsr = Math.clamp(most, 1, config.get(key).intValue());
      topic
          .configs()
          .add(
              new CreatableTopicConfig()
                  .name("min.insync.replicas")
                  .value(Integer.toString(minIsr)));
    }
    return topic;
  }

  /**
   * Whether {@code _schemas} has the settings of {@link #schemasTopic}; other registries set fewer.
   */
  public static boolean hasOwnSchemasTopic(ClusterImage image) {
    return image
        .overrides(ConfigResource.topic(TopicImage.SCHEMAS))
        .entrySet()
        .containsAll(SCHEMAS_SETTINGS.entrySet());
  }

  /** A topic with the default size to which share groups may write dead letters. */
  public static CreatableTopic deadLetterTopic(String name, BrokerConfig config) {
    return topic(
        name,
        numPartitions(config),
        replicationFactor(config),
        Map.of(ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name(), "true"));
  }

  /**
   * The topic for a share group that names none. Its letters may only point to their records, so
   * they have no key, and must last as long as these.
   *
   * @param jobs the settings of the topic whose record is the first to be given up
   */
  public static CreatableTopic automaticDeadLetterTopic(
      String name, TopicConfig jobs, BrokerConfig config, ClusterImage image) {
    Map<String, String> settings = new TreeMap<>();
    settings.put(ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name(), "true");
    TopicConfig usual = TopicConfig.of(config, Map.of());
    if (usual.compacts()) {
      settings.put("cleanup.policy", "delete");
    }
    long usualMs = usual.get(TopicConfigs.RETENTION_MS);
    long jobsMs = jobs.get(TopicConfigs.RETENTION_MS);
    if (usualMs >= 0 && (jobsMs < 0 || jobsMs > usualMs)) {
      settings.put(TopicConfigs.RETENTION_MS.name(), Long.toString(jobsMs));
    }
    int open = Math.max(1, BrokerDirectories.openBrokers(image).size());
    return topic(name, 1, Math.min(open, replicationFactor(config)), settings);
  }

  private static int numPartitions(BrokerConfig config) {
    return config.isSet(NUM_PARTITIONS) ? config.get(NUM_PARTITIONS) : CONTROLLERS_DEFAULT;
  }

  /** What the broker asks for when it creates a topic that has no replication factor of its own. */
  public static short replicationFactor(BrokerConfig config) {
    return config.isSet(DEFAULT_REPLICATION_FACTOR)
        ? (short) Math.min(config.get(DEFAULT_REPLICATION_FACTOR), Short.MAX_VALUE)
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
    return Integer.toString(Math.max(wanted, BrokerLogKeys.MIN_SEGMENT_BYTES));
  }
}
