package io.gofka.log.segment;

import java.util.ArrayList;
import java.util.List;

/**
 * Parts of a segment that a worker has just verified, and that wait for their reader. The page
 * cache doesn't tell whether it has dropped a page and read it again since. So a verification
 * counts for one read, and only for a moment.
 */
final class VerifiedRanges {
  /** Beyond this number, the oldest range is dropped, and verified again when needed. */
  static final int MAX_RANGES = 64;

  static final long VALID_MS = 5_000;

  private record Range(int from, int to, long verifiedAtMs) {}

  // Oldest first.
  private final List<Range> ranges = new ArrayList<>(0);

  /**
   * @param nowMs monotonic
   */
  void add(int from, int to, long nowMs) {
    ranges.removeIf(range -> !isValid(range, nowMs));
    if (ranges.size() == MAX_RANGES) {
      ranges.remove(0);
    }
    ranges.add(new Range(from, to, nowMs));
  }

  boolean cover(int from, int to, long nowMs) {
    int position = from;
    while (position < to) {
      int reached = position;
      for (Range range : ranges) {
        if (range.from <= reached && isValid(range, nowMs)) {
          reached = Math.max(reached, range.to);
        }
      }
      if (reached == position) {
        return false;
      }
      position = reached;
    }
    return true;
  }

  boolean isEmpty() {
    return ranges.isEmpty();
  }

  /** Removes these bytes. Of a range that reaches beyond them, the rest behind them stays. */
  void remove(int from, int to) {
    for (int i = ranges.size() - 1; i >= 0; i--) {
      Range range = ranges.get(i);
      if (range.from >= to || range.to <= from) {
        continue;
      }
      if (range.to <= to) {
        ranges.remove(i);
      } else {
        ranges.set(i, new Range(to, range.to, range.verifiedAtMs));
      }
    }
  }

  private static boolean isValid(Range range, long nowMs) {
    return nowMs - range.verifiedAtMs < VALID_MS;
  }
}
