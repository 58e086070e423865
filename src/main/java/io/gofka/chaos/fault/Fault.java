package io.gofka.chaos.fault;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A fault made on purpose.
 *
 * @param id unique in the cluster
 * @param other the node at the other end of a link; empty for all nodes, and for faults that
 *     concern no link
 * @param seconds how long it lasts; empty until it is undone
 * @param by who has ordered it, in words
 */
public record Fault(
    String id, Kind kind, Optional<String> other, Way way, OptionalLong seconds, String by) {
  /** Longest time for a fault that ends by itself. */
  public static final long MAX_SECONDS = 86_400;

  /** What is broken. */
  public enum Kind {
    /** Heartbeats, metadata and replica fetches of a broker stop; clients are still served. */
    FENCE_BROKER,
    /** A controller neither votes nor appends. */
    FENCE_CONTROLLER,
    /** Nothing passes on a link to another node. */
    CUT_LINK,
    /** Everything on a link is late. */
    SLOW_LINK,
    /** Each write to the disk takes longer. */
    SLOW_DISK,
    /** Writes fail as if no space were left. */
    FULL_DISK,
    /** Writes and syncs block. */
    HANG_DISK;

    /** As in the HTTP API, such as {@code cut-link}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isLink() {
      return this == CUT_LINK || this == SLOW_LINK;
    }

    public static Optional<Kind> of(String word) {
      for (Kind kind : values()) {
        if (kind.word().equals(word)) {
          return Optional.of(kind);
        }
      }
      return Optional.empty();
    }
  }

  /** The direction of a link that is broken, seen from the node with the fault. */
  public enum Way {
    BOTH,
    IN,
    OUT;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Fault {
    if (seconds.isPresent() && (seconds.getAsLong() < 1 || seconds.getAsLong() > MAX_SECONDS)) {
      throw new IllegalArgumentException(
          "A fault lasts from 1 to "
              + MAX_SECONDS
              + " seconds, not "
              + seconds.getAsLong()
              + "; without a number it lasts until it is undone.");
    }
  }

  /** The answer to a fault that would destroy data of a node that no demo has started. */
  public static String refusalOutsideDemo(String kind) {
    return "Nothing was broken: "
        + kind
        + " destroys data, so it works only on the brokers of “gofka demo” and in test clusters.";
  }

  /** Whether it breaks the same thing, so that the later one replaces the earlier one. */
  boolean isLike(Fault another) {
    return kind == another.kind && other.equals(another.other) && way == another.way;
  }
}
