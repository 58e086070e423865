package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.QuorumState.Role;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Snapshot;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The state that all parts of {@link RaftCore} share: term, vote, role, leader, log and commit
 * index.
 */
final class ReplicaState {
  final RaftSettings settings;
  final RaftLog log;
  final Outbox out;

  /** Whether this directory took part in forming the quorum. */
  final boolean formed;

  private HardState hard;
  private Role role = Role.FOLLOWER;
  private Optional<ReplicaKey> leader = Optional.empty();
  private boolean active;
  private long commitIndex;
  private RaftEffect.LeadershipChanged announced = new RaftEffect.LeadershipChanged(0, "", false);

  ReplicaState(RaftSettings settings, RecoveredState recovered) {
    this.settings = settings;
    this.log = new RaftLog(recovered);
    this.out = new Outbox(log);
    this.formed = recovered.formedWith().isPresent();
    this.hard = recovered.hard();
    if (hard.term() < log.lastTerm()) {
      // A log in the old format without a vote file. Its only replica opened a term at each start.
      hard = new HardState(log.lastTerm(), Optional.empty());
    }
    // A snapshot has committed entries only; whether later ones are committed is not known yet
    // (§3.8).
    this.commitIndex = log.snapshot().map(s -> s.meta().index()).orElse(-1L);
  }

  ReplicaKey self() {
    return settings.self();
  }

  long term() {
    return hard.term();
  }

  Optional<ReplicaKey> votedFor() {
    return hard.votedFor();
  }

  void enterTerm(long term) {
    if (term <= hard.term()) {
      throw new IllegalStateException(
          self() + " can't go from term " + hard.term() + " to " + term);
    }
    hard = new HardState(term, Optional.empty());
    out.persist(hard);
  }

  void voteFor(ReplicaKey candidate) {
    if (hard.votedFor().filter(voted -> !voted.equals(candidate)).isPresent()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "%s voted for %s in term %d and can't vote for %s",
              self(),
              hard.votedFor().get(),
              hard.term(),
              candidate));
    }
    hard = new HardState(hard.term(), Optional.of(candidate));
    out.persist(hard);
  }

  Role role() {
    return role;
  }

  Optional<ReplicaKey> leader() {
    return leader;
  }

  /**
   * Whether it is the leader and has committed an entry of its term, so that it knows the commit
   * index.
   */
  boolean active() {
    return active;
  }

  /** The only place where the role changes. */
  void become(Role newRole, Optional<ReplicaKey> newLeader) {
    role = newRole;
    leader = newLeader;
    active = false;
    announce();
  }

  void becomeActive() {
    active = true;
    announce();
  }

  /**
   * Announces a change of the leader at once. So a former leader learns that it has lost the
   * leadership before it gets entries that the new leader has committed.
   */
  private void announce() {
    boolean self = role == Role.LEADER && active;
    String name = role == Role.LEADER && !active ? "" : leader.map(ReplicaKey::nodeId).orElse("");
    boolean same = announced.leaderNodeId().equals(name) && announced.self() == self;
    if (!same || (!name.isEmpty() && announced.term() != term())) {
      announced = new RaftEffect.LeadershipChanged(term(), name, self);
      out.add(announced);
    }
  }

  /** Whether this replica is a voter in its latest configuration. */
  boolean mayVote() {
    return log.voters().isVoter(self(), formed);
  }

  /**
   * Whether this replica may start elections. That includes a removed voter whose removal is not
   * known to be committed: it may be the only replica with that entry, and then no other one could
   * win (§4.2.2). It doesn't count its own vote in that case.
   */
  boolean mayStand() {
    boolean removalUndecided =
        log.votersIndex() > commitIndex && log.earlierVoters().isVoter(self(), formed);
    return mayVote() || removalUndecided;
  }

  long commitIndex() {
    return commitIndex;
  }

  /** All entries up to this index are committed. The commit index never decreases. */
  void commitUpTo(long index) {
    if (index > log.lastIndex()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "entry %d can't be committed, the log of %s ends with %d",
              index,
              self(),
              log.lastIndex()));
    }
    if (index > commitIndex) {
      List<LogEntry> committed = log.between(commitIndex + 1, index + 1);
      commitIndex = index;
      out.add(new RaftEffect.Deliver(committed));
    }
  }

  /** A snapshot has replaced the log. */
  void commitSnapshot(Snapshot snapshot) {
    commitIndex = snapshot.meta().index();
    out.add(new RaftEffect.DeliverSnapshot(snapshot));
  }
}
