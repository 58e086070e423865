package io.gofka.metadata.image;

import io.gofka.common.ProducerIds;
import io.gofka.common.TopicIdPartition;
import io.gofka.protocol.record.RecordBatch;
import java.util.Optional;

/**
 * Which producers may write to a topic that a mirror has created: none until it is promoted, and
 * then none whose id the source may have used ({@link ProducerIds}). The latter also holds for a
 * topic that was restored from the bucket. The others get POLICY_VIOLATION.
 */
public final class MirroredWrites {
  private MirroredWrites() {}

  /**
   * Why the producer may not write to the partition; empty if it may.
   *
   * @param producerId {@link RecordBatch#NO_PRODUCER_ID} for a producer without one
   */
  public static Optional<String> refusalOf(
      ClusterImage image, TopicIdPartition partition, long producerId) {
    if (image.mirrors().isReadOnly(partition.topicId())) {
      return Optional.of(readOnly(partition.topic()));
    }
    if (image.mirrors().hasForeignProducers(partition.topicId())
        && producerId != RecordBatch.NO_PRODUCER_ID
        && producerId < ProducerIds.FIRST_HIGH_ID) {
      return Optional.of(
          "topic %s was mirrored from another cluster, which may have used producer id %s too;"
                  .formatted(partition.topic(), producerId)
              + " restart this producer, so that it gets a new id");
    }
    if (image.tiers().restored().contains(partition.topicId())
        && producerId != RecordBatch.NO_PRODUCER_ID
        && !ProducerIds.isOwnHighId(producerId, image.nextProducerId())) {
      return Optional.of(
          "topic %s was restored from the bucket, and producer id %s is older than that;"
                  .formatted(partition.topic(), producerId)
              + " restart this producer, so that it gets a new id");
    }
    return Optional.empty();
  }

  /** The reason for a refusal by a topic that is not promoted. */
  public static String readOnly(String topic) {
    return "topic " + topic + " is mirrored from another cluster; promote it to write to it";
  }
}
