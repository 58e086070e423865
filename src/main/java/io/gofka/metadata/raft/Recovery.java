package io.gofka.metadata.raft;

import java.util.Optional;
import java.util.UUID;

/**
 * The last time that the cluster got a new quorum from recovered metadata. Nodes work together only
 * if they have the same recovery, or none. The numbers are those at which the new quorum began, so
 * that a later recovery from older metadata begins above them.
 *
 * @param generation 1 for the cluster's first recovery
 * @param id tells recoveries of the same generation apart
 */
public record Recovery(
    int generation, UUID id, int leaderEpoch, long producerId, long metadataOffset, long term) {
  private static final int FIELDS = 6;

  /** 0 for a cluster that was never recovered. */
  public static int generationOf(Optional<Recovery> recovery) {
    return recovery.map(Recovery::generation).orElse(0);
  }

  /** The stored form; empty for none. */
  public static String text(Optional<Recovery> recovery) {
    return recovery.map(Recovery::text).orElse("");
  }

  public String text() {
    return generation
        + " "
        + id
        + " "
        + leaderEpoch
        + " "
        + producerId
        + " "
        + metadataOffset
        + " "
        + term;
  }

  /**
   * Reads the stored form. A later release may append fields.
   *
   * @throws IllegalArgumentException when the text is invalid
   */
  public static Optional<Recovery> parse(String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    String[] words = text.split(" ", FIELDS + 1);
    if (words.length < FIELDS) {
      throw new IllegalArgumentException("a recovery has 6 fields, not " + words.length);
    }
    return Optional.of(
        new Recovery(
            Integer.parseInt(words[0]),
            UUID.fromString(words[1]),
            Integer.parseInt(words[2]),
            Long.parseLong(words[3]),
            Long.parseLong(words[4]),
            Long.parseLong(words[5])));
  }

  /** For messages. */
  public static String describe(Optional<Recovery> recovery) {
    return recovery.map(it -> "the quorum of recovery " + it.name()).orElse("the original quorum");
  }

  /** Short, and fit for file names. */
  public String name() {
    return generation + "-" + id.toString().substring(0, 8);
  }
}
