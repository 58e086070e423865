package io.gofka.metadata.raft;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * The state of the quorum as one replica sees it. Only the leader knows the state of the others.
 *
 * @param leaderNodeId empty when none is known
 * @param highWatermark first index that is not known to be committed
 * @param logStartIndex first index that is still in the log
 * @param logEndIndex the index that the next entry gets
 * @param voters the configuration in use, committed or not
 * @param replicas the leader and the replicas it sends to; empty when this replica isn't the leader
 */
public record QuorumState(
    Role role,
    long term,
    String leaderNodeId,
    long highWatermark,
    long logStartIndex,
    long logEndIndex,
    VoterSet voters,
    List<Replica> replicas) {
  /** In place of a time: the replica has not answered yet. */
  public static final long NEVER_MS = Long.MIN_VALUE;

  /** In place of the directory id of a voter that is not bound to one and has not answered yet. */
  public static final UUID UNKNOWN_DIRECTORY = new UUID(0, 0);

  /** The roles of a replica; {@code RaftCore} lists the transitions. */
  public enum Role {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER,
    /** Its storage has failed, and it has stopped taking part. */
    FAILED
  }

  public QuorumState {
    Objects.requireNonNull(role, "role");
    replicas = List.copyOf(replicas);
  }

  /**
   * What the leader knows about a replica.
   *
   * @param logEndIndex the first index that the replica is not known to have; 0 when nothing is
   *     known
   * @param lastFetchMs monotonic time at which it last answered; now for the leader itself
   * @param lastCaughtUpMs monotonic time at which it last had the leader's whole log
   */
  public record Replica(
      ReplicaKey key, boolean voter, long logEndIndex, long lastFetchMs, long lastCaughtUpMs) {}
}
