package io.gofka.log.partition;

import io.gofka.common.ClockMoves;
import io.gofka.log.segment.Segment;
import io.gofka.protocol.record.RecordBatch;

/**
 * Decides when a segment is complete: by its size, by the age of its records, and when offsets get
 * too far from its base offset.
 *
 * @param jitter 0 to 1: the fraction of the segment jitter that applies to this log
 */
record RollRules(LogConfig config, double jitter) {
  /**
   * Whether batches have to go into a new segment.
   *
   * @param maxTimestampMs the highest one of the batches, -1 for none
   * @param timestampMs wall clock
   */
  boolean mustRoll(
      Segment segment, int sizeBytes, long maxTimestampMs, long lastOffset, long timestampMs) {
    return segment.sizeBytes() > 0
        && (sizeBytes > config.segmentBytes() - segment.sizeBytes()
            || isBehind(
                segment, segment.firstTimestampMs(), maxTimestampMs, lastOffset, timestampMs));
  }

  /** Whether records are too new for a segment, or their offsets too far from its base offset. */
  boolean isBehind(
      Segment segment,
      long firstTimestampMs,
      long maxTimestampMs,
      long lastOffset,
      long timestampMs) {
    return lastOffset - segment.baseOffset() > Integer.MAX_VALUE
        || ageMs(segment, firstTimestampMs, maxTimestampMs, timestampMs) > segmentMs();
  }

  /** Whether it has records that should be available for compaction by now. */
  boolean isOverdueForCompaction(Segment segment, long timestampMs) {
    return config.compact()
        && segment.sizeBytes() > 0
        && ageMs(segment, segment.firstTimestampMs(), ofProducers(timestampMs), timestampMs)
            > config.cleaning().maxLagMs();
  }

  /** What the clocks of producers show, which aren't moved. */
  private long ofProducers(long timestampMs) {
    return timestampMs - config.moves().totalMs(timestampMs);
  }

  /**
   * By the records' timestamps if they have any, so that replayed data rolls as the original did.
   */
  private long ageMs(
      Segment segment, long firstTimestampMs, long maxTimestampMs, long timestampMs) {
    if (firstTimestampMs == RecordBatch.NO_TIMESTAMP
        || maxTimestampMs == RecordBatch.NO_TIMESTAMP) {
      return timestampMs - segment.createdMs();
    }
    ClockMoves moves = config.moves();
    return maxTimestampMs
        - firstTimestampMs
        + moves.totalMs(timestampMs)
        - moves.totalMs(segment.createdMs());
  }

  private long segmentMs() {
    long longestMs =
        config.compact()
            ? Math.min(config.segmentMs(), config.cleaning().maxLagMs())
            : config.segmentMs();
    return longestMs - (long) (jitter * Math.min(config.segmentJitterMs(), longestMs));
  }
}
