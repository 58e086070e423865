package io.gofka.metadata.raft;

import java.util.Objects;
import java.util.Optional;

/**
 * The term and vote that a replica must persist (dissertation §3.8): otherwise it could vote twice
 * in a term.
 *
 * @param term the latest term it knows; 0 before the first one
 * @param votedFor the replica it voted for in this term
 */
public record HardState(long term, Optional<ReplicaKey> votedFor) {
  /** The state of a new replica. */
  public static final HardState NONE = new HardState(0, Optional.empty());

  public HardState {
    Objects.requireNonNull(votedFor, "votedFor");
    if (term < 0) {
      throw new IllegalArgumentException("no term: " + term);
    }
  }
}
