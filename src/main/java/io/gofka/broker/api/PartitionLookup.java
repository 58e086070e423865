package io.gofka.broker.api;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds the topics and partitions that requests name, by name in older versions and by id in newer
 * ones.
 */
public final class PartitionLookup {
  private PartitionLookup() {}

  /** The topic with this id or, where the version has no ids, with this name. */
  public static Optional<TopicImage> topic(ClusterImage image, String name, UUID id) {
    return id.equals(Uuids.ZERO) ? image.topic(name) : image.topic(id);
  }

  /** The error for a topic that {@link #topic} has not found. */
  public static ErrorCode unknown(boolean byId) {
    return byId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  }

  /**
   * Whether a client may do this with the topic that it names. An id that leads to no topic can't
   * be refused: it is answered with the error for unknown ids.
   *
   * @param topic what {@link #topic} has found
   * @param byId whether the request's version names topics by id, even if this id is zero
   */
  public static boolean may(
      BrokerContext broker,
      RequestContext client,
      Operation operation,
      Optional<TopicImage> topic,
      String name,
      boolean byId) {
    if (!byId) {
      return broker.may(client, operation, ResourceType.TOPIC, name);
    }
    return topic.isEmpty() || broker.may(client, operation, ResourceType.TOPIC, topic.get().name());
  }

  /** The partition, unless the topic has no such index. */
  public static Optional<TopicIdPartition> partition(TopicImage topic, int index) {
    return index >= 0 && index < topic.partitions().size()
        ? Optional.of(topic.partition(index))
        : Optional.empty();
  }

  /** The partition by the topic's name. */
  public static Optional<TopicIdPartition> partition(ClusterImage image, String name, int index) {
    return image.topic(name).flatMap(topic -> partition(topic, index));
  }
}
