package io.gofka.common;

import java.util.Map;
import java.util.Optional;

/** The topics in which a cluster keeps its own state, and what is lost with their records. */
public final class StateTopics {
  private static final Map<String, String> CONTENTS =
      Map.of(
          "_schemas",
          "schemas of the registry; records that use them become unreadable",
          "__consumer_offsets",
          "offsets of consumer groups; their consumers then repeat or skip records",
          "__transaction_state",
          "states of transactions; open transactions then never end",
          "__share_group_state",
          "positions of share groups; their consumers then repeat or skip records",
          "__remote_log_metadata",
          "lists of uploaded segments; records in remote storage become unreadable");

  private StateTopics() {}

  /** A plural without an article, and the consequence; empty for an ordinary topic. */
  public static Optional<String> contents(String topic) {
    return Optional.ofNullable(CONTENTS.get(topic));
  }
}
