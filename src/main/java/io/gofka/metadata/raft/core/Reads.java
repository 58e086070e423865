package io.gofka.metadata.raft.core;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Linearizable reads without a log entry (dissertation §6.4). A leader that has committed an entry
 * of its term knows what is committed. To prove that it was still the leader when the read arrived,
 * it waits for a round of heartbeats that began after the read and was answered by a majority. This
 * doesn't depend on clocks. Reads that arrive during a round share the next one.
 */
final class Reads {
  private final ReplicaState state;
  private final Deque<Long> confirming = new ArrayDeque<>();
  private final Deque<Long> waiting = new ArrayDeque<>();
  private long round;

  Reads(ReplicaState state) {
    this.state = state;
  }

  /** Fails the read at once when too many are waiting. */
  void add(long id) {
    if (confirming.size() + waiting.size() >= state.settings.maxPendingReads()) {
      state.out.add(new RaftEffect.ReadFailed(id));
    } else {
      waiting.add(id);
    }
  }

  /** Whether a new round is needed; {@link #begin} then sets its number. */
  boolean wantsRound() {
    return confirming.isEmpty() && !waiting.isEmpty();
  }

  void begin(long newRound) {
    round = newRound;
    confirming.addAll(waiting);
    waiting.clear();
  }

  /** A majority has answered this round, which also confirms all earlier ones. */
  void onConfirmed(long confirmedRound) {
    if (confirmedRound >= round) {
      for (long id : confirming) {
        state.out.add(new RaftEffect.ReadReady(id, state.commitIndex()));
      }
      confirming.clear();
    }
  }

  void fail() {
    for (long id : confirming) {
      state.out.add(new RaftEffect.ReadFailed(id));
    }
    for (long id : waiting) {
      state.out.add(new RaftEffect.ReadFailed(id));
    }
    confirming.clear();
    waiting.clear();
  }
}
