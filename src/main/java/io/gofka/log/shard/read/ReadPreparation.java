package io.gofka.log.shard.read;

import io.gofka.common.OffsetRange;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.SegmentRange;
import io.gofka.log.segment.SegmentScan;
import io.gofka.log.segment.SegmentScan.Part;
import io.gofka.log.segment.Span;
import io.gofka.log.segment.Verification;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Work of a worker thread before records can be read on the event loop: loads an index, or loads
 * bytes into the page cache and verifies them.
 */
public final class ReadPreparation {
  private final ShardPartition partition;
  private final Segment segment;
  private final DiskFile file;
  private final Optional<SegmentRange> loads;
  private final Work work;
  private Optional<Verification> verification = Optional.empty();

  private interface Work {
    Result run(DiskFile file) throws IOException;
  }

  /** What the worker has loaded: an index, spans, or nothing. */
  public record Result(Optional<Indexed> index, List<Span> spans) {
    private static final Result NOTHING = new Result(Optional.empty(), List.of());

    /**
     * Where a read from this offset has to end because of damage; not above it if it can't begin.
     */
    public long readableEnd(long offset) {
      return Span.damageOf(spans).stream()
          .filter(damage -> damage.endOffset() > offset)
          .mapToLong(OffsetRange::startOffset)
          .findFirst()
          .orElse(Long.MAX_VALUE);
    }
  }

  private ReadPreparation(
      ShardPartition partition, Segment segment, Optional<SegmentRange> loads, Work work)
      throws IOException {
    this.partition = partition;
    this.segment = segment;
    this.file = segment.file().retain();
    this.loads = loads;
    this.work = work;
  }

  /**
   * The work needed before a read at an offset; empty when there is none, or nothing to read.
   *
   * @param nowMs monotonic
   */
  public static Optional<ReadPreparation> of(
      ShardPartition partition, long offset, int maxBytes, long nowMs) throws IOException {
    PartitionLog log = partition.log();
    if (offset < log.logStartOffset()) {
      return Optional.empty();
    }
    Segment segment = log.reader().segmentFor(offset);
    if (segment.sizeBytes() == 0) {
      return Optional.empty();
    }
    if (!segment.isIndexed()) {
      return Optional.of(ofIndex(partition, segment));
    }
    return of(partition, SegmentRange.ofRead(segment, offset, maxBytes), nowMs);
  }

  /** The work needed before a range can be read; empty when there is none. */
  static Optional<ReadPreparation> of(ShardPartition partition, SegmentRange range, long nowMs)
      throws IOException {
    Segment segment = range.segment();
    if (range.length() <= 0 || segment.isServable(range.from(), range.length(), nowMs)) {
      return Optional.empty();
    }
    Part part = SegmentScan.around(segment.indexed(), range.from(), range.to());
    SegmentCheck check = partition.log().reader().check(segment);
    var load =
        new ReadPreparation(
            partition,
            segment,
            Optional.of(new SegmentRange(segment, part.from(), part.to())),
            file -> new Result(Optional.empty(), check.run(file, part)));
    load.verification = Optional.of(segment.beginVerification(part.from(), part.to(), nowMs));
    return Optional.of(load);
  }

  /** Does nothing, but ends after the work that the worker has already. */
  static ReadPreparation afterEarlierWork(ShardPartition partition, Segment segment)
      throws IOException {
    return new ReadPreparation(partition, segment, Optional.empty(), file -> Result.NOTHING);
  }

  /** Loads the index of a segment that has none in memory. */
  public static ReadPreparation ofIndex(ShardPartition partition, Segment segment)
      throws IOException {
    int intervalBytes = partition.log().config().indexIntervalBytes();
    return new ReadPreparation(
        partition,
        segment,
        Optional.empty(),
        file ->
            new Result(
                Optional.of(segment.loadIndex(partition.id(), file, intervalBytes)), List.of()));
  }

  /**
   * The bytes that this work loads and verifies. If there are none, the reader has to ask again
   * what is needed.
   */
  public Optional<SegmentRange> loads() {
    return loads;
  }

  /** Called once, on a worker. */
  public Result run() throws IOException {
    try {
      return work.run(file);
    } finally {
      file.release();
    }
  }

  /**
   * Makes the result available to reads, and reports damage. On the thread of the log's owner.
   *
   * @param nowMs monotonic
   */
  public void apply(Result result, ShardFailures failures, long nowMs) {
    result.index().ifPresent(indexed -> partition.log().reader().install(segment, indexed));
    failures.onDamage(partition, segment, Span.damageOf(result.spans()));
    verification.ifPresent(ended -> segment.endVerification(ended, result.spans(), nowMs));
  }
}
