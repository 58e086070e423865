package io.gofka.metadata.raft.core;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.ReplicaKey;
import java.util.Locale;
import java.util.Objects;

/**
 * A replica's identity, timeouts and limits.
 *
 * @param address where other nodes reach it; after a change, the leader updates the configuration
 * @param electionTimeoutMs time without contact to the leader after which a follower starts an
 *     election, following another random delay of at most the same length; a leader without contact
 *     to a majority for this time steps down
 * @param heartbeatMs time between two heartbeats of a leader
 * @param maxAppendBytes payload in one append, unless a single entry is larger
 * @param maxInflightAppends unanswered appends with entries for one replica
 * @param snapshotChunkBytes content in one chunk of a snapshot
 * @param maxSnapshotBytes a larger snapshot from the leader is refused
 * @param entriesKeptBehindSnapshot entries that stay in the log although a snapshot includes them,
 *     so that a replica which is slightly behind doesn't need the snapshot
 * @param maxUncommittedEntries proposals that are not committed, or not on the leader's disk yet;
 *     further ones are refused
 * @param maxUncommittedBytes payload of these, unless a single one is larger
 * @param maxPendingReads reads that wait for a majority; further ones are refused
 * @param maxObservers observers that a leader sends the log to; further ones are ignored
 * @param catchUpTimeoutMs time within which a new voter must catch up
 * @param wantedVoters as long as there are fewer voters, controllers that follow the log get a vote
 *     without a request; 0 for never
 */
public record RaftSettings(
    ReplicaKey self,
    HostPort address,
    long electionTimeoutMs,
    long heartbeatMs,
    int maxAppendBytes,
    int maxInflightAppends,
    int snapshotChunkBytes,
    long maxSnapshotBytes,
    int entriesKeptBehindSnapshot,
    int maxUncommittedEntries,
    long maxUncommittedBytes,
    int maxPendingReads,
    int maxObservers,
    long catchUpTimeoutMs,
    int wantedVoters) {

  public RaftSettings {
    Objects.requireNonNull(self, "self");
    Objects.requireNonNull(address, "address");
    if (heartbeatMs < 1 || electionTimeoutMs < 2 * heartbeatMs) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "an election timeout of %d ms needs heartbeats of at most half of it, not %d ms",
              electionTimeoutMs,
              heartbeatMs));
    }
    if (maxAppendBytes < 1 || maxInflightAppends < 1 || snapshotChunkBytes < 1) {
      throw new IllegalArgumentException("the limits for sending must be positive");
    }
  }

  /** The settings for a quorum of controllers. */
  public static RaftSettings of(
      ReplicaKey self, HostPort address, long electionTimeoutMs, long heartbeatMs) {
    return new RaftSettings(
        self,
        address,
        electionTimeoutMs,
        heartbeatMs,
        1024 * 1024,
        64,
        1024 * 1024,
        1024L * 1024 * 1024,
        1000,
        10_000,
        64L * 1024 * 1024,
        10_000,
        64,
        60_000,
        0);
  }

  /** The same settings with another number of {@code wantedVoters}. */
  public RaftSettings wanting(int voters) {
    return new RaftSettings(
        self,
        address,
        electionTimeoutMs,
        heartbeatMs,
        maxAppendBytes,
        maxInflightAppends,
        snapshotChunkBytes,
        maxSnapshotBytes,
        entriesKeptBehindSnapshot,
        maxUncommittedEntries,
        maxUncommittedBytes,
        maxPendingReads,
        maxObservers,
        catchUpTimeoutMs,
        voters);
  }
}
