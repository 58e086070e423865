package io.gofka.coordinator.transaction;

import java.util.List;

/**
 * Asks what the coordinators of this broker are doing. Takes no time for idle transactional ids.
 */
public record MeasureTransactions() {
  public enum Outcome {
    COMMITTED,
    /** By its producer. */
    ABORTED,
    TIMED_OUT,
    /** Aborted because a producer asked for a new epoch. */
    FENCED
  }

  /**
   * @param startTimestampMs wall clock
   * @param endTimestampMs wall clock
   */
  public record Ended(
      String transactionalId,
      Outcome outcome,
      int numPartitions,
      long startTimestampMs,
      long endTimestampMs) {}

  /** How many transactions have ended in each way since the broker started. */
  public record Totals(long committed, long aborted, long timedOut, long fenced) {}

  /**
   * @param open all transactions that are ongoing or ending
   * @param ended the latest ones, oldest first; a bounded number
   */
  public record Measures(
      int numTransactionalIds,
      List<TransactionDescription> open,
      List<Ended> ended,
      Totals totals) {
    public Measures {
      open = List.copyOf(open);
      ended = List.copyOf(ended);
    }
  }
}
