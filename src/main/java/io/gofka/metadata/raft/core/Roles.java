package io.gofka.metadata.raft.core;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.QuorumState.Role;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.core.RaftMessage.AppendRejected;
import io.gofka.metadata.raft.core.RaftMessage.FollowRequest;
import io.gofka.metadata.raft.core.RaftMessage.LeaderHint;
import io.gofka.metadata.raft.core.RaftMessage.TransferNow;
import io.gofka.metadata.raft.core.RaftMessage.VoteReply;
import io.gofka.metadata.raft.core.RaftMessage.VoteRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Changes the role of a replica, after timeouts, votes, and messages from leaders or later terms.
 * {@link RaftCore} lists the roles and transitions.
 */
final class Roles {
  /** Limit of nodes to ask for the leader. */
  static final int MAX_CONTACTS = 200;

  /**
   * Confirms no round. The sender of an append from an earlier term may be the leader of this term
   * again, with new round numbers; its old number could wrongly confirm later reads (§6.4).
   */
  private static final long NO_ROUND = 0;

  private final ReplicaState state;
  private final LogReceiver receiver;
  private final RandomGenerator random;
  private final Election election;
  private final Set<String> contacts = new TreeSet<>();
  private final ElectionHistory history;
  private Optional<Leader> leading = Optional.empty();
  private boolean isClusterIdKnown;
  private long leaderHeardMs;
  private long silenceAtMs;
  private long introductionAtMs;

  Roles(ReplicaState state, LogReceiver receiver, RandomGenerator random, long nowMs) {
    this.state = state;
    this.receiver = receiver;
    this.random = random;
    this.election = new Election(state, random);
    this.history = new ElectionHistory(state.self().nodeId(), nowMs);
    this.leaderHeardMs = nowMs;
    this.silenceAtMs = nowMs;
    this.introductionAtMs = nowMs;
  }

  /** Present while this replica is the leader. */
  Optional<Leader> leading() {
    return leading;
  }

  ElectionHistory history() {
    return history;
  }

  void start(long nowMs) {
    boolean alone = state.mayVote() && state.log.voters().voters().size() == 1;
    if (alone || !state.mayStand()) {
      onSilence(nowMs);
    } else {
      // No leader was heard since the start, so waiting is useless; pre-vote protects a running
      // leader.
      silenceAtMs = nowMs + staggerMs();
    }
  }

  long nextDeadlineMs() {
    return switch (state.role()) {
      case FOLLOWER -> silenceAtMs;
      case PRE_CANDIDATE, CANDIDATE -> election.nextDeadlineMs();
      case LEADER -> leading.orElseThrow().nextDeadlineMs();
      case FAILED -> Long.MAX_VALUE;
    };
  }

  void onTick(long nowMs) {
    switch (state.role()) {
      case FOLLOWER -> {
        if (nowMs >= silenceAtMs) {
          noteSilence(nowMs);
          onSilence(nowMs);
        }
      }
      case PRE_CANDIDATE, CANDIDATE -> {
        if (election.isOver(nowMs)) {
          maybeAskContactsAsVoter();
          becomePreCandidate(nowMs);
        } else {
          election.onTick(nowMs);
        }
      }
      case LEADER -> {
        if (leading.orElseThrow().hearsMajority(nowMs)) {
          leading.get().onTick(nowMs);
          maybeResign(nowMs);
        } else {
          history.because(name() + " has stepped down, since it heard from no majority", nowMs);
          becomeFollower(state.term(), nowMs); // Check quorum, §6.2.
        }
      }
      case FAILED -> {}
    }
  }

  private void noteSilence(long nowMs) {
    state
        .leader()
        .ifPresent(
            leader ->
                history.because(
                    String.format(
                        Locale.ROOT,
                        "%s has heard nothing from the leader %s for %.1f s",
                        name(),
                        leader.nodeId(),
                        (nowMs - leaderHeardMs) / 1e3),
                    leaderHeardMs));
  }

  private String name() {
    return state.self().nodeId();
  }

  private void onSilence(long nowMs) {
    if (state.mayStand()) {
      becomePreCandidate(nowMs);
      return;
    }
    state.become(Role.FOLLOWER, Optional.empty());
    silenceAtMs = nowMs + state.settings.electionTimeoutMs() / 2;
    Set<String> asked = new TreeSet<>(contacts);
    asked.addAll(state.log.voters().voters().keySet());
    asked.remove(state.self().nodeId());
    for (String nodeId : asked) {
      askToFollow(nodeId);
    }
  }

  /** The voters need no request: their answers to an election lead to the leader. */
  private void maybeAskContactsAsVoter() {
    if (isClusterIdKnown) {
      contacts.stream()
          .filter(nodeId -> !state.log.voters().voters().containsKey(nodeId))
          .forEach(this::askToFollow);
    }
  }

  void onClusterIdKnown() {
    isClusterIdKnown = true;
  }

  private void askToFollow(String nodeId) {
    state.out.send(nodeId, new FollowRequest(state.term(), state.settings.address(), state.formed));
  }

  void onPeerUnreachable(String nodeId, long nowMs) {
    boolean led = state.leader().filter(leader -> leader.nodeId().equals(nodeId)).isPresent();
    if (led && state.role() == Role.FOLLOWER) {
      history.because("the process of the leader " + nodeId + " has ended", nowMs);
      state.become(Role.FOLLOWER, Optional.empty());
      silenceAtMs = Math.min(silenceAtMs, nowMs + staggerMs());
    }
  }

  /**
   * A different delay for each voter, to avoid split votes when all detect the failure at the same
   * time.
   */
  private long staggerMs() {
    long slotMs = Math.max(1, state.settings.electionTimeoutMs() / 40);
    int rank = state.log.voters().voters().headMap(state.self().nodeId()).size();
    return slotMs * rank + random.nextLong(slotMs);
  }

  void addContacts(Set<String> nodeIds, long nowMs) {
    for (String nodeId : new TreeSet<>(nodeIds)) {
      if (contacts.size() < MAX_CONTACTS) {
        contacts.add(nodeId);
      }
    }
    if (state.role() == Role.FOLLOWER && !state.mayStand() && state.leader().isEmpty()) {
      onSilence(nowMs);
    }
  }

  void onVoteRequest(ReplicaKey from, VoteRequest request, long nowMs) {
    boolean sticky = isSticky(from, nowMs);
    // §3.6.1: a leader with a less complete log could lose committed entries.
    boolean covered = state.log.isCoveredBy(request.lastIndex(), request.lastTerm());
    boolean granted = false;
    if (request.preVote()) {
      granted = request.term() > state.term() && covered && !sticky; // §9.6
    } else if (!sticky || request.transfer() || request.term() <= state.term()) { // §4.2.3
      if (request.term() > state.term()) {
        String how = request.transfer() ? ", asked to by the leader" : "";
        history.because(from.nodeId() + " has stood for election" + how, nowMs);
        becomeFollower(request.term(), nowMs);
      }
      granted =
          request.term() == state.term()
              && covered
              && state.votedFor().filter(voted -> !voted.equals(from)).isEmpty();
      if (granted) {
        giveVote(from, nowMs);
      }
    }
    state.out.sendAfterTerm(
        from.nodeId(), new VoteReply(state.term(), request.preVote(), granted, state.formed));
    if (!granted) {
      maybeTellStranger(from, nowMs);
    }
  }

  private void giveVote(ReplicaKey candidate, long nowMs) {
    if (state.votedFor().isEmpty()) {
      state.voteFor(candidate);
    }
    if (state.role() == Role.PRE_CANDIDATE) {
      state.become(Role.FOLLOWER, Optional.empty());
    }
    silenceAtMs = nowMs + electionTimeoutMs();
  }

  /** Whether this replica still hears from a leader other than the sender. */
  private boolean isSticky(ReplicaKey from, long nowMs) {
    if (leading.isPresent()) {
      return leading.get().hearsMajority(nowMs);
    }
    boolean another = state.leader().filter(leader -> !leader.equals(from)).isPresent();
    return another && nowMs - leaderHeardMs < state.settings.electionTimeoutMs();
  }

  /** A candidate that isn't a voter was removed and doesn't know it yet. */
  private void maybeTellStranger(ReplicaKey from, long nowMs) {
    Voter voter = state.log.voters().voters().get(from.nodeId());
    if (voter != null && voter.isVotedBy(from, true)) {
      return;
    }
    leading.ifPresentOrElse(
        leader -> leader.onStrangersVote(from, nowMs), () -> hintAtLeader(from.nodeId()));
  }

  private void hintAtLeader(String nodeId) {
    state
        .leader()
        .map(leader -> state.log.voters().voters().get(leader.nodeId()))
        .ifPresent(
            leader ->
                state.out.send(
                    nodeId, new LeaderHint(state.term(), leader.nodeId(), leader.address())));
  }

  void onVoteReply(ReplicaKey from, VoteReply reply, long nowMs) {
    boolean standing = state.role() == Role.PRE_CANDIDATE || state.role() == Role.CANDIDATE;
    if (standing) {
      election.onReply(from, reply);
      onVotes(nowMs);
    }
  }

  private void onVotes(long nowMs) {
    if (state.role() == Role.PRE_CANDIDATE && election.won()) {
      becomeCandidate(false, nowMs);
    } else if (state.role() == Role.CANDIDATE && election.won()) {
      becomeLeader(nowMs);
    }
  }

  void onTransferNow(ReplicaKey from, TransferNow order, long nowMs) {
    boolean fromLeader =
        order.term() == state.term() && state.leader().filter(from::equals).isPresent();
    if (fromLeader && state.role() == Role.FOLLOWER && state.mayStand()) {
      history.because(
          "the leader " + from.nodeId() + " has asked " + name() + " to take over", nowMs);
      becomeCandidate(true, nowMs); // Without pre-vote, since the leader requested it (§3.10).
    }
  }

  void onFollowRequest(ReplicaKey from, FollowRequest request, long nowMs) {
    if (leading.isPresent()) {
      leading.get().onFollowRequest(from, request.address(), request.formed(), nowMs);
    } else if (state.leader().isPresent() && !state.log.voters().isVoter(from, request.formed())) {
      // A voter gets no hint, since the leader sends to every voter.
      state.out.add(new RaftEffect.AddressLearnt(from.nodeId(), request.address()));
      hintAtLeader(from.nodeId());
    }
    maybeResign(nowMs);
  }

  void onLeaderHint(LeaderHint hint) {
    String nodeId = hint.leaderNodeId();
    if (state.leader().isPresent() || nodeId.equals(state.self().nodeId())) {
      return;
    }
    HostPort address = hint.address();
    state.out.add(new RaftEffect.AddressLearnt(nodeId, address));
    askToFollow(nodeId);
  }

  /** A follower has answered this replica as leader. */
  void onReply(ReplicaKey from, RaftMessage.Reply reply, long nowMs) {
    if (leading.isPresent() && reply.term() == state.term()) {
      leading.get().onReply(from, reply, nowMs);
      maybeResign(nowMs);
    }
  }

  /** More of this replica's log is durable. */
  void onPersisted(long nowMs) {
    onVotes(nowMs);
    leading.ifPresent(leader -> leader.onPersisted(nowMs));
    maybeResign(nowMs);
  }

  /**
   * Whether the sender of an append or a snapshot chunk is the leader of this replica's term. A
   * leader of an earlier term gets a rejection with the current term, so that it steps down.
   */
  boolean follows(ReplicaKey from, long term, long prevIndex, long nowMs) {
    if (term < state.term()) {
      state.out.sendAfterTerm(
          from.nodeId(),
          new AppendRejected(state.term(), prevIndex, RaftLog.NO_TERM, 0, NO_ROUND, state.formed));
      return false;
    }
    boolean another = state.leader().filter(leader -> !leader.equals(from)).isPresent();
    if (leading.isPresent() || another) {
      throw new IllegalStateException( // Election safety, §3.4.
          String.format(Locale.ROOT, "%s and %s both lead in term %d", state.leader(), from, term));
    }
    state.become(Role.FOLLOWER, Optional.of(from));
    history.onLeader(term, from.nodeId(), nowMs);
    leaderHeardMs = nowMs;
    silenceAtMs = nowMs + electionTimeoutMs();
    maybeIntroduceItself(from, nowMs);
    return true;
  }

  /**
   * Reports this replica to the leader if necessary: when its address differs from the
   * configuration, or when the leader may not know this replica, because its messages are meant for
   * a voter with the same node id and another directory.
   */
  private void maybeIntroduceItself(ReplicaKey leader, long nowMs) {
    Voter self = state.log.voters().voters().get(state.self().nodeId());
    boolean elsewhere = self != null && !self.address().equals(state.settings.address());
    if ((elsewhere || !state.mayVote()) && nowMs >= introductionAtMs) {
      introductionAtMs = nowMs + state.settings.electionTimeoutMs();
      askToFollow(leader.nodeId());
    }
  }

  private long electionTimeoutMs() {
    long timeoutMs = state.settings.electionTimeoutMs();
    return timeoutMs + random.nextLong(timeoutMs + 1);
  }

  /** Becomes a follower without a known leader, after a higher term or after stepping down. */
  void becomeFollower(long term, long nowMs) {
    leaveOffice();
    if (term > state.term()) {
      state.enterTerm(term);
      receiver.onNewTerm();
    }
    if (state.role() != Role.FOLLOWER) {
      silenceAtMs = nowMs + electionTimeoutMs();
    }
    state.become(Role.FOLLOWER, Optional.empty());
  }

  private void becomePreCandidate(long nowMs) {
    state.become(Role.PRE_CANDIDATE, Optional.empty());
    election.begin(true, false, nowMs);
    onVotes(nowMs);
  }

  private void becomeCandidate(boolean transfer, long nowMs) {
    state.enterTerm(state.term() + 1);
    receiver.onNewTerm();
    state.voteFor(state.self());
    state.become(Role.CANDIDATE, Optional.empty());
    election.begin(false, transfer, nowMs);
  }

  private void becomeLeader(long nowMs) {
    state.become(Role.LEADER, Optional.of(state.self()));
    leading = Optional.of(new Leader(state, nowMs));
    history.onLeader(state.term(), state.self().nodeId(), nowMs);
  }

  /** Steps down when this leader's removal from the voters is committed (§4.2.2). */
  void maybeResign(long nowMs) {
    if (leading.filter(Leader::resigning).isPresent()) {
      history.because(name() + " has stepped down, since it is no voter any more", nowMs);
      becomeFollower(state.term(), nowMs);
    }
  }

  void becomeFailed() {
    leaveOffice();
    state.become(Role.FAILED, Optional.empty());
  }

  private void leaveOffice() {
    leading.ifPresent(Leader::onLeadershipLost);
    leading = Optional.empty();
  }
}
