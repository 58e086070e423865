package io.gofka.metadata.raft.formation;

import io.gofka.metadata.raft.VoterSet;
import java.util.Objects;
import java.util.Optional;

/**
 * A request of one new controller to another one.
 *
 * @param controllers the configured number of controllers of the sender
 * @param voters empty to ask for the promise to accept no earlier attempt (phase 1); otherwise the
 *     voters to accept (phase 2)
 */
public record PromiseRequest(int controllers, Ballot ballot, Optional<VoterSet> voters) {
  public PromiseRequest {
    Objects.requireNonNull(ballot, "ballot");
    Objects.requireNonNull(voters, "voters");
    if (controllers < 1 || controllers > VoterSet.MAX_VOTERS || ballot.equals(Ballot.NONE)) {
      throw new IllegalArgumentException(
          "not an attempt to form a quorum: %s of %s".formatted(ballot, controllers));
    }
    voters.ifPresent(PromiseRequest::requireDirectories);
  }

  /** The voters are replicas, not names: a directory that was emptied later has no vote. */
  private static void requireDirectories(VoterSet voters) {
    boolean complete =
        !voters.voters().isEmpty()
            && voters.reserved().isEmpty()
            && voters.voters().values().stream().allMatch(one -> one.directoryId().isPresent());
    if (!complete) {
      throw new IllegalArgumentException("not the first voters of a quorum: " + voters);
    }
  }
}
