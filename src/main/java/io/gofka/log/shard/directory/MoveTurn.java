package io.gofka.log.shard.directory;

/**
 * How long a move may let others wait: when a log is written faster than it may be copied, its move
 * would never end. Times are monotonic, in ms.
 */
final class MoveTurn {
  /** The turn ends when this many times the log's initial size has been copied, */
  static final int MAX_TIMES = 2;

  /** but not before this time has passed: a small log is quickly copied twice. */
  static final long MIN_MS = 60_000;

  private final long maxBytes;
  private final long sinceMs;
  private long copiedBytes;

  /**
   * @param sizeBytes of the log
   */
  MoveTurn(long sizeBytes, long nowMs) {
    this.maxBytes = MAX_TIMES * sizeBytes;
    this.sinceMs = nowMs;
  }

  void onCopied(int bytes) {
    copiedBytes += bytes;
  }

  boolean isOver(long nowMs) {
    return copiedBytes > maxBytes && nowMs - sinceMs >= MIN_MS;
  }

  long copiedBytes() {
    return copiedBytes;
  }

  long bytesPerSecond(long nowMs) {
    return copiedBytes * 1000 / Math.max(1, nowMs - sinceMs);
  }
}
