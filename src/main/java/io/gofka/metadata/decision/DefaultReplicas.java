package io.gofka.metadata.decision;

import static io.gofka.platform.config.BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR;

import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.CreateTopicsRequest;

/** The replication factor of a topic that is created without one. */
public final class DefaultReplicas {
  /** With so many replicas, one can be down while each record is still written to two. */
  public static final int FULL = 3;

  private DefaultReplicas() {}

  /**
   * The configured factor, or else one replica for each broker up to {@link #FULL}. Fenced brokers
   * count, so that a topic doesn't keep fewer replicas because it was created during a restart.
   * Cordoned brokers don't, because they take no replicas.
   */
  public static int of(ClusterImage image, BrokerConfig config) {
    return config.isSet(DEFAULT_REPLICATION_FACTOR)
        ? config.get(DEFAULT_REPLICATION_FACTOR)
        : Math.clamp(BrokerDirectories.openBrokers(image).size(), 1, FULL);
  }

  /** Whether the number of brokers decides how many replicas a new topic of the request gets. */
  public static boolean dependOnBrokers(
      ClusterImage image, BrokerConfig config, CreateTopicsRequest request) {
    return !config.isSet(DEFAULT_REPLICATION_FACTOR)
        && request.topics().stream()
            .anyMatch(
                topic ->
                    topic.replicationFactor() == TopicDecisions.DEFAULT
                        && topic.assignments().isEmpty()
                        && image.topic(topic.name()).isEmpty());
  }
}
