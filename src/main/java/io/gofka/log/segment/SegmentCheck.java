package io.gofka.log.segment;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.SegmentScan.Part;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds out which batches of a segment are damaged. The log's owner creates the check, and one
 * worker at a time runs it on the segment as it was then.
 *
 * <p>A wrong CRC costs one batch. A damaged header or an unreadable sector costs the batches
 * between two index entries, because only the index can prove a header.
 */
public final class SegmentCheck {
  /** A failed read can take seconds, so a run ends early after so many. */
  private static final int MAX_FAILED_READS = 8;

  private static final int MAX_CORRECTED_BYTES = 2 << 20;

  private final TopicIdPartition partition;
  private final Segment segment;
  private final SegmentSummary summary;
  private final int indexIntervalBytes;
  private Optional<Indexed> known;

  /**
   * @param segment not empty
   */
  public SegmentCheck(TopicIdPartition partition, Segment segment, int indexIntervalBytes) {
    this.partition = partition;
    this.segment = segment;
    this.summary = segment.summary();
    this.indexIntervalBytes = indexIntervalBytes;
    this.known = segment.isIndexed() ? Optional.of(segment.indexed()) : Optional.empty();
  }

  public Segment segment() {
    return segment;
  }

  public SegmentSummary summary() {
    return summary;
  }

  /** The segment's index. It has no entries if both its file and the headers are damaged. */
  public Indexed indexed(DiskFile file) throws IOException {
    if (known.isEmpty()) {
      try {
        known = Optional.of(segment.loadIndex(partition, file, indexIntervalBytes));
      } catch (LogCorruptException damaged) {
        known = Optional.of(new Indexed(summary, new SparseIndex()));
      }
    }
    return known.get();
  }

  /**
   * Checks about {@code maxBytes} of these offsets, from the index entry at or before their start.
   *
   * @return as {@link #run(DiskFile, Part)}
   */
  public List<Span> run(DiskFile file, OffsetRange offsets, int maxBytes) throws IOException {
    Indexed indexed = indexed(file);
    int first = indexed.index().positionForOffset(offsets.startOffset() - segment.baseOffset());
    int last = indexed.index().positionForOffset(offsets.endOffset() - 1 - segment.baseOffset());
    int to = (int) Math.min((long) first + maxBytes, last + 1L);
    return run(file, SegmentScan.around(indexed, first, to));
  }

  /**
   * Checks a part, and leaves it in the page cache if the file is cached.
   *
   * @return adjacent spans from the part's start, at least one. They end before the part does only
   *     after a damaged span.
   */
  public List<Span> run(DiskFile file, Part part) throws IOException {
    Indexed indexed = indexed(file);
    if (isIntact(file, indexed, part)) {
      return List.of(span(indexed, part, true));
    }
    List<Span> spans = new ArrayList<>();
    int failedReads = 0;
    int position = part.from();
    while (position < part.to() && failedReads < MAX_FAILED_READS) {
      Part entry = SegmentScan.around(indexed, position, position + 1);
      Span damaged = span(indexed, entry, false);
      try {
        byBatch(file, damaged).forEach(span -> span.appendTo(spans));
      } catch (IOException unreadableAgain) {
        failedReads++;
        damaged.appendTo(spans);
      }
      position = entry.to();
    }
    return spans;
  }

  /** Checks everything from the index entry at or before a position, however many reads fail. */
  public List<Span> runFrom(DiskFile file, int position) throws IOException {
    List<Span> spans = new ArrayList<>();
    for (int at = position; at < summary.sizeBytes(); at = spans.get(spans.size() - 1).to()) {
      spans.addAll(run(file, SegmentScan.around(indexed(file), at, summary.sizeBytes())));
    }
    return spans;
  }

  /**
   * Verifies what a reader has used of the bytes between two positions.
   *
   * @param fromOffset damage before it is ignored, because deleted records get no repair
   * @throws LogCorruptException when later batches are damaged or unreadable
   */
  public void requireIntact(DiskFile file, int from, int to, long fromOffset) throws IOException {
    for (OffsetRange damage :
        Span.damageOf(run(file, SegmentScan.around(indexed(file), from, to)))) {
      if (damage.endOffset() > fromOffset) {
        throw new LogCorruptException(segment.path() + " is damaged at " + damage);
      }
    }
  }

  /** The batches between two index entries, on the heap. */
  public record Corrected(List<RecordBatch> batches, long endOffset) {}

  /** The batches around a damaged offset, if a {@link HeaderCorrection} restores them. */
  public Optional<Corrected> correct(DiskFile file, long offset) throws IOException {
    Indexed indexed = indexed(file);
    int position = indexed.index().positionForOffset(offset - segment.baseOffset());
    Span span = span(indexed, SegmentScan.around(indexed, position, position + 1), false);
    if (span.to() - span.from() > MAX_CORRECTED_BYTES) {
      return Optional.empty();
    }
    byte[] bytes = new byte[span.to() - span.from()];
    try {
      file.read(ByteBuffer.wrap(bytes), span.from());
    } catch (IOException unreadable) {
      return Optional.empty();
    }
    return Optional.of(
            new HeaderCorrection(Unpooled.wrappedBuffer(bytes), span, summary.lastEpoch()).run())
        .filter(batches -> !batches.isEmpty())
        .map(batches -> new Corrected(batches, span.offsets().endOffset()));
  }

  private boolean isIntact(DiskFile file, Indexed indexed, Part part) {
    try {
      SegmentScan.verify(file, partition, segment.baseOffset(), indexed, part);
      return true;
    } catch (IOException damagedOrUnreadable) {
      return false;
    }
  }

  /** Divides the batches between two index entries by their CRCs, if their headers are right. */
  private static List<Span> byBatch(DiskFile file, Span whole) throws IOException {
    List<Span> spans = new ArrayList<>();
    long offset = whole.offsets().startOffset();
    long endOffset = whole.offsets().endOffset();
    int hash = whole.hashBefore();
    try (BatchScanner scanner =
        new BatchScanner(file, whole.from(), whole.to(), offset, BatchScanner.SCAN_CHUNK_BYTES)) {
      boolean hasBatch = scanner.next();
      while (hasBatch) {
        int from = scanner.position();
        int to = scanner.nextPosition();
        int hashAfter = HeaderHash.next(hash, scanner.header());
        boolean isIntact = scanner.crcMatches();
        hasBatch = scanner.next();
        long next = hasBatch ? scanner.header().baseOffset() : endOffset;
        if (next <= offset) {
          return List.of(whole);
        }
        new Span(from, to, new OffsetRange(offset, next), hash, hashAfter, isIntact)
            .appendTo(spans);
        offset = next;
        hash = hashAfter;
      }
      boolean areHeadersRight = scanner.nextPosition() == whole.to() && hash == whole.hashAfter();
      return areHeadersRight ? spans : List.of(whole);
    }
  }

  private Span span(Indexed indexed, Part part, boolean isIntact) {
    return new Span(
        part.from(),
        part.to(),
        new OffsetRange(offsetAt(indexed, part.from()), offsetAt(indexed, part.to())),
        SegmentScan.hashAt(indexed, part.from()),
        SegmentScan.hashAt(indexed, part.to()),
        isIntact);
  }

  private long offsetAt(Indexed indexed, int position) {
    if (position == 0) {
      return segment.baseOffset();
    }
    if (position == indexed.summary().sizeBytes()) {
      return indexed.summary().endOffset();
    }
    SparseIndex index = indexed.index();
    return segment.baseOffset() + index.relativeOffset(index.entryAtOrBefore(position));
  }
}
