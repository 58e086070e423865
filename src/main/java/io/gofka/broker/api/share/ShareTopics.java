package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** Finds the partitions of one request, and asks once for each topic whether it may be read. */
final class ShareTopics {
  private final BrokerContext broker;
  private final RequestContext client;
  private final ClusterImage image;
  private final Map<UUID, Boolean> mayRead = new HashMap<>();

  ShareTopics(BrokerContext broker, RequestContext client) {
    this.broker = broker;
    this.client = client;
    this.image = broker.image().get();
  }

  /**
   * @throws ApiException UNKNOWN_TOPIC_ID, TOPIC_AUTHORIZATION_FAILED, UNKNOWN_TOPIC_OR_PARTITION
   */
  TopicIdPartition find(PartitionId id) {
    TopicImage topic = topic(id.topicId());
    if (!mayRead.computeIfAbsent(
        id.topicId(),
        first -> broker.may(client, Operation.READ, ResourceType.TOPIC, topic.name()))) {
      // Without the topic's name: the client may not be allowed to know it.
      throw new ApiException(
          ErrorCode.TOPIC_AUTHORIZATION_FAILED, client.principal() + " may not read this topic");
    }
    return PartitionLookup.partition(topic, id.partition())
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    topic.name() + " has no partition " + id.partition()));
  }

  /**
   * @throws ApiException UNKNOWN_TOPIC_ID
   */
  TopicImage topic(UUID topicId) {
    return image
        .topic(topicId)
        .orElseThrow(() -> new ApiException(ErrorCode.UNKNOWN_TOPIC_ID, "no topic has this id"));
  }

  /** Tells which partitions exist now; for any thread. */
  static Predicate<PartitionId> existing(BrokerContext broker) {
    ClusterImage image = broker.image().get();
    return id ->
        image
            .topic(id.topicId())
            .flatMap(topic -> PartitionLookup.partition(topic, id.partition()))
            .isPresent();
  }

  static PartitionId idOf(TopicIdPartition partition) {
    return new PartitionId(partition.topicId(), partition.partition());
  }
}
