package io.gofka.metadata.raft.formation;

import io.gofka.metadata.raft.VoterSet;
import java.util.Objects;
import java.util.Optional;

/**
 * What a new controller has promised to the others. It must be durable before anybody is told, and
 * outlives the forming of the quorum.
 *
 * @param promised no earlier attempt is accepted any more
 * @param acceptedIn the latest attempt whose voters this controller has accepted
 * @param accepted those voters, each with its directory; empty for none
 */
public record AcceptorState(Ballot promised, Ballot acceptedIn, Optional<VoterSet> accepted) {
  /** The state of a new directory. */
  public static final AcceptorState INITIAL =
      new AcceptorState(Ballot.NONE, Ballot.NONE, Optional.empty());

  public AcceptorState {
    Objects.requireNonNull(promised, "promised");
    Objects.requireNonNull(accepted, "accepted");
    if (acceptedIn.compareTo(promised) > 0
        || accepted.isPresent() == acceptedIn.equals(Ballot.NONE)) {
      throw new IllegalArgumentException(
          "voters %s of %s don't fit the promise %s".formatted(accepted, acceptedIn, promised));
    }
  }
}
