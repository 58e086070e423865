package io.gofka.log.shard.leader;

import io.gofka.log.shard.table.ShardPartition;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * How far one follower of one partition has been pushed in its session. Unacknowledged bytes are
 * limited by a window: when it is full, nothing more is pushed until the follower acknowledges
 * records.
 */
final class PushFeed {
  /**
   * What each partition may have in flight to a follower, whatever the other partitions do. More is
   * borrowed from the {@link SharedWindow}. The last push may exceed the window.
   */
  static final int WINDOW_BYTES = 1 << 20;

  private final ShardPartition partition;
  private final int followerId;
  private final int leaderEpoch;
  private final long session;
  private final SharedWindow shared;
  private final Deque<Sent> unacknowledged = new ArrayDeque<>();
  private long unacknowledgedBytes;
  private long borrowedBytes;
  private long nextOffset;
  private boolean queued;
  private boolean reading;
  private boolean held;
  private boolean ended;
  private long sentHighWatermark = -1;
  private long sentLogStart = -1;

  private record Sent(long endOffset, int bytes) {}

  PushFeed(
      ShardPartition partition,
      int followerId,
      int leaderEpoch,
      long session,
      long fromOffset,
      SharedWindow shared) {
    this.shared = shared;
    this.partition = partition;
    this.followerId = followerId;
    this.leaderEpoch = leaderEpoch;
    this.session = session;
    this.nextOffset = fromOffset;
  }

  ShardPartition partition() {
    return partition;
  }

  int followerId() {
    return followerId;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  long session() {
    return session;
  }

  /** The first offset that was not pushed yet. */
  long nextOffset() {
    return nextOffset;
  }

  boolean hasRoomFor(int bytes) {
    return unacknowledgedBytes == 0 || unacknowledgedBytes + bytes <= windowBytes();
  }

  /** Whether the window is full, so that the follower has to acknowledge something first. */
  boolean isFull() {
    return unacknowledgedBytes >= windowBytes();
  }

  private long windowBytes() {
    return WINDOW_BYTES + (mayBeThrottled() ? 0 : shared.allowedBytes(borrowedBytes));
  }

  /**
   * A throttled follower keeps the pushes in memory until its quota allows them. Too many waiting
   * pushes would pause the stream for all partitions.
   */
  private boolean mayBeThrottled() {
    return partition.config().followerThrottled().contains(partition.id().partition(), followerId)
        && !partition.image().isr().contains(followerId);
  }

  /** A full window counts as one borrowed byte, so that the other partitions leave it a share. */
  private void updateBorrowed() {
    long now = ended ? 0 : Math.max(0, unacknowledgedBytes - WINDOW_BYTES + 1);
    shared.onBorrowed(borrowedBytes, now);
    borrowedBytes = now;
  }

  void pushed(long endOffset, int bytes) {
    nextOffset = endOffset;
    unacknowledgedBytes += bytes;
    unacknowledged.add(new Sent(endOffset, bytes));
    updateBorrowed();
  }

  void acked(long endOffset) {
    while (!unacknowledged.isEmpty() && unacknowledged.peek().endOffset() <= endOffset) {
      unacknowledgedBytes -= unacknowledged.poll().bytes();
    }
    updateBorrowed();
  }

  /**
   * Whether it is waiting: for its turn to read from the file, for a worker that loads data, or for
   * the throttle.
   */
  boolean isBusy() {
    return queued || reading || held;
  }

  void held(boolean now) {
    held = now;
  }

  boolean isReading() {
    return reading;
  }

  void queued(boolean now) {
    queued = now;
  }

  void reading(boolean now) {
    reading = now;
  }

  boolean isEnded() {
    return ended;
  }

  void end() {
    ended = true;
    updateBorrowed();
  }

  /** Whether these values are new to the follower; the caller is going to send them. */
  boolean markSent(long highWatermark, long logStartOffset) {
    boolean isNew = highWatermark > sentHighWatermark || logStartOffset > sentLogStart;
    sentHighWatermark = Math.max(sentHighWatermark, highWatermark);
    sentLogStart = Math.max(sentLogStart, logStartOffset);
    return isNew;
  }
}
