package io.gofka.client.send;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Remedy;
import io.gofka.client.send.Effect.Failed;
import io.gofka.client.send.Effect.Stored;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides what becomes of a batch after it was sent. Reads no clock. */
final class BatchAnswers {
  /** An offset or time of a stored batch that the broker doesn't know any more. */
  private static final long FORGOTTEN = -1;

  private BatchAnswers() {}

  /** The leader has answered. */
  static List<Effect> onAnswer(Batch batch, PartitionProduceResponse answer, long nowMs) {
    ErrorCode error = ErrorCode.of(answer.errorCode());
    PartitionQueue queue = batch.queue();
    if (error == ErrorCode.NONE && batch.leavesGap()) {
      queue.onGapBehind(batch);
    }
    return switch (error) {
      // The second one says that it was stored long ago, at an offset that the broker has
      // forgotten.
      case NONE, DUPLICATE_SEQUENCE_NUMBER ->
          onStored(batch, answer.baseOffset(), answer.logAppendTimeMs(), nowMs);
      case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH -> {
        if (batch.isStored()) {
          yield onStored(batch, FORGOTTEN, FORGOTTEN, nowMs);
        }
        if (batch.isUndecidable() && !queue.isTransactional()) {
          yield giveUp(batch, refusal(batch, error, ""), nowMs).stream().toList();
        }
        queue.onOutOfSequence(batch, error.toString(), nowMs);
        yield List.of();
      }
      case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE ->
          onTooLarge(batch, error, nowMs).stream().toList();
      // Whether another producer has taken over, only the coordinator can tell.
      case TRANSACTION_ABORTABLE, INVALID_TXN_STATE, INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED ->
          queue.isTransactional()
              ? giveUp(batch, aborting(queue, error.toString()), nowMs).stream().toList()
              : onRefused(batch, error, answer, nowMs);
      default -> onRefused(batch, error, answer, nowMs);
    };
  }

  /** The records are fine, but this transaction can't go on. Another one may store them. */
  static GofkaException aborting(PartitionQueue queue, String code) {
    return new GofkaException.Unavailable(
        queue.partition() + " takes no more records in this transaction: " + code, code, false);
  }

  private static List<Effect> onStored(Batch batch, long offset, long appendTimeMs, long nowMs) {
    List<Effect> stored = new ArrayList<>();
    for (Batch before : batch.queue().onStored(batch, nowMs)) {
      if (!before.isAbandoned()) {
        stored.add(new Stored(before, FORGOTTEN, FORGOTTEN));
      }
    }
    if (!batch.isAbandoned()) {
      stored.add(new Stored(batch, offset, appendTimeMs));
    }
    return stored;
  }

  private static Optional<Effect> onTooLarge(Batch batch, ErrorCode error, long nowMs) {
    if (batch.count() > 1) {
      batch.queue().split(batch, nowMs);
      return Optional.empty();
    }
    return giveUp(
        batch,
        new GofkaException.Refused(
            batch.queue().partition()
                + " refuses a record of "
                + batch.sizeInBytes()
                + " bytes: see max.message.bytes of the topic",
            error.toString()),
        nowMs);
  }

  /** The broker takes or refuses a batch as a whole, but names the records that are wrong. */
  private static List<Effect> onRefused(
      Batch batch, ErrorCode error, PartitionProduceResponse answer, long nowMs) {
    if (Remedy.isTemporary(error)) {
      onTemporary(batch, error, nowMs);
      return List.of();
    }
    String ofBatch = answer.errorMessage() == null ? "" : ": " + answer.errorMessage();
    Map<Integer, String> reasons = new HashMap<>();
    for (BatchIndexAndErrorMessage each : answer.recordErrors()) {
      String own = each.batchIndexErrorMessage();
      reasons.put(each.batchIndex(), own == null ? ofBatch : ": " + own);
    }
    Map<String, List<QueuedRecord>> wrong = new LinkedHashMap<>();
    List<QueuedRecord> right = new ArrayList<>();
    for (int i = 0; i < batch.count(); i++) {
      String reason = reasons.get(i);
      (reason == null ? right : wrong.computeIfAbsent(reason, first -> new ArrayList<>()))
          .add(batch.records().get(i));
    }
    if (batch.isAbandoned() || wrong.isEmpty()) {
      return giveUp(batch, refusal(batch, error, ofBatch), nowMs).stream().toList();
    }
    List<Batch> rest = right.isEmpty() ? List.of() : List.of(batch.shortenedTo(right));
    batch.queue().replace(batch, rest, nowMs);
    List<Effect> failed = new ArrayList<>();
    wrong.forEach(
        (reason, records) ->
            failed.add(new Failed(records, outcome(batch, refusal(batch, error, reason)))));
    return failed;
  }

  private static Throwable refusal(Batch batch, ErrorCode error, String reason) {
    return Failures.toUser(
        new ApiException(
            error, batch.queue().partition() + " refuses the record, " + error + reason));
  }

  private static void onTemporary(Batch batch, ErrorCode error, long nowMs) {
    if (Remedy.of(error) == Remedy.REFRESH_METADATA) {
      batch.queue().doubtLeader();
    }
    switch (error) {
      // The leader may have stored it before it was replaced, or before it had to wait for others.
      case NOT_LEADER_OR_FOLLOWER,
          FENCED_LEADER_EPOCH,
          KAFKA_STORAGE_ERROR,
          NETWORK_EXCEPTION,
          REQUEST_TIMED_OUT,
          NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
          batch.queue().onUnknown(batch, error.toString(), nowMs);
      default -> batch.queue().onRefused(batch, error.toString(), nowMs);
    }
  }

  private static Optional<Effect> giveUp(Batch batch, Throwable cause, long nowMs) {
    batch.queue().replace(batch, List.of(), nowMs);
    return batch.isAbandoned()
        ? Optional.empty()
        : Optional.of(new Failed(batch.records(), outcome(batch, cause)));
  }

  /** A refusal says nothing about earlier attempts without an answer. */
  private static Throwable outcome(Batch batch, Throwable cause) {
    return batch.isMaybeStored()
        ? new GofkaException.Unavailable(
            cause.getMessage() + "; an earlier attempt may have stored it",
            cause instanceof GofkaException refused ? refused.code().orElse(null) : null,
            true)
        : cause;
  }

  /** There is no answer. */
  static Optional<Effect> onNoAnswer(Batch batch, Throwable cause, long nowMs) {
    if (!(cause instanceof ClientException failure)
        || failure.kind() == Kind.UNSUPPORTED
        || failure.kind().isDenied()) {
      return giveUp(batch, Failures.toUser(cause), nowMs);
    }
    batch.queue().doubtLeader();
    if (failure.kind() == Kind.UNREACHABLE) {
      batch.queue().onRefused(batch, failure.getMessage(), nowMs);
    } else {
      batch.queue().onLost(batch, failure.getMessage(), nowMs);
    }
    return Optional.empty();
  }

  /** The time for its delivery is over. */
  static Failed onExpired(Batch batch, int deliveryTimeoutMs) {
    String problem = batch.queue().lastProblem();
    return new Failed(
        batch.records(),
        new GofkaException.Unavailable(
            batch.queue().partition()
                + " has not acknowledged the record within "
                + deliveryTimeoutMs
                + " ms (delivery.timeout.ms)"
                + (problem.isEmpty() ? "" : "; last problem: " + problem),
            null,
            batch.isMaybeStored()));
  }
}
