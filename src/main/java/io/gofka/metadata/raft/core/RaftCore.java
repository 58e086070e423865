package io.gofka.metadata.raft.core;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.QuorumState.Role;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.core.RaftMessage.AppendRequest;
import io.gofka.metadata.raft.core.RaftMessage.FollowRequest;
import io.gofka.metadata.raft.core.RaftMessage.LeaderHint;
import io.gofka.metadata.raft.core.RaftMessage.SnapshotChunk;
import io.gofka.metadata.raft.core.RaftMessage.TransferNow;
import io.gofka.metadata.raft.core.RaftMessage.VoteReply;
import io.gofka.metadata.raft.core.RaftMessage.VoteRequest;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * One replica of the metadata log: Raft as in Ongaro's dissertation ("Consensus: Bridging Theory
 * and Practice", 2014). Section numbers in this package refer to it.
 *
 * <p>Confined to one thread, without I/O, clock or randomness of its own: the owner passes in each
 * event with the monotonic time (ms) and carries out the returned effects in order. Messages are
 * returned only when the state they depend on is durable ({@link Outbox}), so the owner can send
 * them at once.
 *
 * <p>A method throws {@link IllegalStateException} when an invariant is violated. The replica has
 * then failed, as after {@link #onStorageFailed}; the owner calls that method to get the final
 * effects.
 *
 * <p>Roles and transitions:
 *
 * <pre>
 * FOLLOWER       no leader for an election timeout, and has a vote    → PRE_CANDIDATE
 *                the leader asks it to take over (§3.10)              → CANDIDATE
 * PRE_CANDIDATE  a majority would vote for it (§9.6)                  → CANDIDATE, next term
 *                no majority within a timeout                         → PRE_CANDIDATE, again
 * CANDIDATE      a majority has voted for it (§3.4)                   → LEADER
 *                no majority within a timeout                         → PRE_CANDIDATE
 * LEADER         hears no majority for an election timeout (§6.2),
 *                or its removal from the voters is committed (§4.2.2) → FOLLOWER
 * any of these   a higher term, or a leader of its term               → FOLLOWER
 *                the storage has failed                               → FAILED, for good
 * </pre>
 *
 * <p>Three rules together prevent unnecessary elections: pre-vote (a replica that can't win doesn't
 * increase the term), leader stickiness (a replica that hears from the leader votes for no other,
 * §4.2.3) and check quorum (a leader without contact to a majority steps down, so that stickiness
 * can't protect a leader that can't commit). If a replica still reaches a higher term, it rejects
 * the leader's appends with that term. The leader then steps down and wins the next election, and
 * the replica follows it again.
 *
 * <p>{@link Membership}, {@link VoterMaintenance} and {@link Voter#isVotedBy} define the voters.
 * Every replica answers vote requests, even if it isn't a voter in its own configuration: a new
 * voter may not have received that entry yet (§4.2.1). The candidate counts only the votes of
 * voters in its configuration.
 */
public final class RaftCore {
  private final ReplicaState state;
  private final LogReceiver receiver;
  private final Roles roles;
  private VoterSet votersTold = VoterSet.EMPTY;

  /**
   * @param random seeded by the owner; randomizes the election timeouts
   * @throws IllegalStateException when the recovered state is inconsistent
   */
  public RaftCore(
      RaftSettings settings, RecoveredState recovered, RandomGenerator random, long nowMs) {
    this.state = new ReplicaState(settings, recovered);
    this.receiver = new LogReceiver(state);
    this.roles = new Roles(state, receiver, random, nowMs);
  }

  /** Called once, before all other methods: delivers what is known to be committed. */
  public List<RaftEffect> start(long nowMs) {
    if (state.log.contradictsSnapshot()) {
      state.out.truncate(0);
    }
    state.log.snapshot().ifPresent(state::commitSnapshot);
    roles.start(nowMs);
    return effects();
  }

  /** When {@link #onTick} must be called next; {@link Long#MAX_VALUE} for never. */
  public long nextDeadlineMs() {
    return roles.nextDeadlineMs();
  }

  /** May be called at any time; does what is due. */
  public List<RaftEffect> onTick(long nowMs) {
    return handle(() -> roles.onTick(nowMs));
  }

  /** Messages, also those of other terms, may be lost, duplicated, late and out of order. */
  public List<RaftEffect> onMessage(ReplicaKey from, RaftMessage message, long nowMs) {
    boolean namesake = from.nodeId().equals(state.self().nodeId());
    if (state.role() == Role.FAILED || namesake) {
      return List.of();
    }
    return handle(
        () -> {
          // The term of a vote request counts only if the candidate may win.
          if (!(message instanceof VoteRequest) && message.term() > state.term()) {
            roles.becomeFollower(message.term(), nowMs); // §3.3
          }
          dispatch(from, message, nowMs);
        });
  }

  private void dispatch(ReplicaKey from, RaftMessage message, long nowMs) {
    switch (message) {
      case AppendRequest request -> {
        if (roles.follows(from, request.term(), request.prevIndex(), nowMs)) {
          receiver.onAppend(from, request);
        }
      }
      case SnapshotChunk chunk -> {
        if (roles.follows(from, chunk.term(), -1, nowMs)) {
          receiver.onChunk(from, chunk);
        }
      }
      case RaftMessage.Reply reply -> roles.onReply(from, reply, nowMs);
      case VoteReply reply -> roles.onVoteReply(from, reply, nowMs);
      case TransferNow order -> roles.onTransferNow(from, order, nowMs);
      case FollowRequest request -> roles.onFollowRequest(from, request, nowMs);
      case LeaderHint hint -> roles.onLeaderHint(hint);
      case VoteRequest request -> roles.onVoteRequest(from, request, nowMs);
    }
  }

  /** Every Persist up to this one is durable. */
  public List<RaftEffect> onPersisted(long sequence, long nowMs) {
    if (state.role() == Role.FAILED) {
      return List.of();
    }
    return handle(
        () -> {
          state.out.onPersisted(sequence);
          if (state.out.takeDurableSnapshot()) {
            state.out.add(new RaftEffect.DropPrefix(state.log.firstIndex()));
          }
          receiver.onPersisted();
          roles.onPersisted(nowMs);
        });
  }

  /**
   * A write has failed. The content of the disk is unknown, so this replica stops voting,
   * acknowledging and leading, and the others continue without it.
   */
  public List<RaftEffect> onStorageFailed(long nowMs) {
    fail();
    return state.out.drain();
  }

  /**
   * Another node's process has ended. If it was the leader, the election starts without waiting for
   * the timeout. A mistake is harmless: replicas that still hear from the leader refuse their
   * votes.
   */
  public List<RaftEffect> onPeerUnreachable(String nodeId, long nowMs) {
    return handle(() -> roles.onPeerUnreachable(nodeId, nowMs));
  }

  /** The latest term that this replica knows. */
  public long term() {
    return state.term();
  }

  /** The index that the next proposal gets while this node leads. */
  public long nextIndex() {
    return state.log.lastIndex() + 1;
  }

  /**
   * Appends to the log of the quorum.
   *
   * @param payload on the heap, never changed
   * @throws ApiException NOT_CONTROLLER when this replica isn't the leader, is transferring the
   *     leadership, or too many proposals are waiting; KAFKA_STORAGE_ERROR after the storage has
   *     failed. The entry was not proposed then.
   */
  public Proposal propose(ByteBuf payload, long nowMs) {
    if (state.role() == Role.FAILED) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR, "the metadata log of " + name() + " has failed");
    }
    Leader leader =
        roles
            .leading()
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.NOT_CONTROLLER, name() + " is not the active controller"));
    leader.requireRoomFor(payload);
    long index = state.log.lastIndex() + 1;
    return new Proposal(state.term(), index, handle(() -> leader.propose(payload, nowMs)));
  }

  /**
   * The state machine has taken a snapshot of its state after a delivered entry (§5.1). Ignored
   * when it is not newer than the last snapshot.
   *
   * @param content on the heap, never changed
   */
  public List<RaftEffect> snapshotTaken(long index, ByteBuf content, long nowMs) {
    if (state.role() == Role.FAILED) {
      return List.of();
    }
    if (index > state.commitIndex()) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT, "snapshot at %d, delivered up to %d", index, state.commitIndex()));
    }
    OptionalLong term = state.log.termAt(index);
    boolean newer = state.log.snapshot().map(s -> index > s.meta().index()).orElse(true);
    if (newer && index >= 0) {
      SnapshotMeta meta =
          new SnapshotMeta(
              index, term.orElseThrow(), state.log.votersAt(index), content.readableBytes());
      Snapshot snapshot = new Snapshot(meta, content);
      state.log.compact(snapshot, state.settings.entriesKeptBehindSnapshot());
      state.out.persist(snapshot);
    }
    return effects();
  }

  /**
   * A linearizable read without a log entry (§6.4): answered by ReadReady or ReadFailed with this
   * id.
   */
  public List<RaftEffect> requestRead(long id, long nowMs) {
    return handle(
        () ->
            roles
                .leading()
                .ifPresentOrElse(
                    leader -> leader.requestRead(id, nowMs),
                    () -> state.out.add(new RaftEffect.ReadFailed(id))));
  }

  /**
   * Makes an observer a voter once it has caught up (§4.2.1): answered by VoterChangeDone or
   * VoterChangeFailed with this id: NOT_CONTROLLER, DUPLICATE_VOTER, INVALID_REQUEST when no such
   * replica follows the log, REQUEST_TIMED_OUT when another change is in progress or the replica
   * doesn't catch up.
   */
  public List<RaftEffect> addVoter(long id, ReplicaKey replica, long nowMs) {
    return handle(
        () -> activeLeader(id).ifPresent(leader -> leader.addVoter(id, replica, false, nowMs)));
  }

  /**
   * The same, answered when the change is in this leader's log (KIP-1186): it may still be lost.
   * For a replica whose acknowledgement is needed to commit the change, but that waits for this
   * answer first.
   */
  public List<RaftEffect> beginAddingVoter(long id, ReplicaKey replica, long nowMs) {
    return handle(
        () -> activeLeader(id).ifPresent(leader -> leader.addVoter(id, replica, true, nowMs)));
  }

  /**
   * Removes a voter or a reserved seat; a leader may remove itself (§4.2.2). Answered by
   * VoterChangeDone or VoterChangeFailed with this id: NOT_CONTROLLER, VOTER_NOT_FOUND,
   * INVALID_REQUEST for the last voter, REQUEST_TIMED_OUT when another change is in progress.
   *
   * @param directoryId of the voter; empty for any
   */
  public List<RaftEffect> removeVoter(
      long id, String nodeId, Optional<UUID> directoryId, long nowMs) {
    return handle(
        () -> {
          activeLeader(id).ifPresent(leader -> leader.removeVoter(id, nodeId, directoryId, nowMs));
          roles.maybeResign(nowMs);
        });
  }

  private Optional<Leader> activeLeader(long id) {
    if (state.active()) {
      return roles.leading();
    }
    state.out.add(
        new RaftEffect.VoterChangeFailed(
            id, ErrorCode.NOT_CONTROLLER, name() + " is not the active controller"));
    return Optional.empty();
  }

  /**
   * Transfers the leadership (§3.10), by default to the voter with the longest log. Until the
   * transfer ends, no entries can be proposed; if it doesn't succeed within an election timeout,
   * this replica continues as leader. No effect when it isn't the leader or is the only voter.
   */
  public List<RaftEffect> transferLeadership(Optional<String> toNodeId, long nowMs) {
    if (state.active()) {
      roles.leading().orElseThrow().handover.begin(toNodeId, nowMs);
    }
    return effects();
  }

  /** Nodes that may know the leader. A replica that may not stand for election asks them. */
  public List<RaftEffect> onContacts(Set<String> nodeIds, long nowMs) {
    roles.addContacts(nodeIds, nowMs);
    return effects();
  }

  /**
   * Nodes of other clusters refuse this node by its cluster id. So this replica may also ask its
   * contacts as a voter, after each failed election: it may have been removed without learning it.
   */
  public void onClusterIdKnown() {
    roles.onClusterIdKnown();
  }

  /** The state of the quorum as this replica sees it. */
  public QuorumState state(long nowMs) {
    return new QuorumState(
        state.role(),
        state.term(),
        state.leader().map(ReplicaKey::nodeId).orElse(""),
        state.commitIndex() + 1,
        state.log.firstIndex(),
        state.log.lastIndex() + 1,
        state.log.voters(),
        roles.leading().map(leader -> leader.describe(nowMs)).orElse(List.of()));
  }

  /** The same for people, with more. */
  public RaftReport report(long nowMs) {
    return new RaftReport(
        state(nowMs),
        state.log.snapshot().map(snapshot -> snapshot.meta().index()).orElse(-1L),
        roles.history().latest(),
        nowMs);
  }

  private String name() {
    return state.self().nodeId();
  }

  /**
   * Handles an event. If an invariant is violated, all effects of the event are dropped and this
   * replica fails: that is safer than to continue and lose committed entries.
   */
  private List<RaftEffect> handle(Runnable event) {
    try {
      event.run();
    } catch (RuntimeException bug) {
      fail();
      throw bug;
    }
    return effects();
  }

  private void fail() {
    state.out.discard();
    roles.becomeFailed();
  }

  private List<RaftEffect> effects() {
    if (!state.log.voters().equals(votersTold)) {
      votersTold = state.log.voters();
      state.out.add(new RaftEffect.VotersChanged(votersTold));
    }
    return state.out.drain();
  }
}
