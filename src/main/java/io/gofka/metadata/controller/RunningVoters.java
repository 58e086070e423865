package io.gofka.metadata.controller;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.raft.QuorumState;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Which voters answer the active controller. Pure; {@code nowMs} is monotonic. */
final class RunningVoters {
  /**
   * A voter that has not answered for this time is gone; less than {@link StopPermits#PERMIT_MS}.
   */
  static final long SILENCE_MS = 5_000;

  private RunningVoters() {}

  /** The names, in a set that the caller may change. */
  static Set<String> of(QuorumState quorum, long nowMs) {
    return quorum.replicas().stream()
        .filter(replica -> replica.voter() && replica.lastFetchMs() != QuorumState.NEVER_MS)
        .filter(replica -> nowMs - replica.lastFetchMs() < SILENCE_MS)
        .map(replica -> replica.key().nodeId())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * A new set of voters is in force as soon as it is in the log. Without a running majority, it can
   * be neither committed nor undone.
   *
   * @throws ApiException INVALID_REQUEST if half or more of the other voters are gone
   */
  static void requireMajorityWithout(String nodeId, QuorumState quorum, long nowMs) {
    Set<String> left = new TreeSet<>(quorum.voters().voters().keySet());
    left.remove(nodeId);
    Set<String> gone = new TreeSet<>(left);
    gone.removeAll(of(quorum, nowMs));
    if (!gone.isEmpty() && 2 * gone.size() >= left.size()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "without %s, no majority of the voters %s would run; %s can't vote"
              .formatted(nodeId, left, gone));
    }
  }
}
