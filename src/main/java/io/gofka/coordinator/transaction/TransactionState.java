package io.gofka.coordinator.transaction;

import java.util.Arrays;
import java.util.Optional;

/**
 * The state of a transactional id, with Kafka's names and numbers.
 *
 * <pre>
 * EMPTY, COMPLETE_*  → ONGOING         a partition is added
 * EMPTY, COMPLETE_*  → EMPTY           a producer starts
 * EMPTY, COMPLETE_*  → PREPARE_ABORT   an abort that only raises the epoch (version 2)
 * ONGOING            → PREPARE_COMMIT  the producer commits
 * ONGOING            → PREPARE_ABORT   it aborts, is replaced, or the transaction times out
 * PREPARE_*          → COMPLETE_*      all markers are written
 * COMPLETE_ABORT     → COMPLETE_ABORT  the producer gets a new producer id after lost epochs
 * </pre>
 *
 * <p>The last two states are never stored; clients may name them in filters.
 */
public enum TransactionState {
  EMPTY(0, "Empty"),
  ONGOING(1, "Ongoing"),
  PREPARE_COMMIT(2, "PrepareCommit"),
  PREPARE_ABORT(3, "PrepareAbort"),
  COMPLETE_COMMIT(4, "CompleteCommit"),
  COMPLETE_ABORT(5, "CompleteAbort"),
  DEAD(6, "Dead"),
  PREPARE_EPOCH_FENCE(7, "PrepareEpochFence");

  private final byte id;
  private final String kafkaName;

  TransactionState(int id, String kafkaName) {
    this.id = (byte) id;
    this.kafkaName = kafkaName;
  }

  byte id() {
    return id;
  }

  static Optional<TransactionState> ofId(byte id) {
    return Arrays.stream(values()).filter(state -> state.id == id).findAny();
  }

  /** The state with this name of Kafka's, such as {@code PrepareCommit}. */
  public static Optional<TransactionState> named(String name) {
    return Arrays.stream(values()).filter(state -> state.kafkaName.equals(name)).findAny();
  }

  /** Whether the outcome is decided, and markers are still being written. */
  public boolean isEnding() {
    return this == PREPARE_COMMIT || this == PREPARE_ABORT;
  }

  /** Whether the transaction may hold back the last stable offset of its partitions. */
  public boolean isOpen() {
    return this == ONGOING || isEnding();
  }

  @Override
  public String toString() {
    return kafkaName;
  }
}
