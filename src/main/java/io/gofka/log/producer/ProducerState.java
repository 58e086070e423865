package io.gofka.log.producer;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.log.compact.LastRecord;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What one log knows of its producers. Decides whether a batch is next in its sequence, a
 * duplicate, or out of order, which transactions are open, and whether a marker may end one.
 * Remembers the offsets of each producer's last five batches.
 *
 * <p>Confined to one thread, without I/O or clock. A producer that the log doesn't know, or whose
 * entry has expired or was removed by {@link ProducerMemory}, may begin with any sequence number. A
 * leader may first ask for a retry: see {@link io.gofka.protocol.record.RefusedSequences}. Sequence
 * 0 follows after 2³¹-1. Source: KIP-98, KIP-360, KIP-890, KIP-1228.
 */
public final class ProducerState {
  /**
   * Limits the size of a snapshot. Above this number, the producer that was inactive longest is
   * removed, unless it has an open transaction.
   */
  static final int MAX_PRODUCERS = 100_000;

  /** Open transactions in one log; further ones are refused. */
  static final int MAX_OPEN_TRANSACTIONS = 50_000;

  private final UnstableTransactions transactions = new UnstableTransactions();
  private Map<Long, ProducerEntry> producers = byLastUse();
  // Since the map was created.
  private int mostProducers;
  private ProducerMemory memory;
  private long fenceOffset;

  public ProducerState(ProducerMemory memory) {
    this.memory = memory;
    memory.add(this);
  }

  /**
   * The batch was written before.
   *
   * @param baseOffset -1 when the offset is no longer remembered
   * @param lastOffset when this is committed, the whole batch is
   */
  public record Duplicate(long baseOffset, long lastOffset, long maxTimestampMs) {
    public boolean isRemembered() {
      return baseOffset >= 0;
    }
  }

  public int size() {
    return producers.size();
  }

  /** Whether the log knows the producer. */
  public boolean isKnown(long producerId) {
    return producers.containsKey(producerId);
  }

  /** Whether the batch continues a transaction that is open in this log. */
  public boolean isInTransaction(RecordBatch batch) {
    ProducerEntry producer = producers.get(batch.producerId());
    return producer != null
        && producer.isInTransaction()
        && producer.epoch == batch.producerEpoch();
  }

  // ---- before an append

  /**
   * Checks a producer's batch before it is appended.
   *
   * @return where the batch is in the log, when it is a duplicate
   * @throws ApiException INVALID_PRODUCER_EPOCH when another instance has taken over the id,
   *     OUT_OF_ORDER_SEQUENCE_NUMBER when batches before it are missing, INVALID_TXN_STATE when it
   *     is not part of the producer's open transaction, POLICY_VIOLATION when too many are open
   */
  public Optional<Duplicate> check(RecordBatch batch) {
    ProducerEntry producer = producers.get(batch.producerId());
    if (producer != null) {
      checkEpoch(producer, batch);
      Optional<Duplicate> duplicate = checkSequence(producer, batch);
      if (duplicate.isPresent()) {
        return duplicate;
      }
    }
    checkTransaction(producer, batch);
    return Optional.empty();
  }

  /**
   * The same for a batch that a coordinator writes on behalf of a producer: offsets committed with
   * a transaction. It has no sequence number.
   *
   * @throws ApiException INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE, POLICY_VIOLATION
   */
  public void checkWithoutSequence(RecordBatch batch) {
    ProducerEntry producer = producers.get(batch.producerId());
    if (producer != null) {
      checkEpoch(producer, batch);
    }
    checkTransaction(producer, batch);
  }

  private static void checkEpoch(ProducerEntry producer, RecordBatch batch) {
    if (batch.producerEpoch() < producer.epoch) {
      throw new ApiException(
          ErrorCode.INVALID_PRODUCER_EPOCH,
          "producer "
              + batch.producerId()
              + " uses epoch "
              + batch.producerEpoch()
              + ", the latest epoch in the log is "
              + producer.epoch);
    }
  }

  private static Optional<Duplicate> checkSequence(ProducerEntry producer, RecordBatch batch) {
    int sequence = batch.baseSequence();
    if (batch.producerEpoch() > producer.epoch) {
      if (sequence != 0) {
        throw outOfOrder(batch, "but a new epoch has to begin with 0");
      }
      return Optional.empty();
    }
    if (sequence == next(producer.lastSequence())) {
      return Optional.empty();
    }
    int age = producer.find(batch.lastSequence(), batch.lastOffsetDelta());
    if (age >= 0) {
      ProducerEntry.Batch known = producer.batch(age);
      return Optional.of(
          new Duplicate(
              known.lastOffset() - known.offsetDelta(),
              known.lastOffset(),
              known.maxTimestampMs()));
    }
    if (producer.hasPassed(batch.lastSequence(), batch.lastOffsetDelta())) {
      ProducerEntry.Batch oldest = producer.batch(producer.batches() - 1);
      return Optional.of(
          new Duplicate(
              -1, oldest.lastOffset() - oldest.offsetDelta() - 1, RecordBatch.NO_TIMESTAMP));
    }
    throw outOfOrder(batch, "but the last one was " + producer.lastSequence());
  }

  /**
   * @param producer null when the log doesn't know it
   */
  private void checkTransaction(ProducerEntry producer, RecordBatch batch) {
    boolean open = producer != null && producer.isInTransaction();
    if (open) {
      checkNotFenced(batch);
    }
    if (open && !batch.isTransactional()) {
      throw new ApiException(
          ErrorCode.INVALID_TXN_STATE,
          "producer "
              + batch.producerId()
              + " has an open transaction since offset "
              + producer.transactionFirstOffset
              + " and sent a batch outside of it");
    }
    if (!open && batch.isTransactional() && transactions.openCount() >= MAX_OPEN_TRANSACTIONS) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "no more than " + MAX_OPEN_TRANSACTIONS + " transactions can be open in a partition");
    }
    if (!open && batch.isTransactional() && !memory.hasRoomForTransaction()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "the broker has no memory for more open transactions; give it a larger heap, or add brokers");
    }
  }

  /**
   * Checks a marker before it is appended. A repeated marker is accepted: its coordinator may not
   * have received the first answer.
   *
   * @param batch header of the marker's batch
   * @param epochBumped whether the transaction's protocol gives each marker a higher epoch than its
   *     records (KIP-890); otherwise it is the same
   * @throws ApiException INVALID_PRODUCER_EPOCH when it would end another transaction than its own,
   *     TRANSACTION_COORDINATOR_FENCED when a newer coordinator has written already,
   *     CONCURRENT_TRANSACTIONS when it could give an orphaned transaction the wrong outcome
   */
  public void checkMarker(RecordBatch batch, EndTxnMarker marker, boolean epochBumped) {
    ProducerEntry producer = producers.get(batch.producerId());
    if (producer == null) {
      return;
    }
    short epoch = batch.producerEpoch();
    boolean late =
        epoch < producer.epoch
            || (epoch == producer.epoch && epochBumped && producer.isInTransaction());
    if (late) {
      throw new ApiException(
          ErrorCode.INVALID_PRODUCER_EPOCH,
          "a marker of epoch "
              + epoch
              + " is outdated, producer "
              + batch.producerId()
              + " has epoch "
              + producer.epoch);
    }
    if (marker.coordinatorEpoch() < producer.coordinatorEpoch) {
      throw new ApiException(
          ErrorCode.TRANSACTION_COORDINATOR_FENCED,
          "a marker of coordinator epoch "
              + marker.coordinatorEpoch()
              + " is outdated, the latest one is "
              + producer.coordinatorEpoch);
    }
    // A transaction of an earlier epoch is open only if its marker was lost, which may have had the
    // other outcome. The coordinator repeats this marker, and the orphan is ended meanwhile.
    // An abort of the old protocol needn't wait: no coordinator remembers that protocol's commits.
    int epochOfRecords = epochBumped ? epoch - 1 : epoch;
    if ((epochBumped || marker.type() == EndTxnMarker.Type.COMMIT)
        && producer.isInTransaction()
        && producer.epoch < epochOfRecords) {
      throw new ApiException(
          ErrorCode.CONCURRENT_TRANSACTIONS,
          "an earlier transaction of producer " + batch.producerId() + " has to be ended first");
    }
  }

  /**
   * An operator has given up offsets from {@code offset} on, which may have had markers. In the old
   * protocol, a producer's next transaction has the same epoch, so its commit would also commit
   * records that were aborted. Therefore a transaction that began before that offset gets no
   * further records, and no commit of the old protocol. It is then aborted as an orphan.
   */
  public void fenceTransactionsBefore(long offset) {
    fenceOffset = Math.max(fenceOffset, offset);
  }

  /**
   * Checks records, or a commit marker of the old protocol.
   *
   * @throws ApiException INVALID_PRODUCER_EPOCH, see {@link #fenceTransactionsBefore}
   */
  public void checkNotFenced(RecordBatch batch) {
    if (fenceOffset > 0
        && isInTransaction(batch)
        && producers.get(batch.producerId()).transactionFirstOffset < fenceOffset) {
      throw new ApiException(
          ErrorCode.INVALID_PRODUCER_EPOCH,
          "the transaction of producer "
              + batch.producerId()
              + " may have ended in offsets that were given up, and has to be aborted");
    }
  }

  // ---- after an append

  /**
   * The batch is in the log now; batches without a producer id are ignored. After a {@link Filler},
   * no producer and no transaction is known.
   *
   * @param batch its header; for a control batch, all of it
   * @param timestampMs wall clock
   * @return the transaction that it has aborted
   */
  public Optional<AbortedTransaction> appended(RecordBatch batch, long timestampMs) {
    if (!batch.hasProducerId()) {
      return Optional.empty();
    }
    Optional<AbortedTransaction> aborted = Optional.empty();
    if (Filler.is(batch)) {
      forgetAll();
    } else if (batch.isControl() && batch.recordsCount() == 0) {
      enterEmptiedMarker(batch, timestampMs);
    } else if (batch.isControl()) {
      aborted = EndTxnMarker.in(batch).flatMap(marker -> ended(batch, marker, timestampMs));
    } else {
      wrote(batch, timestampMs);
    }
    memory.enforce(timestampMs);
    return aborted;
  }

  /** The markers of open transactions may be among the records that the filler skips. */
  private void forgetAll() {
    memory.changed(-producers.size(), -transactions.openCount());
    producers = byLastUse();
    mostProducers = 0;
    transactions.clear();
  }

  /**
   * Compaction keeps the header of a producer's last marker for its epoch. An open transaction
   * stays in its own epoch, since the header doesn't tell the outcome.
   */
  private void enterEmptiedMarker(RecordBatch batch, long timestampMs) {
    ProducerEntry producer = producers.get(batch.producerId());
    if (producer == null
        || (!producer.isInTransaction() && batch.producerEpoch() > producer.epoch)) {
      enter(batch, timestampMs);
    }
  }

  private void wrote(RecordBatch batch, long timestampMs) {
    ProducerEntry producer = enter(batch, timestampMs);
    if (batch.baseSequence() == 0 && next(producer.lastSequence()) != 0) {
      producer.forgetBatches(); // The leader had forgotten the producer, which has begun again.
    }
    producer.remember(
        batch.lastSequence(), batch.lastOffsetDelta(), batch.lastOffset(), batch.maxTimestamp());
    // A transactional batch emptied by compaction belongs to a transaction that has ended.
    if (batch.isTransactional() && !producer.isInTransaction() && batch.recordsCount() > 0) {
      producer.transactionFirstOffset = batch.baseOffset();
      producer.transactionBeganMs = timestampMs;
      transactions.began(batch.baseOffset(), batch.producerId());
      memory.changed(0, 1);
    }
  }

  private Optional<AbortedTransaction> ended(
      RecordBatch batch, EndTxnMarker marker, long timestampMs) {
    ProducerEntry producer = enter(batch, timestampMs);
    producer.coordinatorEpoch = Math.max(producer.coordinatorEpoch, marker.coordinatorEpoch());
    if (!producer.isInTransaction()) {
      // A repeated marker, or a transaction without records in this partition.
      return Optional.empty();
    }
    long firstOffset = producer.transactionFirstOffset;
    producer.transactionFirstOffset = ProducerEntry.NO_TRANSACTION;
    long lastStableOffset = transactions.ended(firstOffset, batch.lastOffset());
    memory.changed(0, -1);
    return marker.type() == EndTxnMarker.Type.ABORT
        ? Optional.of(
            new AbortedTransaction(
                batch.producerId(), firstOffset, batch.lastOffset(), lastStableOffset))
        : Optional.empty();
  }

  private ProducerEntry enter(RecordBatch batch, long timestampMs) {
    ProducerEntry producer = producers.get(batch.producerId());
    if (producer == null) {
      producer = new ProducerEntry();
      add(batch.producerId(), producer);
    }
    producer.enter(batch.producerEpoch());
    producer.lastAppendMs = timestampMs;
    producer.lastTimestampMs = batch.maxTimestamp();
    return producer;
  }

  /**
   * The last record of each producer: compaction must keep it, so that a scan restores the epoch
   * and the sequence number.
   */
  public Map<Long, LastRecord> lastRecords() {
    Map<Long, LastRecord> last = new HashMap<>();
    producers.forEach(
        (id, producer) ->
            last.put(
                id,
                new LastRecord(
                    producer.batches() == 0 ? LastRecord.NO_DATA : producer.batch(0).lastOffset(),
                    producer.epoch)));
    return last;
  }

  // ---- memory

  /** Adds a producer that isn't known. */
  private void add(long producerId, ProducerEntry producer) {
    if (producers.size() >= MAX_PRODUCERS && producers.size() > transactions.openCount()) {
      forgetOldest();
    }
    producers.put(producerId, producer);
    mostProducers = Math.max(mostProducers, producers.size());
    memory.changed(1, 0);
  }

  /** From now on, the producers count towards the limit of {@code other}. */
  public void moveTo(ProducerMemory other) {
    memory.remove(this);
    memory = other;
    other.add(this);
  }

  /** The log isn't used any more. */
  public void release() {
    moveTo(memory.forWorker());
  }

  /** What the producers count towards. */
  public ProducerMemory memory() {
    return memory;
  }

  public int openTransactions() {
    return transactions.openCount();
  }

  /** Of the producer that {@link #forgetOldest} would remove. */
  long oldestAppendMs() {
    return oldest().getValue().lastAppendMs;
  }

  /** Removes the producer that was inactive longest, of those without an open transaction. */
  void forgetOldest() {
    producers.remove(oldest().getKey());
    onRemoved(1);
  }

  /** There must be a producer without an open transaction. */
  private Map.Entry<Long, ProducerEntry> oldest() {
    Map.Entry<Long, ProducerEntry> oldest = producers.entrySet().iterator().next();
    while (oldest.getValue().isInTransaction()) {
      // Moves it to the end of the access order, so that it isn't checked again.
      producers.get(oldest.getKey());
      oldest = producers.entrySet().iterator().next();
    }
    return oldest;
  }

  /** A map never gives its table back, which would add up over logs that once had many. */
  private void onRemoved(int count) {
    memory.changed(-count, 0);
    if (producers.size() < mostProducers / 4) {
      Map<Long, ProducerEntry> left = producers;
      producers = byLastUse();
      producers.putAll(left);
      mostProducers = producers.size();
    }
  }

  private static Map<Long, ProducerEntry> byLastUse() {
    return new LinkedHashMap<>(0, 0.75f, true);
  }

  // ---- transactions

  /** Everything below {@code highWatermark} is committed, including markers. */
  public void onCommitted(long highWatermark) {
    transactions.onCommitted(highWatermark);
  }

  /** Ends the open transactions that have no record at or after {@code logStartOffset}. */
  public void forgetDeletedTransactions(long logStartOffset) {
    for (long producerId : transactions.producersBefore(logStartOffset)) {
      ProducerEntry producer = producers.get(producerId);
      if (producer.batches() > 0 && producer.batch(0).lastOffset() < logStartOffset) {
        forgetTransaction(producerId);
      }
    }
  }

  /** Ends a transaction without a marker. The producer must have an open transaction. */
  public void forgetTransaction(long producerId) {
    ProducerEntry producer = producers.get(producerId);
    transactions.forget(producer.transactionFirstOffset);
    producer.transactionFirstOffset = ProducerEntry.NO_TRANSACTION;
    memory.changed(0, -1);
  }

  /** First offset of the oldest transaction that is open or whose marker isn't committed. */
  public OptionalLong firstUnstableOffset() {
    return transactions.firstOffset();
  }

  /** The offsets of the markers that aren't committed, by their transactions' first offsets. */
  public Map<Long, Long> unreplicatedMarkers() {
    Map<Long, Long> markers = new HashMap<>();
    transactions.awaitingCommit().forEach(it -> markers.put(it.firstOffset(), it.lastOffset()));
    return markers;
  }

  /** The open transactions with the lowest first offsets, in that order. */
  public List<Open> oldestOpen(TopicPartition partition, long highWatermark, int most) {
    return transactions.producersOfOldest(most).stream()
        .map(
            producerId -> {
              ProducerEntry producer = producers.get(producerId);
              return new Open(
                  partition,
                  producerId,
                  producer.epoch,
                  producer.transactionFirstOffset,
                  Math.max(0, highWatermark - producer.transactionFirstOffset),
                  producer.transactionBeganMs > 0
                      ? producer.transactionBeganMs
                      : producer.lastAppendMs,
                  producer.lastAppendMs);
            })
        .toList();
  }

  /** Whether a known producer may have written an offset in the range; true in doubt. */
  public boolean mayHaveBatchIn(long producerId, long fromOffset, long toOffset) {
    return producers.get(producerId).mayHaveBatchIn(fromOffset, toOffset);
  }

  /** All known producers. */
  public List<ActiveProducer> describe() {
    return producers.entrySet().stream()
        .map(entry -> describe(entry.getKey(), entry.getValue()))
        .toList();
  }

  /** Empty when the log doesn't know the producer. */
  public Optional<ActiveProducer> describe(long producerId) {
    return Optional.ofNullable(producers.get(producerId)).map(known -> describe(producerId, known));
  }

  private static ActiveProducer describe(long producerId, ProducerEntry producer) {
    return new ActiveProducer(
        producerId,
        producer.epoch,
        producer.lastSequence(),
        producer.lastTimestampMs,
        producer.coordinatorEpoch,
        producer.transactionFirstOffset);
  }

  /** Removes the producer if its last batch is below the offset, and it has no open transaction. */
  public void forgetIfIdleSince(long producerId, long offset) {
    ProducerEntry producer = producers.get(producerId);
    if (producer != null
        && producer.batches() > 0
        && producer.batch(0).lastOffset() < offset
        && !producer.isInTransaction()) {
      producers.remove(producerId);
      onRemoved(1);
    }
  }

  /** Removes producers that were inactive for too long, except those with an open transaction. */
  public void expire(long nowMs, long expirationMs) {
    int before = producers.size();
    producers
        .values()
        .removeIf(
            producer ->
                nowMs - producer.lastAppendMs >= expirationMs && !producer.isInTransaction());
    onRemoved(before - producers.size());
  }

  /**
   * Goes back to what the batches before {@code offset} have left, as far as that is remembered,
   * without any transaction. For a scan of a log whose records before that offset are gone.
   */
  public void keepBefore(long offset) {
    int before = producers.size();
    memory.changed(0, -transactions.openCount());
    transactions.clear();
    producers.values().forEach(one -> one.transactionFirstOffset = ProducerEntry.NO_TRANSACTION);
    producers.values().removeIf(producer -> !producer.keepBefore(offset));
    onRemoved(before - producers.size());
  }

  // ---- snapshots

  /** Content of a snapshot file, see {@link ProducerSnapshot}. */
  public byte[] encode() {
    return ProducerSnapshot.encode(producers, transactions);
  }

  /**
   * Restores the state from a snapshot; empty when it is damaged.
   *
   * @param nowMs wall clock; limits the stored times, in case the clock was ahead
   */
  public static Optional<ProducerState> decode(byte[] content, long nowMs, ProducerMemory memory) {
    ProducerState state = new ProducerState(memory);
    if (ProducerSnapshot.decode(
        content, nowMs, (id, producer) -> state.restore(id, producer, nowMs), state.transactions)) {
      return Optional.of(state);
    }
    state.release();
    return Optional.empty();
  }

  /** A snapshot may have more producers than fit, so the limit applies to each one. */
  private void restore(long producerId, ProducerEntry producer, long timestampMs) {
    add(producerId, producer);
    if (producer.isInTransaction()) {
      transactions.began(producer.transactionFirstOffset, producerId);
      memory.changed(0, 1);
    }
    memory.enforce(timestampMs);
  }

  private static int next(int sequence) {
    return sequence == Integer.MAX_VALUE ? 0 : sequence + 1;
  }

  private static ApiException outOfOrder(RecordBatch batch, String expected) {
    return new ApiException(
        ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
        "producer "
            + batch.producerId()
            + " epoch "
            + batch.producerEpoch()
            + " sends sequence "
            + batch.baseSequence()
            + ", "
            + expected);
  }
}
