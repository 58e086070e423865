package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.protocol.record.RecordBatch;
import java.util.List;
import java.util.Optional;

/**
 * Asks where the logs of mirrored partitions begin and end, and with which batch. Answered with one
 * {@link End} for each query, in the same order, after any write that is in progress.
 */
public record FindMirroredEnds(List<Query> queries) {
  /**
   * @param leaderEpoch in which this broker has to lead the partition
   */
  public record Query(TopicIdPartition partition, int leaderEpoch) {}

  /**
   * The offsets are -1 on error.
   *
   * @param localStartOffset records before it are only in the bucket
   * @param lastBatch empty when the log has no local records, or ends with a filler
   */
  public record End(
      TopicIdPartition partition,
      ErrorCode error,
      long logStartOffset,
      long localStartOffset,
      long highWatermark,
      long logEndOffset,
      Optional<BatchHeader> lastBatch) {
    /** Whether the log has records, and all are only in the bucket. */
    public boolean endsInTheBucket() {
      return logStartOffset < logEndOffset && localStartOffset == logEndOffset;
    }
  }

  /** The fields by which a batch is compared with the source's. */
  public record BatchHeader(
      long baseOffset,
      long lastOffset,
      long producerId,
      short producerEpoch,
      int baseSequence,
      long crc) {
    public static BatchHeader of(RecordBatch batch) {
      return new BatchHeader(
          batch.baseOffset(),
          batch.lastOffset(),
          batch.producerId(),
          batch.producerEpoch(),
          batch.baseSequence(),
          batch.crc());
    }
  }

  public FindMirroredEnds {
    queries = List.copyOf(queries);
  }
}
