package io.gofka.log.shard.table;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.AppendResult.RecordError;
import io.gofka.log.message.ContentCheck;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerState.Duplicate;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.config.SchemaValidation;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordsRefusedException;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The records for one partition from a produce request, until they are answered. Holds a reference
 * to the bytes until then: the connection may be closed before, and its buffer must not be reused.
 *
 * <p>States: being checked, ready to be appended, answered; refused ones are answered at once.
 */
public final class QueuedAppend {
  /** A coordinator's confirmation that the partition belongs to the producer's transaction. */
  public interface Verification {
    /** Whether records may begin the transaction in the partition now. */
    boolean isValid();

    /** An append that relied on this verification has been answered. */
    void release();
  }

  private final AppendRecords request;
  private final PartitionAppend append;
  private final ShardPartition partition;
  private final int leaderEpoch;
  private final Answers<AppendResult> answers;
  private final int index;
  private List<RecordBatch> batches = List.of();
  private int sizeBytes;
  private Optional<ByteBuf> recompressed = Optional.empty();
  private Optional<Verification> verification = Optional.empty();
  private Optional<ContentCheck> contentCheck = Optional.empty();
  private Optional<ContentCheck.Verdict> contentVerdict = Optional.empty();
  private boolean answered;

  /** Retains the records. */
  public QueuedAppend(
      AppendRecords request,
      PartitionAppend append,
      ShardPartition partition,
      Answers<AppendResult> answers,
      int index) {
    this.request = request;
    this.append = append;
    this.partition = partition;
    this.leaderEpoch = partition.leaderEpoch();
    this.answers = answers;
    this.index = index;
    append.records().retain();
  }

  public TopicIdPartition id() {
    return append.partition();
  }

  public ShardPartition partition() {
    return partition;
  }

  public ByteBuf records() {
    return append.records();
  }

  public boolean isFromClient() {
    return request.origin() == Origin.CLIENT;
  }

  public Origin origin() {
    return request.origin();
  }

  public boolean isMirrored() {
    return request.origin() == Origin.MIRROR;
  }

  public boolean hasTransactionalId() {
    return request.transaction().isPresent();
  }

  /** The records may begin a transaction in the partition while this is valid. */
  public void verifyBy(Verification asked) {
    verification = Optional.of(asked);
  }

  public String clientId() {
    return request.clientId();
  }

  public short requiredAcks() {
    return request.requiredAcks();
  }

  public int timeoutMs() {
    return request.timeoutMs();
  }

  /** The leader epoch in which the records arrived; they may be appended in no other. */
  public int leaderEpoch() {
    return leaderEpoch;
  }

  /** The leader epoch that the sender of the request expects, -1 for none. */
  public int expectedLeaderEpoch() {
    return append.expectedLeaderEpoch();
  }

  public OptionalLong expectedOffset() {
    return append.expectedOffset();
  }

  // ---- from the check to the answer

  /** The records may be appended as they are. */
  public void accepted(List<RecordBatch> asTheyCame, int bytes) {
    batches = asTheyCame;
    sizeBytes = bytes;
  }

  /** The records may be appended in this form, a buffer that is released here. */
  public void acceptedAs(ByteBuf ours) {
    accepted(List.of(new RecordBatch(ours, ours.readerIndex())), ours.readableBytes());
    recompressed = Optional.of(ours);
  }

  /** If the topic validates, the check doesn't end before {@link #onContentVerdict}. */
  public void maybeBeginContentCheck() {
    Optional<SchemaValidation> settings = partition.config().validation();
    if (settings.isPresent()) {
      contentCheck =
          request.contentChecks().map(checks -> checks.begin(id(), settings.get(), clientId()));
    }
  }

  /** The schema validation that has no verdict yet. */
  public Optional<ContentCheck> contentCheck() {
    return contentCheck;
  }

  public void onContentVerdict(ContentCheck.Verdict verdict) {
    contentCheck = Optional.empty();
    contentVerdict = Optional.of(verdict);
  }

  /**
   * Applies the verdict of schema validation, and returns whether it has refused the records. A
   * repeated batch passes: settings or schemas may have changed since it was stored, and a refusal
   * would tell its producer that it is not in the log.
   *
   * @param followsOwnBatch whether the same write has an earlier batch of the producer
   */
  public boolean maybeRefuseContent(PartitionLog log, boolean followsOwnBatch) {
    if (contentVerdict.flatMap(ContentCheck.Verdict::refusal).isEmpty()
        || (!followsOwnBatch && isRepeated(log))) {
      return false;
    }
    RecordsRefusedException refusal = contentVerdict.get().refusal().orElseThrow();
    contentVerdict.get().onApplied().run();
    if (refusal.errorCode().retriable()) {
      refuse(refusal.errorCode(), refusal.getMessage());
    } else {
      refuse(refusal);
    }
    return true;
  }

  /** The records have been written to the log. */
  public void onWritten() {
    contentVerdict.ifPresent(verdict -> verdict.onApplied().run());
  }

  private boolean isRepeated(PartitionLog log) {
    try {
      return log.duplicateOf(firstBatch()).isPresent();
    } catch (ApiException outOfOrder) {
      return false; // As in Kafka, invalid records are reported before a wrong sequence number.
    }
  }

  /** Whether the check has ended. */
  boolean isChecked() {
    return answered || (sizeBytes > 0 && contentCheck.isEmpty());
  }

  public boolean isAnswered() {
    return answered;
  }

  /** The batches to append: one, unless a coordinator or a mirror appends. */
  public List<RecordBatch> batches() {
    return batches;
  }

  public RecordBatch firstBatch() {
    return batches.get(0);
  }

  public RecordBatch lastBatch() {
    return batches.get(batches.size() - 1);
  }

  public int sizeBytes() {
    return sizeBytes;
  }

  /**
   * Checks the batch against the producer state of the log.
   *
   * @return where the batch is in the log, if a client repeats it
   * @throws ApiException see {@link ProducerState}
   */
  public Optional<Duplicate> checkProducers(PartitionLog log) {
    if (isFromClient()) {
      return checkClientBatch(log, firstBatch());
    }
    if (isMirrored()) {
      return Optional.empty(); // The source has checked them.
    }
    for (RecordBatch batch : batches) {
      if (request.origin() != Origin.COORDINATOR) {
        EndTxnMarker marker = EndTxnMarker.in(batch).orElseThrow();
        boolean epochBumped = request.origin() == Origin.MARKER_OF_NEXT_EPOCH;
        log.producers().checkMarker(batch, marker, epochBumped);
        if (request.origin() == Origin.MARKER && marker.type() == EndTxnMarker.Type.COMMIT) {
          log.producers().checkNotFenced(batch);
        }
      } else if (batch.hasProducerId()) {
        log.producers().checkWithoutSequence(batch);
        checkNoOrphan(log, batch, ErrorCode.CONCURRENT_TRANSACTIONS);
      }
    }
    return Optional.empty();
  }

  /**
   * A producer numbers its batches for each topic name, and a restored topic may have a new name.
   * So the restored batches don't tell which batch is a duplicate.
   */
  public void maybeForgetRestoredProducer(PartitionLog log, TiersImage tiers) {
    long restoredEndOffset = tiers.restoredEndOffset(id());
    if (restoredEndOffset > 0 && isFromClient()) {
      log.producers().forgetIfIdleSince(firstBatch().producerId(), restoredEndOffset);
    }
  }

  private Optional<Duplicate> checkClientBatch(PartitionLog log, RecordBatch batch) {
    boolean isUnknown = batch.hasProducerId() && !log.producers().isKnown(batch.producerId());
    if (isUnknown) {
      checkRefused(batch);
    }
    Optional<Duplicate> duplicate = log.duplicateOf(batch);
    if (duplicate.isEmpty() && batch.isTransactional()) {
      checkVerified(log, batch);
      checkNoOrphan(log, batch, ErrorCode.NOT_ENOUGH_REPLICAS);
      checkFirstSequence(log, batch);
    }
    if (isUnknown) {
      checkNotOvertaking(batch); // Last, so that a final error needs no second attempt.
    }
    return duplicate;
  }

  /** The error is retriable: the next attempt is verified again, and gets a final answer. */
  private void checkVerified(PartitionLog log, RecordBatch batch) {
    if (request.transaction().flatMap(AppendRecords.Transaction::verification).isPresent()
        && !log.producers().isInTransaction(batch)
        && verification.filter(Verification::isValid).isEmpty()) {
      throw new ApiException(
          ErrorCode.NOT_ENOUGH_REPLICAS,
          "a transaction of producer "
              + batch.producerId()
              + " has ended while its records waited");
    }
  }

  /**
   * A producer whose requests add their partitions has a new epoch for each transaction, and so
   * begins each one with 0. No earlier batch can have been forgotten: its transaction would be
   * open.
   */
  private void checkFirstSequence(PartitionLog log, RecordBatch batch) {
    if (batch.baseSequence() != 0
        && !log.producers().isKnown(batch.producerId())
        && request
            .transaction()
            .flatMap(AppendRecords.Transaction::verification)
            .equals(Optional.of(Mode.ADD))) {
      throw new ApiException(
          ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
          "producer "
              + batch.producerId()
              + " sends sequence "
              + batch.baseSequence()
              + ", but a transaction has to begin with 0");
    }
  }

  /**
   * A transaction of an earlier epoch is only open when its marker was lost. If the batch joined
   * it, the next marker could commit records that were aborted.
   *
   * @param retriable the error after which the sender tries again
   */
  private static void checkNoOrphan(PartitionLog log, RecordBatch batch, ErrorCode retriable) {
    if (!log.producers().isInTransaction(batch)
        && log.producers()
            .describe(batch.producerId())
            .filter(producer -> producer.transactionFirstOffset() >= 0)
            .isPresent()) {
      throw new ApiException(
          retriable,
          "an earlier transaction of producer " + batch.producerId() + " has to be ended first");
    }
  }

  private void checkRefused(RecordBatch batch) {
    if (partition.refusedSequences().mustWait(id(), batch)) {
      if (partition.refusedSequences().awaitedSequence(id(), batch) > 0) {
        throw sendAgainInOrder(batch);
      }
      throw new ApiException(
          ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
          "producer "
              + batch.producerId()
              + " sends sequence "
              + batch.baseSequence()
              + ", but an earlier one was refused and has to be sent again first");
    }
  }

  /**
   * An unknown producer's earlier batches may have gone to a former leader, or have come before
   * this broker knew the topic. They could never follow this batch. A client repeats a batch only
   * when no earlier batch is left, so the second attempt passes.
   */
  private void checkNotOvertaking(RecordBatch batch) {
    if (batch.baseSequence() != 0
        && requiredAcks() != 0
        && partition.refusedSequences().awaitedSequence(id(), batch) != batch.baseSequence()) {
      throw sendAgainInOrder(batch);
    }
  }

  /**
   * The log may merely have forgotten the producer. OUT_OF_ORDER_SEQUENCE_NUMBER would then make
   * some clients abort their transaction, or stop.
   */
  private static ApiException sendAgainInOrder(RecordBatch batch) {
    return new ApiException(
        ErrorCode.NOT_ENOUGH_REPLICAS,
        "producer "
            + batch.producerId()
            + " is unknown to this leader, and sends sequence "
            + batch.baseSequence()
            + "; it has to send this batch again after its earlier batches");
  }

  /**
   * The records are in the log.
   *
   * @param logAppendTimeMs wall clock time that was written into them, -1 for none
   */
  public void succeed(long logAppendTimeMs, long logStartOffset) {
    if (firstBatch().hasProducerId()) {
      partition.refusedSequences().forget(id(), firstBatch());
    }
    answer(
        new AppendResult(
            id(),
            ErrorCode.NONE,
            Optional.empty(),
            firstBatch().baseOffset(),
            lastBatch().lastOffset(),
            logAppendTimeMs,
            logStartOffset,
            List.of()));
  }

  /**
   * The records were in the log already. Clients treat DUPLICATE_SEQUENCE_NUMBER as success without
   * an offset.
   *
   * <p>Kafka answers batches older than the remembered ones with an error that is never resolved.
   * But when a leader fails after its followers have copied a batch, the producer's next batches
   * may already be in the new leader's log before the first one is sent again.
   */
  public void succeedAs(Duplicate duplicate, boolean stamped, long logStartOffset) {
    answer(
        new AppendResult(
            id(),
            duplicate.isRemembered() ? ErrorCode.NONE : ErrorCode.DUPLICATE_SEQUENCE_NUMBER,
            Optional.empty(),
            duplicate.baseOffset(),
            duplicate.isRemembered() ? duplicate.lastOffset() : -1,
            stamped ? duplicate.maxTimestampMs() : RecordBatch.NO_TIMESTAMP,
            logStartOffset,
            List.of()));
  }

  public void refuse(ErrorCode error, String message) {
    refuse(error, message, logStartOffset());
  }

  private void refuse(ErrorCode error, String message, long logStartOffset) {
    if (isFromClient() && error.retriable()) {
      header()
          .filter(RecordBatch::hasProducerId)
          .ifPresent(batch -> partition.refusedSequences().refused(id(), batch));
    }
    answer(AppendResult.refused(id(), error, message, logStartOffset));
  }

  /** As in Kafka, a refusal by the transaction's coordinator has no log start offset. */
  public void refuseUnverified(ErrorCode error, String message) {
    refuse(error, message, -1);
  }

  /** Of the first batch; it may not have been checked yet. */
  public Optional<RecordBatch> header() {
    return batches.isEmpty() ? RecordBatch.headerOf(append.records()) : Optional.of(firstBatch());
  }

  public void refuse(RecordsRefusedException refused) {
    List<RecordError> errors =
        refused.faults().stream()
            .map(fault -> new RecordError(fault.batchIndex(), fault.message()))
            .toList();
    answer(
        new AppendResult(
            id(),
            refused.errorCode(),
            Optional.of(refused.getMessage()),
            -1,
            -1,
            -1,
            logStartOffset(),
            errors));
  }

  public void refuseForStorage() {
    refuse(ErrorCode.KAFKA_STORAGE_ERROR, "the disk of " + id() + " has failed");
  }

  /**
   * Whether the records will be in the log after the next start is unknown, which is what a
   * time-out means for clients. Any other error would tell them that the records are certainly not
   * in the log.
   */
  public void answerOutcomeUnknown() {
    refuse(
        ErrorCode.REQUEST_TIMED_OUT,
        "the disk of " + id() + " has failed, it is unknown whether these records were written");
  }

  private long logStartOffset() {
    return partition.isOpen() ? partition.visibleStartOffset() : -1;
  }

  private void answer(AppendResult result) {
    answered = true;
    append.records().release();
    recompressed.ifPresent(ByteBuf::release);
    verification.ifPresent(Verification::release);
    answers.set(index, result);
  }
}
