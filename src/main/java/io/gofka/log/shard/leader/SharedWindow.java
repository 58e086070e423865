package io.gofka.log.shard.leader;

/**
 * Unacknowledged bytes that the partitions of a shard may have in flight to one follower, beyond
 * their own windows. With these bytes, a single partition can fill a link with a long round trip.
 * Partitions that borrow at the same time get equal shares.
 */
final class SharedWindow {
  /**
   * With a partition's own window, this fits into the HTTP/2 window of the stream. It also fits
   * twice into what a follower's shard queues before it pauses its streams.
   */
  static final int BYTES = 6 << 20;

  private long borrowedBytes;
  private int borrowers;

  /** How much a partition may borrow in all, if it has borrowed {@code ownBytes} so far. */
  long allowedBytes(long ownBytes) {
    long share = BYTES / (ownBytes > 0 ? borrowers : borrowers + 1);
    long leftByOthers = BYTES - (borrowedBytes - ownBytes);
    return Math.max(0, Math.min(share, leftByOthers));
  }

  /** The bytes that a partition has borrowed have changed. */
  void onBorrowed(long beforeBytes, long nowBytes) {
    borrowedBytes += nowBytes - beforeBytes;
    borrowers += Long.signum(nowBytes) - Long.signum(beforeBytes);
  }
}
