package io.gofka.common;

/** The offsets from {@code startOffset} to before {@code endOffset}. */
public record OffsetRange(long startOffset, long endOffset) {
  public OffsetRange {
    if (startOffset < 0 || endOffset <= startOffset) {
      throw new IllegalArgumentException("no offsets from " + startOffset + " to " + endOffset);
    }
  }

  public boolean contains(long offset) {
    return startOffset <= offset && offset < endOffset;
  }

  /** How many of the offsets lie between these two. */
  public long countBetween(long fromOffset, long toOffset) {
    return Math.max(0, Math.min(endOffset, toOffset) - Math.max(startOffset, fromOffset));
  }

  /** For messages, which name the last offset instead of the end. */
  @Override
  public String toString() {
    return endOffset - startOffset == 1
        ? "offset " + startOffset
        : "offsets " + startOffset + " to " + (endOffset - 1);
  }
}
