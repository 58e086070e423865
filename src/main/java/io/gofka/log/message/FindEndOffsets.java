package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import java.util.List;

/** Asks for the offsets at one end of partitions; answered in the same order. */
public record FindEndOffsets(List<PartitionId> partitions, End end) {
  /** In one request to another broker. */
  public static final int MAX_PARTITIONS = 10_000;

  public enum End {
    HIGH_WATERMARK,
    LOG_START
  }

  public FindEndOffsets {
    partitions = List.copyOf(partitions);
  }

  public FindEndOffsets(List<PartitionId> partitions) {
    this(partitions, End.HIGH_WATERMARK);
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
