package io.gofka.metadata.raft.core;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import java.util.List;
import java.util.Optional;

/**
 * Configuration changes that a leader makes without a request:
 *
 * <ul>
 *   <li>A voter without a directory id gets it when it first answers with a directory that took
 *       part in forming the quorum (KIP-853). This doesn't change the voters, since there was only
 *       one such directory for that node.
 *   <li>A voter whose address has changed gets the new one.
 *   <li>The first configuration is in no log. It is appended if one of its voters has joined the
 *       cluster without learning that configuration, because that voter can't stand for election.
 *   <li>A voter that was absent when the quorum was formed starts with a new directory. This can't
 *       be distinguished from a voter that has voted and lost its disk before its directory id was
 *       stored. So the voter is first replaced by a reserved seat, and added again with the new
 *       directory when that has caught up. The majorities of these two changes overlap; with a
 *       replacement in one step, a majority with the old directory and one with the new directory
 *       might have no voter in common.
 *   <li>While there are fewer voters than {@link RaftSettings#wantedVoters}, a controller that has
 *       caught up becomes one. If a voter of its name exists, its directory was emptied, and
 *       somebody must remove the lost voter first: only people can know that it is lost for good. A
 *       controller whose vote was taken away doesn't get it back. For one that got its vote after
 *       the quorum was formed, this is known until the next snapshot.
 * </ul>
 */
final class VoterMaintenance {
  private final ReplicaState state;
  private final Replicas replicas;

  VoterMaintenance(ReplicaState state, Replicas replicas) {
    this.state = state;
    this.replicas = replicas;
  }

  /**
   * The configuration to append now, if a change is needed. Called when the current one is
   * committed.
   */
  Optional<VoterSet> due(long nowMs) {
    VoterSet now = state.log.voters();
    VoterSet described = described(now);
    if (!described.equals(now) || isUnknownToAVoter()) {
      return Optional.of(described);
    }
    return withSeatTaken(now, nowMs)
        .or(() -> withSeatVacated(now, nowMs))
        .or(() -> withWantedVoter(now, nowMs));
  }

  private boolean isUnknownToAVoter() {
    return state.log.votersIndex() < 0
        && replicas.voters().stream().anyMatch(voter -> voter.heard() && !voter.formed());
  }

  private VoterSet described(VoterSet now) {
    VoterSet described = now;
    for (Voter voter : now.voters().values()) {
      boolean self = voter.nodeId().equals(state.self().nodeId());
      if (self && !state.mayVote()) {
        continue;
      }
      Optional<ReplicaKey> key =
          self
              ? Optional.of(state.self())
              : replicas.voter(voter.nodeId()).filter(Progress::heard).flatMap(Progress::key);
      Optional<HostPort> address =
          self
              ? Optional.of(state.settings.address())
              : replicas.voter(voter.nodeId()).flatMap(Progress::address);
      Voter known = voter.at(address.orElse(voter.address()));
      if (voter.directoryId().isEmpty() && key.isPresent()) {
        known = known.boundTo(key.get().directoryId());
      }
      if (!known.equals(voter)) {
        described = described.with(known);
      }
    }
    return described;
  }

  private Optional<VoterSet> withSeatTaken(VoterSet now, long nowMs) {
    for (Progress observer : replicas.observers()) {
      if (now.reserved().containsKey(observer.nodeId) && isReady(observer, nowMs)) {
        return Optional.of(now.with(asVoter(observer)));
      }
    }
    return Optional.empty();
  }

  private static Voter asVoter(Progress observer) {
    return new Voter(
        observer.nodeId,
        observer.key().map(ReplicaKey::directoryId),
        observer.address().orElseThrow());
  }

  private Optional<VoterSet> withWantedVoter(VoterSet now, long nowMs) {
    int missing = state.settings.wantedVoters() - now.voters().size() - now.reserved().size();
    if (missing <= 0) {
      return Optional.empty();
    }
    List<Progress> ready =
        replicas.observers().stream()
            .filter(observer -> isFree(observer.nodeId, now) && !isRemoved(observer))
            .filter(observer -> isReady(observer, nowMs))
            .toList();
    if (ready.isEmpty()) {
      return Optional.empty();
    }
    VoterSet larger = now.with(asVoter(ready.get(0)));
    // The new one counts for the majority at once, so the others alone must be enough. A single
    // voter can't be; it waits until a third one can follow at once.
    boolean enough =
        now.voters().size() == 1
            ? ready.size() >= Math.min(missing, 2)
            : answering(now, nowMs) >= larger.majority();
    return enough ? Optional.of(larger) : Optional.empty();
  }

  private boolean isFree(String nodeId, VoterSet now) {
    return !now.voters().containsKey(nodeId)
        && !now.reserved().containsKey(nodeId)
        && !nodeId.equals(state.self().nodeId());
  }

  /** All directories that formed the quorum had a vote. */
  private boolean isRemoved(Progress observer) {
    return observer.formed()
        || observer.key().filter(key -> state.log.hadVote(key, observer.formed())).isPresent();
  }

  private Optional<VoterSet> withSeatVacated(VoterSet now, long nowMs) {
    for (Progress observer : replicas.observers()) {
      Voter voter = now.voters().get(observer.nodeId);
      boolean vacant =
          voter != null
              && voter.directoryId().isEmpty()
              && !voter.nodeId().equals(state.self().nodeId())
              && replicas.voter(observer.nodeId).filter(Progress::heard).isEmpty();
      if (vacant && isReady(observer, nowMs)) {
        VoterSet without = now.withSeatFor(observer.nodeId);
        if (answering(without, nowMs) >= without.majority()) {
          return Optional.of(without);
        }
      }
    }
    return Optional.empty();
  }

  private boolean isReady(Progress observer, long nowMs) {
    return observer.address().isPresent() && isRecent(observer.caughtUpMs(), nowMs);
  }

  /** How many of these voters are currently answering. */
  private long answering(VoterSet voters, long nowMs) {
    return voters.voters().keySet().stream()
        .filter(
            name ->
                name.equals(state.self().nodeId())
                    || replicas
                        .voter(name)
                        .filter(p -> p.heard() && isRecent(p.lastContactMs(), nowMs))
                        .isPresent())
        .count();
  }

  private boolean isRecent(long timeMs, long nowMs) {
    return timeMs != QuorumState.NEVER_MS && nowMs - timeMs < state.settings.electionTimeoutMs();
  }
}
