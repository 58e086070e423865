package io.gofka.simulation;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.Optional;

/** One transaction as its producer sees it, and what the logs have made of it. */
final class ClientTransaction {
  private final int number;
  private final TransactionalJob job;
  private final ProducerIdAndEpoch producer;
  private final long inputStart;
  private final long inputEnd;
  private final long beganMicros;
  private Optional<EndTxnMarker.Type> requested = Optional.empty();
  private Optional<EndTxnMarker.Type> marked = Optional.empty();
  private boolean confirmed;
  private boolean followed;
  private int numMarked;

  /**
   * @param number unique in the run; its records and its offset carry it
   */
  ClientTransaction(
      int number,
      TransactionalJob job,
      ProducerIdAndEpoch producer,
      long inputStart,
      long inputEnd,
      long beganMicros) {
    this.number = number;
    this.job = job;
    this.producer = producer;
    this.inputStart = inputStart;
    this.inputEnd = inputEnd;
    this.beganMicros = beganMicros;
  }

  int number() {
    return number;
  }

  TransactionalJob job() {
    return job;
  }

  ProducerIdAndEpoch producer() {
    return producer;
  }

  long inputStart() {
    return inputStart;
  }

  long inputEnd() {
    return inputEnd;
  }

  long beganMicros() {
    return beganMicros;
  }

  /** What the producer has asked for with EndTxn. */
  Optional<EndTxnMarker.Type> requested() {
    return requested;
  }

  void onRequested(EndTxnMarker.Type outcome) {
    requested = Optional.of(outcome);
  }

  /** EndTxn has succeeded. */
  void onConfirmed() {
    confirmed = true;
  }

  /** Whether the producer has begun another transaction with the same epoch. */
  boolean isFollowed() {
    return followed;
  }

  void onFollowed() {
    followed = true;
  }

  /** A marker has ended so many of its output records, or its offset. */
  void onMarked(EndTxnMarker.Type outcome, int numRecords) {
    if (job.allowsLateEnds()) {
      return;
    }
    if (marked.orElse(outcome) != outcome) {
      throw new Violation("a transaction has one outcome", this + " also gets " + outcome);
    }
    if (outcome == EndTxnMarker.Type.COMMIT
        && requested.orElse(EndTxnMarker.Type.ABORT) != EndTxnMarker.Type.COMMIT) {
      throw new Violation("only its producer commits a transaction", this + " is committed");
    }
    marked = Optional.of(outcome);
    numMarked += numRecords;
  }

  /** To be called when all transactions have ended. */
  void requireWholeIfCommitted() {
    boolean committed =
        marked.equals(Optional.of(EndTxnMarker.Type.COMMIT))
            || (confirmed && requested.equals(Optional.of(EndTxnMarker.Type.COMMIT)));
    boolean whole =
        marked.equals(Optional.of(EndTxnMarker.Type.COMMIT)) && numMarked == inputEnd - inputStart;
    if (committed && !whole && !job.allowsLateEnds()) {
      throw new Violation("a committed transaction is there whole", toString());
    }
  }

  @Override
  public String toString() {
    return "transaction %d of %s %s (input %d to %d, requested %s, confirmed %s, %d records marked %s)"
        .formatted(
            number,
            job.id(),
            producer,
            inputStart,
            inputEnd,
            requested,
            confirmed,
            numMarked,
            marked);
  }
}
