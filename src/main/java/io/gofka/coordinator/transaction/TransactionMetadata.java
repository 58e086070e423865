package io.gofka.coordinator.transaction;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What is stored about one transactional id, and the transitions of {@link TransactionState}.
 *
 * @param producer while the transaction ends, the identity that its markers carry
 * @param previous the identity that the same producer had before its epoch was last raised. It may
 *     have missed the answer, and repeat its request. Empty once it has used the new one.
 * @param nextProducerId replaces the producer id when the transaction has ended, because its epochs
 *     are used up or may have been lost
 * @param awaitsNewProducerId whether no producer is current until a new producer id is given. The
 *     coordinator has raised the epoch for an abort, and a producer that the log has lost may have
 *     that epoch.
 * @param markerEpoch of the latest markers
 * @param startTimestampMs wall clock; -1 before the first transaction of this producer
 * @param updateTimestampMs wall clock
 */
record TransactionMetadata(
    ProducerIdAndEpoch producer,
    Optional<ProducerIdAndEpoch> previous,
    OptionalLong nextProducerId,
    boolean awaitsNewProducerId,
    int timeoutMs,
    TransactionState state,
    SortedSet<TopicPartition> partitions,
    MarkerEpoch markerEpoch,
    long startTimestampMs,
    long updateTimestampMs) {

  /** The highest epoch that a producer gets. The one above is for the markers that fence it. */
  static final short LAST_EPOCH = Short.MAX_VALUE - 1;

  static final long NOT_STARTED = -1;

  /** A producer that has not begun a transaction yet. */
  static TransactionMetadata initialized(
      ProducerIdAndEpoch producer,
      Optional<ProducerIdAndEpoch> previous,
      int timeoutMs,
      long timestampMs) {
    return new TransactionMetadata(
        producer,
        previous,
        OptionalLong.empty(),
        false,
        timeoutMs,
        TransactionState.EMPTY,
        Collections.emptySortedSet(),
        MarkerEpoch.SAME,
        NOT_STARTED,
        timestampMs);
  }

  /** Whether the producer needs a new id instead of a higher epoch. */
  boolean isExhausted() {
    return producer.epoch() >= LAST_EPOCH;
  }

  ProducerIdAndEpoch withNextEpoch() {
    return new ProducerIdAndEpoch(producer.producerId(), (short) (producer.epoch() + 1));
  }

  /** The identity that may begin the next transaction. */
  ProducerIdAndEpoch successor() {
    return nextProducerId.isPresent()
        ? new ProducerIdAndEpoch(nextProducerId.getAsLong(), (short) 0)
        : producer;
  }

  /** Whether this is the identity of the one producer that may use the transactional id. */
  boolean isCurrent(ProducerIdAndEpoch asking) {
    return asking.equals(successor()) && asking.epoch() <= LAST_EPOCH && !awaitsNewProducerId;
  }

  boolean isPrevious(ProducerIdAndEpoch asking) {
    return previous.equals(Optional.of(asking));
  }

  /** The error for a producer whose identity is not the current one. */
  ErrorCode refusalOf(ProducerIdAndEpoch asking) {
    return asking.producerId() == producer.producerId()
            || asking.producerId() == successor().producerId()
            || isPrevious(asking)
        ? ErrorCode.PRODUCER_FENCED
        : ErrorCode.INVALID_PRODUCER_ID_MAPPING;
  }

  /** Whether the open transaction is the one in which this identity has written to a partition. */
  boolean owns(ProducerIdAndEpoch writer, TopicPartition partition) {
    int raisedBy = state.isEnding() && markerEpoch == MarkerEpoch.NEXT ? 1 : 0;
    return partitions.contains(partition)
        && writer.producerId() == producer.producerId()
        && writer.epoch() + raisedBy == producer.epoch();
  }

  /** How the latest transaction ends or has ended; empty when that is not decided. */
  Optional<EndTxnMarker.Type> outcome() {
    return switch (state) {
      case PREPARE_COMMIT, COMPLETE_COMMIT -> Optional.of(EndTxnMarker.Type.COMMIT);
      case PREPARE_ABORT, COMPLETE_ABORT -> Optional.of(EndTxnMarker.Type.ABORT);
      default -> Optional.empty();
    };
  }

  /** Begins a transaction unless one is ongoing. */
  TransactionMetadata adding(Collection<TopicPartition> added, long timestampMs) {
    require(!state.isEnding());
    SortedSet<TopicPartition> all = new TreeSet<>(partitions);
    all.addAll(added);
    return new TransactionMetadata(
        producer,
        Optional.empty(),
        OptionalLong.empty(),
        false,
        timeoutMs,
        TransactionState.ONGOING,
        Collections.unmodifiableSortedSet(all),
        markerEpoch,
        state == TransactionState.ONGOING ? startTimestampMs : timestampMs,
        timestampMs);
  }

  /** Decides the outcome; the producer keeps its epoch. */
  TransactionMetadata ending(EndTxnMarker.Type outcome, long timestampMs) {
    require(state == TransactionState.ONGOING);
    return ending(outcome, producer, Optional.empty(), OptionalLong.empty(), timestampMs);
  }

  /** Decides the outcome; the producer may continue with the {@link #successor}. */
  TransactionMetadata endingWithNextEpoch(
      EndTxnMarker.Type outcome, OptionalLong newProducerId, long timestampMs) {
    return ending(outcome, withNextEpoch(), Optional.of(producer), newProducerId, timestampMs);
  }

  /** Aborts the transaction of a producer that must not continue. */
  TransactionMetadata fencing(long timestampMs) {
    return fencingUpTo(producer.epoch(), timestampMs);
  }

  /** The same, and skips all epochs up to this one. */
  TransactionMetadata fencingUpTo(short epoch, long timestampMs) {
    require(epoch >= producer.epoch() && epoch <= LAST_EPOCH);
    return ending(
        EndTxnMarker.Type.ABORT,
        new ProducerIdAndEpoch(producer.producerId(), (short) (epoch + 1)),
        Optional.empty(),
        OptionalLong.empty(),
        timestampMs);
  }

  private TransactionMetadata ending(
      EndTxnMarker.Type outcome,
      ProducerIdAndEpoch ofMarkers,
      Optional<ProducerIdAndEpoch> before,
      OptionalLong newProducerId,
      long timestampMs) {
    require(!state.isEnding() && producer.epoch() <= LAST_EPOCH);
    return new TransactionMetadata(
        ofMarkers,
        before,
        newProducerId,
        awaitsNewProducerId,
        timeoutMs,
        outcome == EndTxnMarker.Type.COMMIT
            ? TransactionState.PREPARE_COMMIT
            : TransactionState.PREPARE_ABORT,
        partitions,
        ofMarkers.equals(producer) ? MarkerEpoch.SAME : MarkerEpoch.NEXT,
        state == TransactionState.ONGOING ? startTimestampMs : timestampMs,
        timestampMs);
  }

  /** Only the markers of this abort may use its epoch. */
  TransactionMetadata awaitingNewProducerId() {
    require(state == TransactionState.PREPARE_ABORT && nextProducerId.isEmpty());
    return new TransactionMetadata(
        producer,
        previous,
        nextProducerId,
        true,
        timeoutMs,
        state,
        partitions,
        markerEpoch,
        startTimestampMs,
        updateTimestampMs);
  }

  /** All markers are written. */
  TransactionMetadata completed(long timestampMs) {
    require(state.isEnding());
    return new TransactionMetadata(
        successor(),
        previous,
        OptionalLong.empty(),
        awaitsNewProducerId,
        timeoutMs,
        state == TransactionState.PREPARE_COMMIT
            ? TransactionState.COMPLETE_COMMIT
            : TransactionState.COMPLETE_ABORT,
        Collections.emptySortedSet(),
        markerEpoch,
        startTimestampMs,
        timestampMs);
  }

  /** The producer of the completed transaction continues with another producer id. */
  TransactionMetadata continuingWith(long newProducerId, long timestampMs) {
    require(!state.isOpen());
    return new TransactionMetadata(
        new ProducerIdAndEpoch(newProducerId, (short) 0),
        previous,
        OptionalLong.empty(),
        false,
        timeoutMs,
        state,
        partitions,
        markerEpoch,
        startTimestampMs,
        timestampMs);
  }

  private void require(boolean allowed) {
    if (!allowed) {
      throw new IllegalStateException("this transition is not allowed from " + this);
    }
  }
}
