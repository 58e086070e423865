package io.gofka.metadata.image;

import java.util.UUID;

/**
 * One process of a broker.
 *
 * @param epoch of any of its registrations
 */
public record BrokerRun(UUID incarnationId, long epoch) {
  /**
   * The level of gofka.version from which brokers check their replicas at the start, and report
   * their logs.
   */
  public static final short FIRST_GOFKA_VERSION = 4;

  public boolean isBefore(BrokerRun other) {
    return epoch < other.epoch && !incarnationId.equals(other.incarnationId);
  }
}
