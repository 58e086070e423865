package io.gofka.simulation;

/** Whether all brokers of a run lose their power together, and what that may cost. */
enum Blackouts {
  NONE,
  /** The user's topic has fsync, and the internal ones have no setting: nothing may be lost. */
  WITH_FSYNC,
  /** Each log loses any part of its end; see {@link LossyTransactions} for what still holds. */
  WITHOUT_FSYNC
}
