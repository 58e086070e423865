package io.gofka.coordinator.share.deadletter;

import io.gofka.common.TopicIdPartition;
import java.util.List;
import java.util.Optional;

/**
 * Writes dead letters for offsets of one share partition, from the first one on and as many as fit
 * into one record batch. Answered with the offset below which all are committed in the topic.
 *
 * @param leaderEpoch in which this broker leads {@code source}
 * @param topic empty if the group names none, so that the broker chooses and creates it
 * @param copiesRecords whether the dead letters get the key, value and headers of their records
 * @param offsets ascending, and at least one
 */
public record WriteDeadLetters(
    String groupId,
    TopicIdPartition source,
    int leaderEpoch,
    Optional<String> topic,
    boolean copiesRecords,
    List<Offsets> offsets) {

  /**
   * Consecutive offsets that were given up for the same reason.
   *
   * @param endOffset the first offset after them
   * @param rejected false when they have reached the delivery limit
   */
  public record Offsets(long firstOffset, long endOffset, int deliveryCount, boolean rejected) {}

  public WriteDeadLetters {
    offsets = List.copyOf(offsets);
  }

  long firstOffset() {
    return offsets.get(0).firstOffset();
  }
}
