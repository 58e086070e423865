package io.gofka.log.segment;

/**
 * Remembers which end of a segment was written in the last half minute. Its last {@link #MAX_BYTES}
 * count as being in the page cache, and are served without a verification.
 */
final class RecentBytes {
  /** A fast producer can write more than the page cache holds within seconds. */
  static final int MAX_BYTES = 8 << 20;

  static final long WINDOW_MS = 15_000;

  private long windowStartMs;
  private int windowStartPosition;
  private int recentFrom = Integer.MAX_VALUE;
  // No byte from recentFrom on was written earlier.
  private long recentSinceMs;
  private long lastAppendMs;

  /**
   * @param position of the appended bytes
   * @param nowMs monotonic
   */
  void onAppend(int position, long nowMs) {
    if (recentFrom == Integer.MAX_VALUE || nowMs - lastAppendMs >= WINDOW_MS) {
      recentFrom = position;
      recentSinceMs = nowMs;
      windowStartPosition = position;
      windowStartMs = nowMs;
    } else if (nowMs - windowStartMs >= WINDOW_MS) {
      recentFrom = Math.max(recentFrom, windowStartPosition);
      recentSinceMs = windowStartMs;
      windowStartPosition = position;
      windowStartMs = nowMs;
    }
    recentFrom = Math.max(recentFrom, position - MAX_BYTES);
    lastAppendMs = nowMs;
  }

  /** Whether everything from {@code position} on was written recently. */
  boolean covers(int position, long nowMs) {
    return position >= from(nowMs);
  }

  /** The position from which everything was written recently; the largest integer for none. */
  int from(long nowMs) {
    if (nowMs - lastAppendMs >= WINDOW_MS) {
      return Integer.MAX_VALUE;
    }
    return nowMs - recentSinceMs < 2 * WINDOW_MS
        ? recentFrom
        : Math.max(recentFrom, windowStartPosition);
  }

  /** Only later appends count as recent. */
  void forget() {
    recentFrom = Integer.MAX_VALUE;
  }
}
