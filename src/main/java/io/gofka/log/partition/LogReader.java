package io.gofka.log.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.SegmentList;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Answers readers of one log: where batches lie, which transactions to skip, and where the records
 * of a time begin. Part of {@link PartitionLog}, on its thread. Changes only what is in memory of
 * the segments.
 */
public final class LogReader {
  private final PartitionLog log;
  private final SegmentList segments;
  private final Disk disk;

  LogReader(PartitionLog log, SegmentList segments, Disk disk) {
    this.log = log;
    this.segments = segments;
    this.disk = disk;
  }

  /**
   * Checks that a read may begin at {@code offset}.
   *
   * @throws ApiException OFFSET_OUT_OF_RANGE
   */
  public void checkReadable(long offset) {
    if (offset < log.logStartOffset() || offset > log.logEndOffset()) {
      throw new ApiException(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          log.partition()
              + " has offsets "
              + log.logStartOffset()
              + " to "
              + log.logEndOffset()
              + ", not "
              + offset);
    }
  }

  /** The segment in which a read at {@code offset} begins. */
  public Segment segmentFor(long offset) {
    return segments.containing(offset);
  }

  /** False once the segment is deleted or replaced, or belongs to the log before a truncation. */
  public boolean contains(Segment segment) {
    return segments.all().contains(segment);
  }

  /** That one and all later ones; valid until the log is changed. */
  public List<Segment> segmentsFrom(long offset) {
    return segments.from(offset);
  }

  /**
   * Finds complete batches to read. The index must be in memory.
   *
   * @param offset checked; the first batch found contains this offset or, if it is in a gap, is the
   *     next one
   * @param maxBytes limit of the result, unless the first batch alone is larger and {@code
   *     atLeastOneBatch}
   * @param endOffset first offset that the reader may not see
   * @param nowMs monotonic
   */
  public LogSlice find(
      long offset, int maxBytes, boolean atLeastOneBatch, long endOffset, long nowMs)
      throws IOException {
    if (offset >= endOffset) {
      return LogSlice.NOTHING;
    }
    Segment segment = segmentFor(offset);
    if (!segment.isIndexed()) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR, "no index of " + segment.path() + " is in memory");
    }
    segment.used(nowMs);
    int start = segment.positionOf(offset);
    int end = segment.positionOf(endOffset);
    if (end <= start) {
      return LogSlice.NOTHING;
    }
    int visibleEnd = end;
    if (end - start > maxBytes) {
      end = segment.lastWholeBatch(start, start + Math.max(maxBytes, 0));
      if (end == start) {
        if (!atLeastOneBatch) {
          return LogSlice.NO_ROOM;
        }
        end = segment.batchEnd(start);
      }
    } else if (end == segment.sizeBytes()) {
      segment.readToEnd();
    }
    LogSlice.End why =
        end < visibleEnd
            ? LogSlice.End.MAX_BYTES
            : endOffset > segment.endOffset() ? LogSlice.End.SEGMENT : LogSlice.End.LAST_VISIBLE;
    return new LogSlice(Optional.of(segment), start, end - start, why);
  }

  /**
   * The aborted transactions that the reader of a range has to skip. Everything named by {@link
   * #abortsToLoad} must be loaded.
   *
   * @throws ApiException KAFKA_STORAGE_ERROR when it isn't
   */
  public List<AbortedTransaction> aborted(long fromOffset, long endOffset) {
    List<Segment> from = segments.from(fromOffset);
    if (!AbortedTransactions.toLoad(from, endOffset).isEmpty()) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          log.partition() + " has no aborted transactions in memory from offset " + fromOffset);
    }
    return AbortedTransactions.in(from, fromOffset, endOffset);
  }

  /**
   * Whether a transaction was aborted at or after {@code offset}; known without loading anything.
   */
  public boolean hasAborted(long offset) {
    for (Segment segment : segments.from(offset)) {
      if (segment.abortedCount() > 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * The segments whose aborted transactions have to be loaded before {@link #aborted} is called.
   */
  public List<Segment> abortsToLoad(long fromOffset, long endOffset) {
    return AbortedTransactions.toLoad(segments.from(fromOffset), endOffset);
  }

  /** Rebuilds a segment's aborted transactions from the log; for a worker. */
  public AbortedRebuild rebuildAborts(Segment segment) {
    return AbortedRebuild.of(disk, log.folder(), segments.upTo(segment));
  }

  /** Lets a worker find the damage of a segment that is not empty. */
  public SegmentCheck check(Segment segment) {
    return new SegmentCheck(log.partition(), segment, log.config().indexIntervalBytes());
  }

  /** Stores what a worker has loaded in the segment; does nothing when the segment is gone. */
  public void install(Segment segment, Indexed indexed) {
    if (!segment.isIndexed()) {
      segment.install(indexed);
    }
  }

  /**
   * The first segment with a record of at least {@code timestampMs}, among those that end after
   * both {@code fromOffset} and the log start; empty when all records are older.
   */
  public Optional<Segment> segmentForTimestamp(long timestampMs, long fromOffset) {
    return segments.firstWithTimestamp(timestampMs, Math.max(fromOffset, log.logStartOffset()));
  }

  /** The highest timestamp of the segments that end after {@code offset}, -1 for none. */
  public long maxTimestampMs(long offset) {
    return segments.maxTimestampMs(offset);
  }
}
