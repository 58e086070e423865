package io.gofka.log.shard.append;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.BatchValidator;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordsRefusedException;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * Checks batches that already have their offsets, before any of them is written. They come from a
 * leader or from a mirror's source.
 */
public final class BatchesWithOffsets {
  private BatchesWithOffsets() {}

  /**
   * The batches in {@code records}, from reader index to writer index.
   *
   * @param logEndOffset end of the local log: the batches begin there, or later where compaction
   *     has removed records
   * @param latestEpoch of the log's last record: epochs never decrease within a log
   * @param leaderEpoch of the sender: it can't have records of a later one
   * @throws ApiException CORRUPT_MESSAGE when a batch is incomplete, a CRC is wrong, or epochs or
   *     offsets decrease; OFFSET_OUT_OF_RANGE when the batches begin before the log's end
   */
  public static List<RecordBatch> check(
      ByteBuf records, long logEndOffset, int latestEpoch, int leaderEpoch) {
    List<RecordBatch> batches = split(records);
    long offset = logEndOffset;
    int epoch = latestEpoch;
    for (RecordBatch batch : batches) {
      if (batch.baseOffset() < offset) {
        throw new ApiException(
            offset == logEndOffset ? ErrorCode.OFFSET_OUT_OF_RANGE : ErrorCode.CORRUPT_MESSAGE,
            batch + " can't follow offset " + offset);
      }
      if (batch.lastOffsetDelta() < 0
          || batch.partitionLeaderEpoch() < epoch
          || batch.partitionLeaderEpoch() > leaderEpoch) {
        throw new ApiException(
            ErrorCode.CORRUPT_MESSAGE,
            batch + " can't follow epoch " + epoch + " in a log of leader epoch " + leaderEpoch);
      }
      if (!batch.crcMatches()) {
        throw new ApiException(ErrorCode.CORRUPT_MESSAGE, "the CRC of " + batch + " is wrong");
      }
      offset = batch.nextOffset();
      epoch = batch.partitionLeaderEpoch();
    }
    return batches;
  }

  private static List<RecordBatch> split(ByteBuf records) {
    try {
      return BatchValidator.batches(records);
    } catch (RecordsRefusedException refused) {
      throw new ApiException(ErrorCode.CORRUPT_MESSAGE, refused.getMessage());
    }
  }
}
