package io.gofka.log.replication;

import io.gofka.log.replica.FollowerReplica;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.metadata.image.TierPointer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A partition that this broker follows, during one leader epoch, with the steps that are still to
 * be done with its log.
 */
public final class FollowedPartition {
  private final int leaderId;
  private final int leaderEpoch;
  private final FollowerReplica replica;
  private final Deque<Step> steps = new ArrayDeque<>(0);
  private boolean underWay;
  private boolean proceeding;
  private long timerDueMs = Long.MAX_VALUE;

  /** A step that changes or syncs the log; one is done at a time. */
  sealed interface Step {}

  /** Append these records; they are retained until then. */
  record Append(Pushed pushed) implements Step {}

  /** Make the whole log durable. */
  record Sync() implements Step {}

  record TruncateTo(long offset, boolean belowHighWatermark) implements Step {}

  record TruncateFullyAndStartAt(long offset) implements Step {}

  record ReplicateAgain() implements Step {}

  record Adopt(TierPointer pointer) implements Step {}

  FollowedPartition(int leaderId, int leaderEpoch, FollowerReplica replica) {
    this.leaderId = leaderId;
    this.leaderEpoch = leaderEpoch;
    this.replica = replica;
  }

  int leaderId() {
    return leaderId;
  }

  public int leaderEpoch() {
    return leaderEpoch;
  }

  public FollowerReplica replica() {
    return replica;
  }

  Deque<Step> steps() {
    return steps;
  }

  /** Whether a step is in progress. */
  boolean isUnderWay() {
    return underWay;
  }

  void underWay(boolean now) {
    underWay = now;
  }

  /** Whether a caller further up the stack is already working through the steps. */
  boolean isProceeding() {
    return proceeding;
  }

  void proceeding(boolean now) {
    proceeding = now;
  }

  /**
   * Whether the caller has to set a timer for this time (monotonic), because no earlier one is set.
   */
  boolean takeTimer(long dueMs) {
    boolean take = dueMs < timerDueMs;
    timerDueMs = Math.min(timerDueMs, dueMs);
    return take;
  }

  void timerFired(long dueMs) {
    if (timerDueMs == dueMs) {
      timerDueMs = Long.MAX_VALUE;
    }
  }
}
