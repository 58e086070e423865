package io.gofka.client.send;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.send.Effect.AddPartitions;
import io.gofka.client.send.Effect.AskProducerId;
import io.gofka.client.send.Effect.Failed;
import io.gofka.client.send.Effect.Stored;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Decides what the producer sends when, and what becomes of each record. Takes each event with the
 * monotonic time (ms) at which it happened; {@link #next} says what to do. Confined to one thread,
 * without I/O or clock.
 */
final class ProducerCore {
  /** A topic that was just created may be unknown to some brokers for so long. */
  static final int MISSING_TOPIC_MS = 5_000;

  private static final int PRODUCER_ID_PAUSE_MS = 100;

  private final SendSettings settings;
  private final RetryBackoff backoff;
  private final RandomGenerator random;
  private final SendBuffer buffer;
  private final NodeLoad nodes;
  private final RequestPlan plan;
  // Never forgotten: the broker would take sequence numbers that begin again for duplicates.
  private final Map<String, TopicQueue> topics = new HashMap<>();
  private TopicQueue lastTopic; // Null before the first record.
  private Optional<TransactionPartitions> transaction = Optional.empty();
  private boolean asksProducerId;
  private long askAgainMs = Long.MIN_VALUE;
  private boolean flushing;
  private long lastMs;
  private List<Effect> effects = new ArrayList<>();

  /**
   * @param maxInFlight requests to one node
   */
  ProducerCore(
      SendSettings settings, int maxInFlight, RetryBackoff backoff, RandomGenerator random) {
    this.settings = settings;
    this.backoff = backoff;
    this.random = random;
    this.buffer = new SendBuffer(settings.bufferBytes());
    this.nodes = new NodeLoad(Math.min(maxInFlight, PartitionQueue.MAX_IN_FLIGHT));
    this.plan = new RequestPlan(settings, nodes);
  }

  // ---- Records

  void add(QueuedRecord record, long nowMs) {
    record.start(nowMs);
    if (buffer.add(record)) {
      place(record, nowMs);
    }
  }

  private void place(QueuedRecord record, long nowMs) {
    TopicQueue topic = topicOf(record.content().topic());
    if (topic.isKnown(record)) {
      enqueue(topic, record, nowMs);
    } else {
      topic.unplaced().add(record);
    }
  }

  private TopicQueue topicOf(String name) {
    if (lastTopic == null || !lastTopic.name().equals(name)) {
      lastTopic = topics.computeIfAbsent(name, first -> new TopicQueue(name, backoff, random));
    }
    return lastTopic;
  }

  private void enqueue(TopicQueue topic, QueuedRecord record, long nowMs) {
    try {
      int maxBytes = topic.maxBatchBytes(settings);
      PartitionQueue queue = topic.choose(record, maxBytes, nowMs);
      if (transaction.isPresent()) {
        queue.adopt(transaction.get().identity());
        transaction.get().onRecord(queue.partition());
      }
      if (queue.isEmpty()) {
        plan.add(queue);
      }
      queue.add(record, maxBytes, nowMs);
    } catch (GofkaException unplaceable) {
      fail(List.of(record), unplaceable);
    }
  }

  private void fail(List<QueuedRecord> records, Throwable cause) {
    if (!records.isEmpty()) {
      finish(new Failed(records, cause));
    }
  }

  /**
   * Gives up everything.
   *
   * @param cause from whether the outcome is unknown
   */
  void failAll(Function<Boolean, Throwable> cause) {
    for (PartitionQueue queue : plan.active()) {
      queue
          .expire(Long.MAX_VALUE)
          .forEach(batch -> fail(batch.records(), cause.apply(batch.isMaybeStored())));
    }
    topics.values().forEach(topic -> failUnplaced(topic, cause.apply(false)));
    failWaiting(expired(buffer.waiting(), Long.MAX_VALUE), cause.apply(false));
  }

  /** From now on, nothing waits for more records. */
  void flush() {
    flushing = true;
  }

  /** Whether all records are answered. */
  boolean isEmpty() {
    return buffer.heldBytes() == 0 && buffer.waiting().isEmpty();
  }

  // ---- Transactions

  /** The records that come from now on belong to a new transaction. */
  void beginTransaction(ProducerIdentity identity) {
    transaction = Optional.of(new TransactionPartitions(identity));
    plan.onTransaction(transaction.get());
  }

  void onAdded(Set<TopicPartition> partitions) {
    transaction.orElseThrow().onAdded(partitions);
  }

  /** Empty for a producer without transactions. */
  Optional<ProducerIdentity> identity() {
    return transaction.map(TransactionPartitions::identity);
  }

  /** Whether no batch waits or is in flight, not even one that was given up. */
  boolean isQuiet() {
    return plan.active().stream().allMatch(PartitionQueue::isEmpty);
  }

  private void advance(TransactionPartitions open) {
    for (PartitionQueue queue : plan.active()) {
      if (queue.lacksEpoch()) {
        GofkaException cause = BatchAnswers.aborting(queue, queue.lastProblem());
        queue.expire(Long.MAX_VALUE).forEach(batch -> fail(batch.records(), cause));
      }
    }
    Set<TopicPartition> missing = open.takeMissing();
    if (!missing.isEmpty()) {
      effects.add(new AddPartitions(missing));
    }
  }

  // ---- Topics and producer ids

  void onLayout(TopicLayout layout, long nowMs) {
    TopicQueue topic = topics.get(layout.name());
    topic.onLayout(layout, nowMs);
    Deque<QueuedRecord> unplaced = topic.unplaced();
    for (int i = unplaced.size(); i > 0; i--) {
      enqueue(topic, unplaced.remove(), nowMs);
    }
  }

  /** The brokers haven't described a topic. */
  void onNoLayout(String name, Throwable cause, long nowMs) {
    TopicQueue topic = topics.get(name);
    topic.onNoLayout(String.valueOf(cause.getMessage()), nowMs);
    Deque<QueuedRecord> unplaced = topic.unplaced();
    if (!unplaced.isEmpty() && Failures.isDenied(cause)) {
      failUnplaced(topic, Failures.toUser(cause));
    }
    if (unplaced.isEmpty() || !(cause instanceof ApiException refused)) {
      return; // Without an answer, the time for delivery decides.
    }
    boolean missing = refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    if (missing && nowMs - unplaced.getFirst().startedMs() >= MISSING_TOPIC_MS) {
      failUnplaced(
          topic,
          new GofkaException.Refused(
              "there is no topic " + name + "; create it first", refused.errorCode().toString()));
    } else if (!Remedy.isTemporary(refused.errorCode())) {
      failUnplaced(topic, Failures.toUser(cause));
    }
  }

  private void failUnplaced(TopicQueue topic, Throwable cause) {
    fail(List.copyOf(topic.unplaced()), cause);
    topic.unplaced().clear();
  }

  void onProducerId(long id) {
    asksProducerId = false;
    plan.onProducerId(id);
  }

  /** The brokers haven't given a producer id. */
  void onNoProducerId(Throwable cause, long nowMs) {
    asksProducerId = false;
    askAgainMs = nowMs + backoff.constantMs(PRODUCER_ID_PAUSE_MS);
    if (Failures.isDenied(cause)
        || (cause instanceof ApiException refused && !Remedy.isTemporary(refused.errorCode()))) {
      failAll(unknown -> Failures.toUser(cause));
    }
  }

  // ---- Answers

  /** A node has answered a request, or won't. Its batches are told one by one. */
  void onRequestDone(int nodeId, int throttleMs, long nowMs) {
    nodes.onAnswered(nodeId, throttleMs, nowMs);
  }

  void onAnswer(Batch batch, PartitionProduceResponse answer, long nowMs) {
    BatchAnswers.onAnswer(batch, answer, nowMs).forEach(this::finish);
  }

  void onNoAnswer(Batch batch, Throwable cause, long nowMs) {
    BatchAnswers.onNoAnswer(batch, cause, nowMs).ifPresent(this::finish);
  }

  private void finish(Effect outcome) {
    if (outcome instanceof Stored stored) {
      buffer.release(stored.batch().heldBytes());
    } else if (outcome instanceof Failed failed) {
      buffer.release(QueuedRecord.heldBytes(failed.records()));
    }
    effects.add(outcome);
  }

  // ---- Time

  /** What to do now. */
  List<Effect> next(long nowMs) {
    lastMs = nowMs;
    expire(nowMs - settings.deliveryTimeoutMs());
    while (buffer.canAdmit()) {
      place(buffer.admit(), nowMs);
    }
    transaction.ifPresent(this::advance);
    effects.addAll(plan.next(flushing || !buffer.waiting().isEmpty(), nowMs));
    if (plan.lacksProducerId() && !asksProducerId && nowMs >= askAgainMs) {
      asksProducerId = true;
      effects.add(new AskProducerId());
    }
    for (PartitionQueue queue : plan.active()) {
      if (queue.needsLeader()) {
        queue.topic().markStale();
      }
    }
    for (TopicQueue topic : topics.values()) {
      topic.lookUp(nowMs).ifPresent(effects::add);
    }
    List<Effect> now = effects;
    effects = new ArrayList<>();
    return now;
  }

  /** Gives up what has been on its way since this time or longer. */
  private void expire(long startedMs) {
    for (PartitionQueue queue : plan.active()) {
      if (queue.oldestStartedMs() <= startedMs) {
        for (Batch batch : queue.expire(startedMs)) {
          finish(BatchAnswers.onExpired(batch, settings.deliveryTimeoutMs()));
        }
      }
    }
    for (TopicQueue topic : topics.values()) {
      if (startedMs(topic.unplaced()) <= startedMs) {
        fail(
            expired(topic.unplaced(), startedMs),
            late("no broker has described " + topic.name(), topic.lastProblem()));
      }
    }
    if (startedMs(buffer.waiting()) <= startedMs) {
      failWaiting(
          expired(buffer.waiting(), startedMs), late("the buffer (buffer.memory) stayed full", ""));
    }
  }

  /** They hold nothing of the buffer. */
  private void failWaiting(List<QueuedRecord> records, Throwable cause) {
    if (!records.isEmpty()) {
      effects.add(new Failed(records, cause));
    }
  }

  private GofkaException late(String problem, String cause) {
    return new GofkaException.Unavailable(
        problem
            + " for "
            + settings.deliveryTimeoutMs()
            + " ms (delivery.timeout.ms)"
            + (cause.isEmpty() ? "" : "; last problem: " + cause),
        null,
        false);
  }

  private static List<QueuedRecord> expired(Deque<QueuedRecord> queue, long startedMs) {
    List<QueuedRecord> expired = new ArrayList<>();
    while (!queue.isEmpty() && queue.getFirst().startedMs() <= startedMs) {
      expired.add(queue.remove());
    }
    return expired;
  }

  /**
   * When {@link #next} has something to do if nothing else happens before. What has become due
   * since it was called last counts, too, so the time may be in the past.
   */
  long nextMs() {
    long next = plan.nextMs(lastMs);
    if (plan.lacksProducerId() && !asksProducerId) {
      next = Math.min(next, askAgainMs);
    }
    long oldestMs = startedMs(buffer.waiting());
    for (PartitionQueue queue : plan.active()) {
      oldestMs = Math.min(oldestMs, queue.oldestStartedMs());
    }
    for (TopicQueue topic : topics.values()) {
      next = Math.min(next, topic.lookUpMs());
      oldestMs = Math.min(oldestMs, startedMs(topic.unplaced()));
    }
    return oldestMs == Long.MAX_VALUE
        ? next
        : Math.min(next, oldestMs + settings.deliveryTimeoutMs());
  }

  private static long startedMs(Deque<QueuedRecord> queue) {
    return queue.isEmpty() ? Long.MAX_VALUE : queue.getFirst().startedMs();
  }
}
