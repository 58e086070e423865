package io.gofka.streams.simulation;

import io.gofka.common.TopicPartition;
import io.gofka.simulation.Violation;
import io.gofka.streams.task.InputOffset;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The offsets of the group. Those of a transaction are pending until its marker comes (KIP-447).
 */
final class GroupOffsets {
  private final Map<TopicPartition, InputOffset> committed = new HashMap<>();
  private final Map<TopicPartition, InputOffset> decided = new HashMap<>();
  private final Map<Transaction, Set<TopicPartition>> pending = new LinkedHashMap<>();
  private Promise<Void> nextMarker = Promise.promise();

  void onPending(Transaction transaction, Set<TopicPartition> partitions) {
    pending.put(transaction, Set.copyOf(partitions));
  }

  void onDecided(Map<TopicPartition, InputOffset> offsets) {
    offsets.forEach(
        (partition, next) -> {
          InputOffset before = decided.put(partition, next);
          if (before != null
              && (next.offset() < before.offset() || next.timeMs() < before.timeMs())) {
            throw new Violation(
                "offsets and their times never go back",
                partition + " from " + before + " to " + next);
          }
        });
  }

  /** The next offset of this partition may be lower, once. */
  void expectRewind(TopicPartition partition) {
    decided.remove(partition);
  }

  /** As a tool does, without metadata. */
  void reset(TopicPartition partition, long offset) {
    committed.put(partition, InputOffset.at(offset));
    decided.put(partition, InputOffset.at(offset));
  }

  void mark(Transaction transaction, Map<TopicPartition, InputOffset> offsets) {
    if (pending.remove(transaction) == null) {
      return;
    }
    if (transaction.state() == Transaction.State.COMMITTED) {
      offsets.forEach(
          (partition, at) ->
              committed.put(partition, InputOffset.parse(at.offset(), at.metadata())));
    }
    Promise<Void> come = nextMarker;
    nextMarker = Promise.promise();
    come.complete();
  }

  Future<Map<TopicPartition, InputOffset>> stable(Set<TopicPartition> partitions) {
    if (pending.values().stream().anyMatch(open -> !Collections.disjoint(open, partitions))) {
      return nextMarker.future().compose(come -> stable(partitions));
    }
    Map<TopicPartition, InputOffset> found = new TreeMap<>();
    partitions.stream()
        .filter(committed::containsKey)
        .forEach(partition -> found.put(partition, committed.get(partition)));
    return Future.succeededFuture(found);
  }

  /** Also of a transaction whose marker is still to come; 0 without any. */
  long decidedOffset(TopicPartition partition) {
    return decided.containsKey(partition) ? decided.get(partition).offset() : 0;
  }
}
