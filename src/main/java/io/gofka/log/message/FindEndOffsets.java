package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import java.util.List;

/** Asks for the high watermarks of partitions; answered in the same order. */
public record FindEndOffsets(List<PartitionId> partitions) {
  /** In one request to another broker. */
  public static final int MAX_PARTITIONS = 10_000;

  public FindEndOffsets {
    partitions = List.copyOf(partitions);
  }

  /**
   * @param offset -1 after an error
   * @param leaderEpoch of the leader that has answered; -1 when unknown
   */
  public record EndOffset(ErrorCode error, long offset, int leaderEpoch) {
    public static EndOffset failed(ErrorCode error) {
      return new EndOffset(error, -1, -1);
    }
  }
}
