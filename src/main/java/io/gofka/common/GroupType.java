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
}
