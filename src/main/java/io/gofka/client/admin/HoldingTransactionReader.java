package io.gofka.client.admin;

import io.gofka.client.admin.TransactionCalls.AtCoordinator;
import io.gofka.client.admin.TransactionCalls.InPartition;
import io.gofka.common.TopicPartition;
import io.gofka.common.internals.Contexts;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Names the transactions that hold records back. Confined to the client's event loop. */
public final class HoldingTransactionReader {
  /** A name isn't worth a longer wait, for the leaders or for the coordinators. */
  private static final int MAX_WAIT_MS = 5_000;

  private final TransactionCalls calls;

  public HoldingTransactionReader(AdminCalls calls) {
    this.calls = new TransactionRequests(calls, Optional.of(leavesTheNameUnknown -> {}));
  }

  /**
   * Never fails. A partition is missing if its transaction has ended meanwhile, if the user may not
   * read the topic, or if the leader is silent or older than Kafka 3.0.
   *
   * @param lastStableOffsets of partitions that have an open transaction
   */
  public Future<Map<TopicPartition, HoldingTransaction>> at(
      Map<TopicPartition, Long> lastStableOffsets) {
    if (lastStableOffsets.isEmpty()) {
      return Future.succeededFuture(Map.of());
    }
    return orNone(calls.inPartitions(lastStableOffsets.keySet()))
        .map(open -> oldest(open, lastStableOffsets))
        .compose(
            oldest ->
                oldest.isEmpty()
                    ? Future.succeededFuture(Map.of())
                    : orNone(calls.atCoordinators(OptionalLong.empty()))
                        .map(ids -> named(oldest, ids)));
  }

  private static <T> Future<List<T>> orNone(Future<List<T>> answer) {
    return Contexts.timeout(answer, MAX_WAIT_MS).otherwise(List.of());
  }

  private static Map<TopicPartition, InPartition> oldest(
      List<InPartition> open, Map<TopicPartition, Long> lastStableOffsets) {
    Map<TopicPartition, InPartition> oldest = new HashMap<>();
    for (InPartition each : open) {
      if (each.firstOffset() <= lastStableOffsets.get(each.partition())) {
        oldest.merge(
            each.partition(),
            each,
            (one, other) -> one.firstOffset() < other.firstOffset() ? one : other);
      }
    }
    return oldest;
  }

  private static Map<TopicPartition, HoldingTransaction> named(
      Map<TopicPartition, InPartition> oldest, List<AtCoordinator> coordinated) {
    Map<Long, String> ids = new HashMap<>();
    coordinated.forEach(id -> ids.put(id.producerId(), id.transactionalId()));
    Map<TopicPartition, HoldingTransaction> named = new HashMap<>();
    oldest.forEach(
        (partition, open) ->
            named.put(
                partition,
                new HoldingTransaction(
                    open.producerId(), Optional.ofNullable(ids.get(open.producerId())))));
    return named;
  }
}
