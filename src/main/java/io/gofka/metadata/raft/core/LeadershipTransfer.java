package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.core.RaftMessage.TransferNow;
import java.util.Comparator;
import java.util.Optional;

/**
 * A leadership transfer (dissertation §3.10). Until it ends, the leader accepts no proposals, so
 * that the target can catch up. When the target has the whole log, and all of it is committed, the
 * leader asks it to start an election. If there is no new leader within an election timeout, the
 * old one continues.
 */
final class LeadershipTransfer {
  private final ReplicaState state;
  private final Replicas replicas;
  private Optional<String> target = Optional.empty();
  private long deadlineMs = Long.MAX_VALUE;

  LeadershipTransfer(ReplicaState state, Replicas replicas) {
    this.state = state;
    this.replicas = replicas;
  }

  boolean underWay() {
    return target.isPresent();
  }

  /**
   * Chooses the target: the wanted voter, or the one with the longest log among those that answered
   * recently.
   */
  void begin(Optional<String> wanted, long nowMs) {
    Optional<Progress> chosen =
        wanted.isPresent() ? wanted.flatMap(replicas::voter) : mostAdvanced(nowMs);
    chosen.ifPresent(
        progress -> {
          target = Optional.of(progress.nodeId);
          deadlineMs = nowMs + state.settings.electionTimeoutMs();
          maybeTell();
        });
  }

  Optional<Progress> mostAdvanced(long nowMs) {
    return replicas.voters().stream()
        .filter(Progress::heard)
        .filter(p -> nowMs - p.lastContactMs() < state.settings.electionTimeoutMs())
        .max(Comparator.comparingLong(Progress::match));
  }

  /**
   * Only a voter with the whole log can win the election (§3.6.1). The leader's own disk may be
   * slower than the target: whoever waits for an uncommitted entry would not learn its outcome.
   */
  void maybeTell() {
    long last = state.log.lastIndex();
    target
        .flatMap(replicas::voter)
        .filter(voter -> voter.match() == last && state.commitIndex() == last)
        .ifPresent(voter -> state.out.send(voter.nodeId, new TransferNow(state.term())));
  }

  void onTick(long nowMs) {
    if (nowMs >= deadlineMs) {
      target = Optional.empty();
      deadlineMs = Long.MAX_VALUE;
    }
  }

  long nextDeadlineMs() {
    return deadlineMs;
  }
}
