package io.gofka.client.send;

import io.gofka.client.send.Effect.Send;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which batches leave when, and together in which request. A batch leaves when it is full
 * or has waited for {@code linger.ms}, or half of that while its node has nothing to do; what else
 * waits for the same node goes with it. Confined to one thread, without clock.
 */
final class RequestPlan {
  private final SendSettings settings;
  private final NodeLoad nodes;
  // With batches, in the order of their turns.
  private final Set<PartitionQueue> active = new LinkedHashSet<>();
  private long producerId = RecordBatch.NO_PRODUCER_ID;
  private boolean lacksProducerId;
  private Predicate<TopicPartition> isWritable = partition -> true;

  RequestPlan(SendSettings settings, NodeLoad nodes) {
    this.settings = settings;
    this.nodes = nodes;
  }

  /** An empty queue gets a batch. It stays active until it is empty again. */
  void add(PartitionQueue queue) {
    active.add(queue);
  }

  Set<PartitionQueue> active() {
    return active;
  }

  void onProducerId(long id) {
    producerId = id;
  }

  /** From now on, only batches of the partitions that this transaction has added may leave. */
  void onTransaction(TransactionPartitions transaction) {
    isWritable = transaction::isAdded;
  }

  /** Whether a batch waits for a new producer id. */
  boolean lacksProducerId() {
    return lacksProducerId;
  }

  /**
   * The requests to send now.
   *
   * @param hurry whether batches leave before they are due
   */
  List<Send> next(boolean hurry, long nowMs) {
    active.removeIf(PartitionQueue::isEmpty);
    lacksProducerId = false;
    List<Send> requests = new ArrayList<>();
    for (PartitionQueue queue : List.copyOf(active)) {
      while (canLeave(queue, nowMs) && (hurry || dueMs(queue) <= nowMs)) {
        requests.add(request(queue, nowMs));
      }
    }
    return requests;
  }

  private long dueMs(PartitionQueue queue) {
    boolean idle = nodes.isIdle(queue.leaderId());
    return queue.dueMs(idle ? settings.lingerMs() / 2 : settings.lingerMs());
  }

  private boolean canLeave(PartitionQueue queue, long nowMs) {
    if (queue.isBlocked(nowMs)
        || !isWritable.test(queue.partition())
        || nowMs < queue.pausedUntilMs()
        || !nodes.isFree(queue.leaderId(), nowMs)) {
      return false;
    }
    boolean lacksId = queue.needsOtherProducerId(producerId);
    lacksProducerId |= lacksId;
    return !lacksId;
  }

  private Send request(PartitionQueue first, long nowMs) {
    int nodeId = first.leaderId();
    List<Batch> batches = new ArrayList<>();
    batches.add(take(first, settings.maxRequestBytes(), nowMs));
    long bytes = batches.get(0).sizeInBytes();
    for (PartitionQueue other : active) {
      if (other != first
          && other.leaderId() == nodeId
          && canLeave(other, nowMs)
          && bytes + other.nextBytes() <= settings.maxRequestBytes()) {
        Batch batch = take(other, settings.maxRequestBytes() - bytes, nowMs);
        batches.add(batch);
        bytes += batch.sizeInBytes();
      }
    }
    nodes.onSent(nodeId);
    for (Batch batch : batches) { // Their next turn comes after that of the others.
      active.remove(batch.queue());
      active.add(batch.queue());
    }
    return new Send(nodeId, batches);
  }

  private Batch take(PartitionQueue queue, long roomBytes, long nowMs) {
    if (settings.mergesBatches()) {
      queue.maybeMerge(roomBytes);
    }
    return queue.take(producerId, nowMs);
  }

  /** When {@link #next} has something to do if nothing else happens before. */
  long nextMs(long nowMs) {
    long next = Long.MAX_VALUE;
    for (PartitionQueue queue : active) {
      if (!queue.isBlocked(nowMs)) {
        long dueMs = dueMs(queue);
        if (dueMs <= nowMs) { // The node has had enough requests, or wants a pause.
          dueMs = nodes.pausedUntilMs(queue.leaderId());
        }
        if (dueMs > nowMs) {
          next = Math.min(next, dueMs);
        }
      }
    }
    return next;
  }
}
