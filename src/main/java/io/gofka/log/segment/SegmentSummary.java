package io.gofka.log.segment;

import io.gofka.protocol.record.RecordBatch;

/**
 * What is known of a segment without reading it.
 *
 * @param sizeBytes from its beginning to the end of its last batch
 * @param endOffset first offset after its last batch
 * @param firstTimestampMs highest timestamp of its first batch, from which its age is computed; -1
 *     when it is empty or has no timestamps
 * @param maxTimestampMs highest timestamp of all batches, -1 for none
 * @param maxTimestampPosition position of the first batch with that timestamp
 * @param lastEpoch leader epoch of its last batch, -1 when it is empty
 * @param headerHash {@link HeaderHash} of all its batches
 * @param coveredEndOffset where the next segment begins: after {@code endOffset} when compaction
 *     has removed the last records
 * @param abortedTransactions number of transactions that are aborted by a marker in it
 */
public record SegmentSummary(
    int sizeBytes,
    long endOffset,
    long firstTimestampMs,
    long maxTimestampMs,
    int maxTimestampPosition,
    int lastEpoch,
    int headerHash,
    long coveredEndOffset,
    int abortedTransactions) {

  public static SegmentSummary empty(long baseOffset) {
    return new SegmentSummary(
        0,
        baseOffset,
        RecordBatch.NO_TIMESTAMP,
        RecordBatch.NO_TIMESTAMP,
        0,
        RecordBatch.NO_LEADER_EPOCH,
        HeaderHash.INITIAL,
        baseOffset,
        0);
  }

  /** The next segment begins at this offset: compaction has removed the records before it. */
  public SegmentSummary coveringUpTo(long nextBaseOffset) {
    return new SegmentSummary(
        sizeBytes,
        endOffset,
        firstTimestampMs,
        maxTimestampMs,
        maxTimestampPosition,
        lastEpoch,
        headerHash,
        nextBaseOffset,
        abortedTransactions);
  }

  SegmentSummary withAborted(int count) {
    return count == abortedTransactions
        ? this
        : new SegmentSummary(
            sizeBytes,
            endOffset,
            firstTimestampMs,
            maxTimestampMs,
            maxTimestampPosition,
            lastEpoch,
            headerHash,
            coveredEndOffset,
            count);
  }
}
