package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.core.RaftMessage.VoteReply;
import io.gofka.metadata.raft.core.RaftMessage.VoteRequest;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Counts the votes for this replica in one round of a pre-vote, which changes no state, or of a
 * vote. During the round, requests are repeated to all replicas that have not granted their vote:
 * one that refuses because it still hears from the old leader may lose contact a moment later.
 */
final class Election {
  private final ReplicaState state;
  private final RandomGenerator random;
  private final Set<String> granted = new TreeSet<>();
  private boolean preVote;
  private boolean transfer;
  private long resendAtMs;
  private long endsAtMs;

  Election(ReplicaState state, RandomGenerator random) {
    this.state = state;
    this.random = random;
  }

  /**
   * @param isTransfer whether the leader requested the election (§3.10)
   */
  void begin(boolean isPreVote, boolean isTransfer, long nowMs) {
    preVote = isPreVote;
    transfer = isTransfer;
    granted.clear();
    long timeoutMs = state.settings.electionTimeoutMs();
    endsAtMs = nowMs + timeoutMs / 2 + random.nextLong(timeoutMs / 2 + 1);
    ask(nowMs);
  }

  private void ask(long nowMs) {
    resendAtMs = nowMs + Math.max(1, state.settings.electionTimeoutMs() / 10);
    long term = preVote ? state.term() + 1 : state.term();
    VoteRequest request =
        new VoteRequest(term, preVote, transfer, state.log.lastIndex(), state.log.lastTerm());
    for (String name : state.log.voters().voters().keySet()) {
      if (name.equals(state.self().nodeId()) || granted.contains(name)) {
        continue;
      }
      if (preVote) {
        state.out.send(name, request);
      } else {
        // §3.4, §3.8: its own vote and the log that the request describes must be durable first.
        state.out.sendAfterAll(name, request);
      }
    }
  }

  /** Counts a reply if it comes from a voter. */
  void onReply(ReplicaKey from, VoteReply reply) {
    Voter voter = state.log.voters().voters().get(from.nodeId());
    boolean counts =
        reply.granted()
            && reply.preVote() == preVote
            && (preVote || reply.term() == state.term())
            && voter != null
            && voter.isVotedBy(from, reply.formed());
    if (counts) {
      granted.add(from.nodeId());
    }
  }

  /** Whether a majority has granted. Its own vote counts once it is durable, if it has one. */
  boolean won() {
    boolean ownCounts = state.mayVote() && (preVote || state.out.isTermDurable());
    int own = ownCounts ? 1 : 0;
    return granted.size() + own >= state.log.voters().majority();
  }

  /** Whether the round is over without a decision. */
  boolean isOver(long nowMs) {
    return nowMs >= endsAtMs;
  }

  void onTick(long nowMs) {
    if (nowMs >= resendAtMs) {
      ask(nowMs);
    }
  }

  long nextDeadlineMs() {
    return Math.min(resendAtMs, endsAtMs);
  }
}
