package io.gofka.common;

import java.util.Locale;

/** The kinds of groups, by the protocol that their members use. */
public enum GroupType {
  /** One of the members computes the assignment. */
  CLASSIC,
  /** The coordinator gives each partition to one member (KIP-848). */
  CONSUMER,
  /** Members share partitions, and acknowledge single records (KIP-932). */
  SHARE,
  /** The coordinator assigns the tasks of a Kafka Streams application (KIP-1071). */
  STREAMS;

  private final String text = name().toLowerCase(Locale.ROOT);

  /** The name in Kafka's requests and settings. */
  @Override
  public String toString() {
    return text;
  }

  /**
   * Ends the error message for a member that joins a group of another type. Kafka's protocol has no
   * field for the type, so this text is a wire format: released clients read it.
   */
  public static String errorSuffix(String actualType) {
    return " It is a " + actualType + " group.";
  }
}
