package io.gofka.client.group;

/** The group protocol that a user has asked for. */
public enum GroupProtocol {
  /** That of the group; for a new group the consumer protocol, where the brokers have it. */
  AUTO,
  CLASSIC,
  /** Converts a classic group. */
  CONSUMER
}
