package io.gofka.coordinator.group.share;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import java.util.Map;

/**
 * Sets start offsets of a share group without members, and creates the group if it is missing.
 * Delivery counts and acknowledgements in these partitions are forgotten.
 *
 * @param startOffsets -1 lets {@code share.auto.offset.reset} decide again
 */
public record AlterShareOffsets(String groupId, Map<PartitionId, Long> startOffsets) {
  public AlterShareOffsets {
    startOffsets = Map.copyOf(startOffsets);
  }

  /**
   * @param failed the other partitions have succeeded, unless the whole request has an error
   */
  public record Result(ErrorCode error, Map<PartitionId, ErrorCode> failed) {}
}
