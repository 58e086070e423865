package io.gofka.simulation;

/** Whether all brokers of a run lose their power together, and what that may cost. */
enum Blackouts {
  NONE,
  /** Nothing may be lost. If the brokers have {@code os}, only the user's topic has fsync. */
  WITH_FSYNC,
  /** Each log loses any part of its end; see {@link LossyTransactions} for what still holds. */
  WITHOUT_FSYNC,
  /**
   * The same at the worst times for epochs: new instances of producers start just before a power
   * failure, and coordinators restart before the producers go on.
   */
  AMID_TAKEOVERS,
  /** The same without eligible leader replicas, so that no election is unclean. */
  AMID_TAKEOVERS_WITHOUT_ELR;

  boolean hasTakeovers() {
    return this == AMID_TAKEOVERS || this == AMID_TAKEOVERS_WITHOUT_ELR;
  }
}
