package io.gofka.metadata.raft.formation;

import java.util.Objects;
import java.util.UUID;

/**
 * Identifies one attempt to form the quorum. Attempts are ordered; a later one takes over from
 * earlier ones.
 *
 * @param number 0 for none
 * @param proposer id of the process that makes the attempt. It is new at each start, so no process
 *     can repeat a ballot with other voters after a crash.
 */
public record Ballot(long number, UUID proposer) implements Comparable<Ballot> {
  /** Earlier than all attempts. */
  public static final Ballot NONE = new Ballot(0, new UUID(0, 0));

  public Ballot {
    Objects.requireNonNull(proposer, "proposer");
    if (number < 0) {
      throw new IllegalArgumentException("not the number of a ballot: " + number);
    }
  }

  @Override
  public int compareTo(Ballot other) {
    int byNumber = Long.compare(number, other.number);
    return byNumber != 0 ? byNumber : proposer.compareTo(other.proposer);
  }
}
