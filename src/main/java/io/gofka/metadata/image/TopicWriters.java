package io.gofka.metadata.image;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIds;
import io.gofka.common.TopicIdPartition;
import io.gofka.protocol.record.RecordBatch;
import java.util.Optional;
import java.util.UUID;

/**
 * Who may append to a topic and delete its records; all others get POLICY_VIOLATION. Coordinators
 * count as clients.
 */
public enum TopicWriters {
  CLIENTS("not mirrored"),
  MIRROR("COPYING"),
  NOBODY("STOPPED"),
  PROMOTION("ENDING"),
  CLIENTS_AFTER_PROMOTION("PROMOTED");

  /** The topic's {@link MirroredTopicImage.State}, for messages. */
  private final String state;

  TopicWriters(String state) {
    this.state = state;
  }

  public static TopicWriters of(ClusterImage image, UUID topicId) {
    MirroredTopicImage mirrored = image.mirrors().topics().get(topicId);
    if (mirrored == null) {
      return CLIENTS;
    }
    return switch (mirrored.state()) {
      case COPYING -> MIRROR;
      case STOPPED -> NOBODY;
      case ENDING -> PROMOTION;
      case PROMOTED -> CLIENTS_AFTER_PROMOTION;
    };
  }

  public static boolean areClientsInAllTopics(ClusterImage image) {
    return !image.mirrors().hasReadOnlyTopic();
  }

  public boolean areClients() {
    return this == CLIENTS || this == CLIENTS_AFTER_PROMOTION;
  }

  /** Whether a mirror has created the topic, so that it may have another cluster's producer ids. */
  public boolean beganWithMirror() {
    return this != CLIENTS;
  }

  /**
   * @throws ApiException POLICY_VIOLATION if the writer may not change the topic
   */
  public void check(TopicWriters writer, String topic) {
    if (writer.areClients() ? !areClients() : writer != this) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          writer.areClients() ? readOnly(topic) : topic + " is " + state + ", not " + writer.state);
    }
  }

  /**
   * Why a client's producer may not write to the partition; empty if it may. Promoted and restored
   * topics refuse the ids that their former cluster may have used ({@link ProducerIds}).
   *
   * @param producerId {@link RecordBatch#NO_PRODUCER_ID} for a producer without an id
   */
  public static Optional<String> refusalOf(
      ClusterImage image, TopicIdPartition partition, long producerId) {
    TopicWriters writers = of(image, partition.topicId());
    if (!writers.areClients()) {
      return Optional.of(readOnly(partition.topic()));
    }
    if (producerId == RecordBatch.NO_PRODUCER_ID) {
      return Optional.empty();
    }
    if (writers.beganWithMirror()
        && producerId < image.mirrors().topics().get(partition.topicId()).firstProducerId()) {
      return Optional.of(
          "topic %s was restored from a backup, and producer id %s is older than that;"
                  .formatted(partition.topic(), producerId)
              + " restart this producer, so that it gets a new id");
    }
    if (writers.beganWithMirror() && producerId < ProducerIds.FIRST_HIGH_ID) {
      return Optional.of(
          "topic %s was mirrored from another cluster, which may have used producer id %s too;"
                  .formatted(partition.topic(), producerId)
              + " restart this producer, so that it gets a new id");
    }
    if (image.tiers().restoredEnds().containsKey(partition.topicId())
        && !ProducerIds.isOwnHighId(producerId, image.nextProducerId())) {
      return Optional.of(
          "topic %s was restored from the bucket, and producer id %s is older than that;"
                  .formatted(partition.topic(), producerId)
              + " restart this producer, so that it gets a new id");
    }
    return Optional.empty();
  }

  private static String readOnly(String topic) {
    return "topic " + topic + " is mirrored from another cluster; promote it to write to it";
  }
}
