package io.gofka.client.send;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.send.Effect.LookUp;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The partitions of one topic, as far as they are known, and the choice of one for each record.
 * Records wait here until the number of partitions is known. Confined to one thread, without clock.
 */
final class TopicQueue {
  /** Leaders and partitions that other parts of the client have learned of are adopted. */
  static final int LAYOUT_MS = 1_000;

  private static final int PAUSE_MS = 100;
  private static final double LEAST_RATIO = 0.1;
  private static final double RATIO_STEP = 0.005;

  private final String name;
  private final RetryBackoff backoff;
  private final RandomGenerator random;
  private final StickyPartition sticky;
  private final List<PartitionQueue> partitions = new ArrayList<>();
  private final Deque<QueuedRecord> unplaced = new ArrayDeque<>();
  private UUID id;
  private int count;
  private boolean used;
  private boolean stale;
  private boolean asking;
  private long pausedUntilMs = Long.MIN_VALUE;
  private long adoptMs;
  private double ratio = 1;
  private String lastProblem = "";

  TopicQueue(String name, RetryBackoff backoff, RandomGenerator random) {
    this.name = name;
    this.backoff = backoff;
    this.random = random;
    this.sticky = new StickyPartition(random);
  }

  String name() {
    return name;
  }

  /** Of the topic now; zero when the brokers are older than topic ids. */
  UUID id() {
    return id;
  }

  /** Size of a batch before compression that probably fills {@code batch.size} after it. */
  int maxBatchBytes(SendSettings settings) {
    return (int) Math.min(settings.maxRequestBytes(), settings.batchBytes() / ratio);
  }

  /** How much a batch was compressed. */
  void onCompressed(double observed) {
    // Grows at once and shrinks slowly, because batches that get too large are the worse mistake.
    ratio = Math.max(Math.max(observed, LEAST_RATIO), ratio - RATIO_STEP);
  }

  /** Records whose partition isn't known, in their order. */
  Deque<QueuedRecord> unplaced() {
    return unplaced;
  }

  /** Whether the partition for a record can be chosen. */
  boolean isKnown(QueuedRecord record) {
    return count > 0 && record.content().partition() < count;
  }

  /**
   * The queue for a record.
   *
   * @throws GofkaException.BadData when the topic's partitioner fails
   * @throws GofkaException.Refused when it was sent to a partition that isn't there
   */
  PartitionQueue choose(QueuedRecord record, int maxBatchBytes, long nowMs) {
    if (!isKnown(record)) {
      throw new GofkaException.Refused(
          name + " has no partition " + record.content().partition() + ": it has " + count,
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString());
    }
    used = true;
    return partitions.get(indexFor(record, maxBatchBytes, nowMs));
  }

  private int indexFor(QueuedRecord record, int maxBatchBytes, long nowMs) {
    EncodedRecord content = record.content();
    if (content.partition() >= 0) {
      return content.partition();
    }
    if (content.key() == null) {
      return sticky.next(partitions.subList(0, count), record, maxBatchBytes, nowMs);
    }
    return content.partitioner().isPresent()
        ? content.partitioner().get().applyAsInt(count)
        : Murmur2.partition(record.keyHash(), count);
  }

  /** What the cluster says about the topic now. */
  void onLayout(TopicLayout layout, long nowMs) {
    asking = false;
    stale = false;
    lastProblem = "";
    adoptMs = nowMs + LAYOUT_MS;
    if (!layout.id().equals(id)) {
      partitions.forEach(PartitionQueue::onNewTopic);
    }
    id = layout.id();
    count = layout.partitions().size();
    for (PartitionLayout known : layout.partitions()) {
      int index = known.partition().partition();
      if (index == partitions.size()) {
        partitions.add(new PartitionQueue(this, known.partition(), backoff, random));
      }
      partitions.get(index).onLeader(known.leaderId());
    }
    for (PartitionQueue gone : partitions.subList(count, partitions.size())) {
      gone.onLeader(PartitionQueue.NO_LEADER); // The topic was created again, with fewer.
    }
  }

  /** The brokers haven't described it. */
  void onNoLayout(String problem, long nowMs) {
    asking = false;
    lastProblem = problem;
    pausedUntilMs = nowMs + backoff.constantMs(PAUSE_MS);
  }

  /** Why the brokers have not described it; empty when they have. */
  String lastProblem() {
    return lastProblem;
  }

  /** What is known of it has turned out to be wrong. */
  void markStale() {
    stale = true;
  }

  private boolean isUrgent() {
    return stale || !unplaced.isEmpty();
  }

  /** The question about it that is due, if any. */
  Optional<LookUp> lookUp(long nowMs) {
    boolean urgent = isUrgent();
    if (asking || nowMs < pausedUntilMs || !(urgent || (used && nowMs >= adoptMs))) {
      return Optional.empty();
    }
    asking = true;
    used = false;
    return Optional.of(new LookUp(name, urgent && count > 0));
  }

  /** When {@link #lookUp} has to be called though nothing else happens. */
  long lookUpMs() {
    return isUrgent() && !asking ? pausedUntilMs : Long.MAX_VALUE;
  }
}
