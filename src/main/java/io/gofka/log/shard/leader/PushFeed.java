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
  /** Limit for one partition and follower; the last push may exceed it. */
  static final int WINDOW_BYTES = 1 << 20;

  private final ShardPartition partition;
  private final int followerId;
  private final int leaderEpoch;
  private final long session;
  private final Deque<Sent> unacknowledged = new ArrayDeque<>();
  private long unacknowledgedBytes;
  private long nextOffset;
  private boolean queued;
  private boolean reading;
  private boolean held;
  private boolean ended;
  private long sentHighWatermark = -1;
  private long sentLogStart = -1;

  private record Sent(long endOffset, int bytes) {}

  PushFeed(
      ShardPartition partition, int followerId, int leaderEpoch, long session, long fromOffset) {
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
    return unacknowledgedBytes == 0 || unacknowledgedBytes + bytes <= WINDOW_BYTES;
  }

  /** Whether the window is full, so that the follower has to acknowledge something first. */
  boolean isFull() {
    return unacknowledgedBytes >= WINDOW_BYTES;
  }

  void pushed(long endOffset, int bytes) {
    nextOffset = endOffset;
    unacknowledgedBytes += bytes;
    unacknowledged.add(new Sent(endOffset, bytes));
  }

  void acked(long endOffset) {
    while (!unacknowledged.isEmpty() && unacknowledged.peek().endOffset() <= endOffset) {
      unacknowledgedBytes -= unacknowledged.poll().bytes();
    }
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
  }

  /** Whether these values are new to the follower; the caller is going to send them. */
  boolean markSent(long highWatermark, long logStartOffset) {
    boolean isNew = highWatermark > sentHighWatermark || logStartOffset > sentLogStart;
    sentHighWatermark = Math.max(sentHighWatermark, highWatermark);
    sentLogStart = Math.max(sentLogStart, logStartOffset);
    return isNew;
  }
}
