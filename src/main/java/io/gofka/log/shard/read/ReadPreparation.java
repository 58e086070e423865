package io.gofka.log.shard.read;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentRange;
import io.gofka.log.segment.SegmentScan;
import io.gofka.log.segment.SegmentScan.Part;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.Optional;

/**
 * Work of a worker thread before records can be read on the event loop: loads an index, or loads
 * bytes into the page cache and verifies them.
 */
public final class ReadPreparation {
  private final DiskFile file;
  private final Optional<SegmentRange> loads;
  private final Work work;

  private interface Work {
    Runnable run(DiskFile file) throws IOException;
  }

  private ReadPreparation(DiskFile file, Optional<SegmentRange> loads, Work work) {
    this.file = file.retain();
    this.loads = loads;
    this.work = work;
  }

  /**
   * The work needed before a read at an offset; empty when there is none, or nothing to read.
   *
   * @param nowMs monotonic
   */
  public static Optional<ReadPreparation> of(
      TopicIdPartition id, PartitionLog log, long offset, int maxBytes, long nowMs)
      throws IOException {
    if (offset < log.logStartOffset()) {
      return Optional.empty();
    }
    Segment segment = log.reader().segmentFor(offset);
    if (segment.sizeBytes() == 0) {
      return Optional.empty();
    }
    if (!segment.isIndexed()) {
      return Optional.of(ofIndex(id, log, segment));
    }
    return of(id, SegmentRange.ofRead(segment, offset, maxBytes), nowMs);
  }

  /** The work needed before a range can be read; empty when there is none. */
  static Optional<ReadPreparation> of(TopicIdPartition id, SegmentRange range, long nowMs)
      throws IOException {
    Segment segment = range.segment();
    if (range.length() <= 0 || segment.isServable(range.from(), range.length(), nowMs)) {
      return Optional.empty();
    }
    Indexed known = segment.indexed();
    Part part = SegmentScan.around(known, range.from(), range.to());
    return Optional.of(
        new ReadPreparation(
            segment.file(),
            Optional.of(new SegmentRange(segment, part.from(), part.to())),
            file -> {
              // Also loads it into the page cache.
              SegmentScan.verify(file, id, segment.baseOffset(), known, part);
              return () -> segment.verified(part.from(), part.to());
            }));
  }

  /** Does nothing, but ends after the work that the worker has already. */
  static ReadPreparation afterEarlierWork(Segment segment) throws IOException {
    return new ReadPreparation(segment.file(), Optional.empty(), file -> () -> {});
  }

  /** Loads the index of a segment that has none in memory. */
  public static ReadPreparation ofIndex(TopicIdPartition id, PartitionLog log, Segment segment)
      throws IOException {
    int intervalBytes = log.config().indexIntervalBytes();
    return new ReadPreparation(
        segment.file(),
        Optional.empty(),
        file -> {
          Indexed indexed = segment.loadIndex(id, file, intervalBytes);
          return () -> log.reader().install(segment, indexed);
        });
  }

  /**
   * Whether the records can be read afterwards; otherwise the loaded index will tell what else is
   * needed.
   */
  public boolean isLast() {
    return loads.isPresent();
  }

  /** The bytes that this work loads and verifies. */
  Optional<SegmentRange> loads() {
    return loads;
  }

  /**
   * Called once, on a worker.
   *
   * @return an action for the thread of the log's owner
   */
  public Runnable run() throws IOException {
    try {
      return work.run(file);
    } finally {
      file.release();
    }
  }
}
