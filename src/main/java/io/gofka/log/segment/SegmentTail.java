package io.gofka.log.segment;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.List;

/**
 * A part of a segment that may be in the page cache only, with the expected content. A failed sync
 * leaves such parts behind: the kernel considers them written, and no later sync writes them. So
 * they have to be read, verified and written again to the same position before a sync makes them
 * durable.
 *
 * @param from start of a batch
 * @param nextOffset the lowest offset that this batch may have
 * @param hashBefore {@link HeaderHash} of the batches before it
 * @param to end of a batch
 * @param hashAfter {@link HeaderHash} of all batches up to there
 * @param durableOffset batches below it are only verified, since a power failure could tear a write
 */
public record SegmentTail(
    int from, long nextOffset, int hashBefore, int to, int hashAfter, long durableOffset) {
  /** Read and written at a time; a single larger batch may exceed it. */
  private static final int RUN_BYTES = 1 << 20;

  /** The part between the proven part of a segment and its end. */
  public static SegmentTail behind(
      SegmentSummary proven, SegmentSummary whole, long durableOffset) {
    return new SegmentTail(
        proven.sizeBytes(),
        proven.endOffset(),
        proven.headerHash(),
        whole.sizeBytes(),
        whole.headerHash(),
        durableOffset);
  }

  /** The part of a segment that may not be durable, as it is after {@code flushedOffset}. */
  public static SegmentTail of(Segment segment, long flushedOffset) {
    SegmentSummary whole = segment.summary();
    long base = segment.baseOffset();
    if (segment.isIndexed()) {
      SparseIndex index = segment.index();
      for (int i = index.count() - 1; i >= 0; i--) {
        long offset = base + index.relativeOffset(i);
        if (offset <= flushedOffset) {
          return new SegmentTail(
              index.position(i),
              offset,
              index.headerHash(i),
              whole.sizeBytes(),
              whole.headerHash(),
              flushedOffset);
        }
      }
    }
    return behind(SegmentSummary.empty(base), whole, flushedOffset);
  }

  /**
   * Reads, verifies and writes it again. The segment may be appended to meanwhile.
   *
   * @param path of the segment, for errors
   * @throws LogCorruptException when the expected content is no longer there
   */
  public void rewrite(DiskFile file, String path) throws IOException {
    rewrite(file, path, List.of());
  }

  /** The same, but leaves out the batches that are known to be damaged. */
  void rewrite(DiskFile file, String path, List<OffsetRange> damage) throws IOException {
    int hash = hashBefore;
    try (BatchScanner scanner =
        new BatchScanner(file, from, to, nextOffset, BatchScanner.SCAN_CHUNK_BYTES)) {
      int runStart = from;
      int checkedTo = from;
      while (scanner.next()) {
        if (scanner.nextPosition() - runStart > RUN_BYTES && checkedTo > runStart) {
          rewrite(file, path, runStart, checkedTo);
          runStart = checkedTo;
        }
        hash = HeaderHash.next(hash, scanner.header());
        checkedTo = scanner.nextPosition();
        if (scanner.header().nextOffset() <= durableOffset) {
          runStart = checkedTo;
        } else if (contains(damage, scanner.header().baseOffset()) && !scanner.crcMatches()) {
          rewrite(file, path, runStart, scanner.position());
          runStart = checkedTo;
        }
      }
      if (checkedTo != to || hash != hashAfter) {
        throw new LogCorruptException(
            path + " has lost batches after position " + checkedTo + " in a failed sync");
      }
      rewrite(file, path, runStart, checkedTo);
    }
  }

  private static boolean contains(List<OffsetRange> ranges, long offset) {
    return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.contains(offset));
  }

  /** Verifies the very bytes that are written: reading them twice could give different results. */
  private static void rewrite(DiskFile file, String path, int runStart, int runEnd)
      throws IOException {
    if (runStart == runEnd) {
      return;
    }
    int length = runEnd - runStart;
    ByteBuf run = LogSlice.read(file, runStart, length, PooledByteBufAllocator.DEFAULT);
    try {
      int at = 0;
      while (at < length) {
        RecordBatch batch = new RecordBatch(run, at);
        if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES
            || batch.sizeInBytes() > length - at
            || !batch.crcMatches()) {
          throw new LogCorruptException(
              path + " has lost the batch at " + (runStart + at) + " in a failed sync");
        }
        at += batch.sizeInBytes();
      }
      file.write(run, 0, length, runStart);
    } finally {
      run.release();
    }
  }
}
