package io.gofka.streams.task;

import java.util.List;

/**
 * A case in which an instance can't tell whether its results are right. A lenient application goes
 * on, and shows the doubt until it is answered; see {@link io.gofka.streams.StreamsStatus#doubts}.
 *
 * @param text the doubt and its answers. It quotes no record.
 */
public record Doubt(Subject subject, String text) {
  public enum Kind {
    /** The names are the sorted topics that meet in a join or in state. */
    MISPLACED_KEYS,
    /** The names are an input, and the application that writes it. */
    WRITER_BEHIND_ITS_RECORDS,
    /** The same names. */
    WRITER_UNREADABLE,
    /** The name is a repartition topic of another version. */
    LEFT_RECORDS,
    /** Without names. */
    JOIN_LIMIT
  }

  /** An application has at most one doubt about each subject. */
  public record Subject(Kind kind, List<String> names) {}
}
