package io.gofka.backup.format;

import java.util.List;
import java.util.stream.Stream;

/**
 * What applications can rely on when they go on after the restore of a point.
 *
 * @param cause sentences on why the level isn't higher; empty for the highest level
 * @param exceptions sentences on topics that the level doesn't cover
 */
public record Guarantee(Level level, String cause, List<String> exceptions) {
  /** In ascending order. */
  public enum Level {
    /** A position may be ahead of the records that it stands for. */
    NONE("none"),
    /** No position is ahead of the records that it stands for, so nothing is skipped. */
    AT_LEAST_ONCE("at-least-once"),
    /** Also, the point has each transaction with all its records and offsets, or not at all. */
    EXACTLY_ONCE("exactly-once");

    private final String text;

    Level(String text) {
      this.text = text;
    }

    /** A level of a later release promises nothing that this release could name. */
    static Level of(String text) {
      return Stream.of(values()).filter(it -> it.text.equals(text)).findAny().orElse(NONE);
    }

    /** As users read it, and as a point stores it. */
    public String text() {
      return text;
    }
  }

  public static Guarantee none(String cause) {
    return new Guarantee(Level.NONE, cause, List.of());
  }

  public Guarantee except(List<String> sentences) {
    return new Guarantee(level, cause, sentences);
  }
}
