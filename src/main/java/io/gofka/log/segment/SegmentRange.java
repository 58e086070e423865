package io.gofka.log.segment;

/** The bytes of a segment from position {@code from} to before position {@code to}. */
public record SegmentRange(Segment segment, int from, int to) {
  /** What a read at an offset may touch. The segment's index must be in memory. */
  public static SegmentRange ofRead(Segment segment, long offset, int maxBytes) {
    int start = segment.searchStart(offset);
    // The search ends before the next index entry, whatever index interval was configured when the
    // segment was written.
    long end = (long) Math.max(maxBytes, 0) + segment.searchEnd(start);
    return new SegmentRange(segment, start, (int) Math.min(segment.sizeBytes(), end));
  }

  public int length() {
    return to - from;
  }

  /** Whether a worker has yet to verify some of the bytes. */
  public boolean isBeingVerified(long nowMs) {
    return segment.isBeingVerified(from, to, nowMs);
  }
}
