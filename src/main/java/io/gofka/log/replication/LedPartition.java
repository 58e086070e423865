package io.gofka.log.replication;

import io.gofka.common.ErrorCode;
import io.gofka.log.replica.LeaderReplica;
import java.util.ArrayList;
import java.util.List;

/**
 * A partition that this broker leads, during one leader epoch, with the requests that wait for its
 * followers.
 */
public final class LedPartition {
  private final LeaderReplica replica;
  private final ParkedAppends parked = new ParkedAppends();
  private final List<PendingDeletion> deletions = new ArrayList<>(0);
  private boolean retryDue;

  /**
   * A deletion of records that waits for the other replicas.
   *
   * @param deadlineMs monotonic; the request times out then
   */
  record PendingDeletion(long offset, long deadlineMs, Outcome outcome) {
    interface Outcome {
      void tell(ErrorCode error, long lowWatermark);
    }
  }

  LedPartition(LeaderReplica replica) {
    this.replica = replica;
  }

  public LeaderReplica replica() {
    return replica;
  }

  public int leaderEpoch() {
    return replica.leaderEpoch();
  }

  public ParkedAppends parked() {
    return parked;
  }

  List<PendingDeletion> deletions() {
    return deletions;
  }

  /** Whether a request with a timeout is waiting. */
  boolean isWaitedFor() {
    return !parked.isEmpty() || !deletions.isEmpty();
  }

  /** True for the first caller, which has to set the timer. */
  boolean takeRetryTimer() {
    boolean take = !retryDue;
    retryDue = true;
    return take;
  }

  void retryTimerFired() {
    retryDue = false;
  }
}
