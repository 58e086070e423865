package io.gofka.log.shard.table;

import io.gofka.common.ErrorCode;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.LeaderReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A partition that this broker leads, during one leader epoch, with the requests that wait for its
 * followers.
 */
public final class LedPartition {
  private final LeaderReplica replica;
  private final ParkedAppends parked = new ParkedAppends();
  private final List<PendingDeletion> deletions = new ArrayList<>(0);
  private boolean retryDue;
  private int missingMarkers;
  private Optional<IsrChange> withheld = Optional.empty();

  /**
   * A deletion of records that waits for the other replicas.
   *
   * @param deadlineMs monotonic; the request times out then
   */
  public record PendingDeletion(long offset, long deadlineMs, Outcome outcome) {
    public interface Outcome {
      void tell(ErrorCode error, long lowWatermark);
    }
  }

  public LedPartition(LeaderReplica replica, int missingMarkers) {
    this.replica = replica;
    this.missingMarkers = missingMarkers;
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

  public List<PendingDeletion> deletions() {
    return deletions;
  }

  /** Whether a request with a timeout is waiting. */
  public boolean isWaitedFor() {
    return !parked.isEmpty() || !deletions.isEmpty();
  }

  /**
   * Keeps the proposal back while markers are missing, and returns whether it has done so. A
   * proposal ends the recovery from an unclean election, and no leader looks for a forgotten
   * transaction after that.
   */
  public boolean withhold(IsrChange proposal) {
    if (missingMarkers > 0) {
      withheld = Optional.of(proposal);
    }
    return missingMarkers > 0;
  }

  /** Returns the withheld proposal once all missing markers are written. */
  public Optional<IsrChange> onMarkersWritten(int count) {
    missingMarkers -= count;
    return missingMarkers == 0 ? withheld : Optional.empty();
  }

  /** True for the first caller, which has to set the timer. */
  public boolean takeRetryTimer() {
    boolean take = !retryDue;
    retryDue = true;
    return take;
  }

  public void retryTimerFired() {
    retryDue = false;
  }
}
