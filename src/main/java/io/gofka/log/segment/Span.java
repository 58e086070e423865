package io.gofka.log.segment;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;

/**
 * Consecutive batches of a segment that a {@link SegmentCheck} has found all intact, or all
 * damaged.
 *
 * @param from position of the first batch
 * @param to position after the last batch
 * @param offsets up to where the next span begins, so they include a gap after the last batch
 * @param hashBefore {@link HeaderHash} of the batches before the span
 * @param hashAfter the same with the span's batches, as they were written
 */
public record Span(
    int from, int to, OffsetRange offsets, int hashBefore, int hashAfter, boolean isIntact) {

  /** All batches of a segment, before they are checked. */
  public static Span whole(Segment segment) {
    return behind(SegmentSummary.empty(segment.baseOffset()), segment);
  }

  /** The batches that follow the first part of a segment, before they are checked. */
  public static Span behind(SegmentSummary first, Segment segment) {
    return toEnd(segment, first.sizeBytes(), first.endOffset(), first.headerHash());
  }

  /** The same from an index entry at or before an offset, if the index is in memory. */
  public static Span around(long offset, Segment segment) {
    SegmentTail tail = SegmentTail.of(segment, offset);
    return toEnd(segment, tail.from(), tail.nextOffset(), tail.hashBefore());
  }

  private static Span toEnd(Segment segment, int from, long offset, int hashBefore) {
    SegmentSummary all = segment.summary();
    var offsets = new OffsetRange(offset, all.endOffset());
    return new Span(from, all.sizeBytes(), offsets, hashBefore, all.headerHash(), true);
  }

  /** The offsets of the damaged spans. */
  public static List<OffsetRange> damageOf(List<Span> spans) {
    return spans.stream().filter(span -> !span.isIntact).map(Span::offsets).toList();
  }

  /** Adds this span to the preceding spans, and joins it with the last if both are of one kind. */
  void appendTo(List<Span> spans) {
    Span last = spans.isEmpty() ? null : spans.get(spans.size() - 1);
    if (last == null || last.isIntact != isIntact) {
      spans.add(this);
      return;
    }
    var both = new OffsetRange(last.offsets.startOffset(), offsets.endOffset());
    spans.set(
        spans.size() - 1, new Span(last.from, to, both, last.hashBefore, hashAfter, isIntact));
  }

  /**
   * Reads the batches of an intact span, for a worker. They are verified again, since a second read
   * can give other bytes.
   *
   * @param path of the segment, for errors
   * @throws LogCorruptException when they have changed: what the visitor got must not be used
   */
  public void read(DiskFile file, String path, HeaderWalk.Visitor visitor) throws IOException {
    int hash = hashBefore;
    try (WholeBatches batches =
        new WholeBatches(
            file,
            path,
            offsets.startOffset(),
            from,
            to,
            BatchScanner.SCAN_CHUNK_BYTES,
            bytes -> {})) {
      while (batches.next()) {
        RecordBatch batch = batches.batch();
        hash = HeaderHash.next(hash, batch);
        visitor.visit(batch);
      }
    }
    if (hash != hashAfter) {
      throw new LogCorruptException(path + " has damaged batch headers at " + offsets);
    }
  }
}
