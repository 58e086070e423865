package io.gofka.log.segment;

import java.util.ArrayList;
import java.util.List;

/**
 * Parts of a segment that a worker is verifying, or has just verified. A verification counts for
 * all readers, but only for a moment: the page cache doesn't tell whether it has dropped a page and
 * read it again since.
 */
final class VerifiedRanges {
  /** Beyond this number, the oldest range is dropped, and verified again when needed. */
  static final int MAX_RANGES = 64;

  static final long VALID_MS = 5_000;

  /**
   * Adjacent ranges that were verified within this time become one range, with the earlier time.
   */
  static final long JOINED_MS = 250;

  record Range(int from, int to, long atMs) {
    boolean overlaps(int otherFrom, int otherTo) {
      return from < otherTo && otherFrom < to;
    }

    boolean isValid(long nowMs) {
      return nowMs - atMs < VALID_MS;
    }
  }

  // Both have the oldest first.
  private final ArrayList<Range> ranges = new ArrayList<>(0);
  private final ArrayList<Verification> running = new ArrayList<>(0);

  /**
   * A worker is going to verify these bytes. It may load other bytes from the disk than an earlier
   * verification has seen, so that verification ends.
   *
   * @param nowMs monotonic
   */
  Verification begin(int from, int to, long nowMs) {
    remove(from, to);
    var begun = new Verification(new Range(from, to, nowMs));
    running.removeIf(other -> !other.range.isValid(nowMs));
    running.add(begun);
    limit(running);
    return begun;
  }

  /**
   * The worker has ended. A verification that fails without this call expires.
   *
   * @return whether the result may be shared
   */
  boolean end(Verification verification) {
    return running.remove(verification);
  }

  boolean isRunning(int from, int to, long nowMs) {
    for (Verification other : running) {
      if (other.range.overlaps(from, to) && other.range.isValid(nowMs)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Leaves out the bytes that a running verification may load again.
   *
   * @param nowMs monotonic
   */
  void add(int from, int to, long nowMs) {
    join(from, to, nowMs);
    for (Verification other : running) {
      if (other.range.isValid(nowMs)) {
        remove(other.range.from, other.range.to);
      }
    }
  }

  private void join(int from, int to, long nowMs) {
    for (int i = ranges.size() - 1; i >= 0 && nowMs - ranges.get(i).atMs < JOINED_MS; i--) {
      Range range = ranges.get(i);
      if (range.from <= to && from <= range.to) {
        long earlierMs = Math.min(nowMs, range.atMs);
        ranges.set(i, new Range(Math.min(from, range.from), Math.max(to, range.to), earlierMs));
        return;
      }
    }
    ranges.removeIf(range -> !range.isValid(nowMs));
    ranges.add(new Range(from, to, nowMs));
    limit(ranges);
  }

  private static void limit(List<?> list) {
    while (list.size() > MAX_RANGES) {
      list.remove(0);
    }
  }

  boolean cover(int from, int to, long nowMs) {
    int position = from;
    while (position < to) {
      int reached = position;
      for (Range range : ranges) {
        if (range.from <= reached && range.isValid(nowMs)) {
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

  boolean overlap(int from, int to, long nowMs) {
    return isRunning(from, to, nowMs)
        || ranges.stream().anyMatch(range -> range.overlaps(from, to) && range.isValid(nowMs));
  }

  /** The kernel may read these bytes again, even after a running verification has seen them. */
  void invalidate(int from, int to) {
    remove(from, to);
    running.removeIf(other -> other.range.overlaps(from, to));
  }

  /** Removes these bytes. Of a range that reaches beyond them, the rest stays. */
  void remove(int from, int to) {
    for (int i = ranges.size() - 1; i >= 0; i--) {
      Range range = ranges.get(i);
      if (range.overlaps(from, to)) {
        ranges.remove(i);
        if (to < range.to) {
          ranges.add(i, new Range(to, range.to, range.atMs));
        }
        if (range.from < from) {
          ranges.add(i, new Range(range.from, from, range.atMs));
        }
      }
    }
    limit(ranges);
  }

  /** Ends all verifications that are complete, and frees their memory. */
  void clear() {
    ranges.clear();
    ranges.trimToSize();
    running.trimToSize();
  }
}
