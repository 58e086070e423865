package io.gofka.streams.access;

import io.gofka.client.GofkaException;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.transaction.ConsumedOffsets;
import io.gofka.client.transaction.Transaction;
import io.gofka.client.transaction.TransactionShell;
import io.gofka.client.transaction.Transactions;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.InputOffset;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The transactional producer of an instance.
 *
 * <p>A coordinator fences the producer when its transaction times out, and so does a process that
 * is about to be replaced. So a fenced producer is replaced, unless that happens again and again.
 */
final class KafkaCommits implements Commits {
  /**
   * So often another process may take the id, each time within {@link #TAKEOVER_MS} of the last.
   */
  private static final int MAX_TAKEOVERS = 5;

  private static final long TAKEOVER_MS = 60_000;

  /** For a transaction that is still open at the end. */
  private static final long CLOSE_MS = 3_000;

  private final Transactions transactions;
  private final String id;
  private final String group;
  private final KafkaMember member;
  private TransactionShell producer;
  private boolean isClosed;
  private int takeovers;
  private long lastTakeoverMs;

  KafkaCommits(Transactions transactions, String id, String group, KafkaMember member) {
    this.transactions = transactions;
    this.id = id;
    this.group = group;
    this.member = member;
    this.producer = transactions.separate(id);
  }

  /** A transaction begins only when the one before it has ended; an empty one sends nothing. */
  @Override
  public Future<Void> initialize() {
    if (producer.isFenced() && !isClosed) {
      producer.close(0);
      producer = transactions.separate(id);
    }
    Transaction empty = producer.begin();
    empty.begun().onSuccess(open -> empty.commit());
    return empty.ended().recover(cause -> Future.failedFuture(temporaryIfFenced(cause)));
  }

  @Override
  public Future<Map<TopicPartition, Long>> commit(
      List<EncodedRecord> records, Map<TopicPartition, InputOffset> offsets) {
    long begunMs = Clock.SYSTEM.nowMs();
    ConsumedOffsets consumed = consumed(offsets);
    Transaction transaction = producer.begin();
    Future<Map<TopicPartition, Long>> written =
        transaction
            .begun()
            .compose(scopes -> scopes.open().sendList(records))
            .map(KafkaCommits::requireKnown);
    written
        .onSuccess(
            all -> {
              if (offsets.isEmpty()) {
                transaction.commit();
              } else {
                transaction.commit(consumed);
              }
            })
        .onFailure(transaction::abort);
    return transaction
        .ended()
        .compose(committed -> written, cause -> Future.failedFuture(explain(cause, begunMs)));
  }

  private ConsumedOffsets consumed(Map<TopicPartition, InputOffset> offsets) {
    Map<TopicPartition, StartingPoint> points = new HashMap<>();
    Map<TopicPartition, String> metadata = new HashMap<>();
    offsets.forEach(
        (partition, input) -> {
          points.put(partition, StartingPoint.at(input.offset()));
          metadata.put(partition, input.metadata());
        });
    return new ConsumedOffsets(group, points, metadata, member.committerOf(points.keySet()));
  }

  /** The store has to keep the exact offsets of its changelogs. */
  private static Map<TopicPartition, Long> requireKnown(Map<TopicPartition, Long> lastOffsets) {
    lastOffsets.forEach(
        (partition, offset) -> {
          if (offset < 0) {
            throw new GofkaException.Unavailable(
                partition + " has stored records without telling their offsets", null, false);
          }
        });
    return lastOffsets;
  }

  private Throwable explain(Throwable cause, long begunMs) {
    long nowMs = Clock.SYSTEM.nowMs();
    if (producer.isFenced() && nowMs - begunMs < transactions.settings().abortAfterMs()) {
      takeovers = nowMs - lastTakeoverMs < TAKEOVER_MS ? takeovers + 1 : 1;
      lastTakeoverMs = nowMs;
      if (takeovers > MAX_TAKEOVERS) {
        return new GofkaException.Fenced(
            "another process keeps taking over the transactional id "
                + id
                + "; give each instance an instanceId of its own, and don't copy state folders",
            ErrorCode.PRODUCER_FENCED.toString());
      }
    }
    return temporaryIfFenced(cause);
  }

  /** Only the group decides that an instance has been replaced. */
  private static Throwable temporaryIfFenced(Throwable cause) {
    return cause instanceof GofkaException.Fenced fenced
            && !fenced.code().equals(Optional.of(ErrorCode.FENCED_INSTANCE_ID.toString()))
        ? new GofkaException.Unavailable(
            "a transaction has timed out, or another process has used its id",
            fenced.code().orElse(null),
            false)
        : cause;
  }

  Future<Void> close() {
    isClosed = true;
    return producer.close(CLOSE_MS);
  }
}
