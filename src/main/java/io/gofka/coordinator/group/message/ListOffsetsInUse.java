package io.gofka.coordinator.group.message;

import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.UUID;

/**
 * Asks for a slice of this broker's groups, with their offsets. Copying all offsets at once could
 * delay the heartbeats on the coordinator's event loop.
 *
 * @param slice from 0 to before {@link #SLICES}
 */
public record ListOffsetsInUse(int slice) {
  public static final int SLICES = 13;

  /**
   * A group that has offsets, or a share group.
   *
   * @param isShareGroup whether the share coordinators have the group's offsets
   * @param offsets in the order of their partitions; without topics to which the members no longer
   *     subscribe
   */
  public record OffsetsInUse(
      String groupId, boolean isShareGroup, int members, List<Offset> offsets) {
    public OffsetsInUse {
      offsets = List.copyOf(offsets);
    }
  }

  /**
   * @param timestampMs wall clock of the commit
   * @param topicId zero when unknown
   */
  public record Offset(TopicPartition partition, long offset, long timestampMs, UUID topicId) {}

  public boolean includes(String groupId) {
    return Math.floorMod(groupId.hashCode(), SLICES) == slice;
  }
}
