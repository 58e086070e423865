package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.RaftReport.Elected;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The latest elections and their reasons, as far as this replica knows them. For people only. */
final class ElectionHistory {
  static final int MAX = 20;

  private final String self;
  private final Deque<Elected> elections = new ArrayDeque<>();
  private String why;
  private long leaderlessSinceMs;
  private long latestTerm;

  /** The replica has started. */
  ElectionHistory(String self, long nowMs) {
    this.self = self;
    because(self + " has started", nowMs);
  }

  /**
   * There may be an election soon. Only the first reason counts, since others follow from it.
   *
   * @param sinceMs from when on there was no leader
   */
  void because(String reason, long sinceMs) {
    if (why == null) {
      why = reason;
      leaderlessSinceMs = sinceMs;
    }
  }

  /** Called for each message of a leader, or when this replica has become one. */
  void onLeader(long term, String leaderNodeId, long nowMs) {
    if (term == latestTerm) {
      why = null; // It was only silent for a while.
      return;
    }
    latestTerm = term;
    because(self + " has only heard of the result", nowMs);
    elections.add(new Elected(term, leaderNodeId, nowMs, nowMs - leaderlessSinceMs, why));
    if (elections.size() > MAX) {
      elections.remove();
    }
    why = null;
  }

  List<Elected> latest() {
    return List.copyOf(elections);
  }
}
