package io.gofka.client.connection;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * What the client knows of topics. Brokers learn of changes at different times, so an answer can be
 * older than the one before: a leader epoch never goes back (KIP-320). A topic that was deleted and
 * created again has another id, and begins anew.
 */
final class TopicCache {
  /**
   * Brokers before 2.8 have no topic ids, so a topic that was created again can't be told from an
   * old answer. Lower epochs are believed when they are still answered after this time.
   */
  static final long OLD_ANSWERS_MS = 10_000;

  private static final UUID NO_ID = new UUID(0, 0);

  private static final class Entry {
    private TopicLayout layout;
    private long usedMs;
    private Optional<Long> lowerSinceMs = Optional.empty();

    Entry(TopicLayout layout, long nowMs) {
      this.layout = layout;
      this.usedMs = nowMs;
    }
  }

  private final Map<String, Entry> topics = new HashMap<>();

  Optional<TopicLayout> get(String name, long nowMs) {
    Entry entry = topics.get(name);
    if (entry == null) {
      return Optional.empty();
    }
    entry.usedMs = nowMs;
    return Optional.of(entry.layout);
  }

  /** A broker has described a topic. Returns what is valid now. */
  TopicLayout put(TopicLayout answer, long nowMs) {
    Entry entry = topics.get(answer.name());
    if (entry == null) {
      topics.put(answer.name(), new Entry(answer, nowMs));
      return answer;
    }
    entry.layout = newest(entry, answer, nowMs);
    return entry.layout;
  }

  /** The same for an answer that nobody may need: only a topic that is known is kept. */
  void renew(TopicLayout answer, long nowMs) {
    if (topics.containsKey(answer.name())) {
      put(answer, nowMs);
    }
  }

  private static TopicLayout newest(Entry entry, TopicLayout answer, long nowMs) {
    TopicLayout known = entry.layout;
    if (!known.id().equals(answer.id())) {
      return answer;
    }
    List<PartitionLayout> partitions = new ArrayList<>(answer.partitions());
    boolean isLower = false;
    for (PartitionLayout before : known.partitions()) {
      int index = before.partition().partition();
      if (index >= partitions.size()) {
        partitions.add(before); // Partitions are never removed.
        isLower = true;
      } else if (isLower(partitions.get(index).leaderEpoch(), before.leaderEpoch())) {
        partitions.set(index, before);
        isLower = true;
      }
    }
    if (!isLower) {
      entry.lowerSinceMs = Optional.empty();
      return answer;
    }
    long sinceMs = entry.lowerSinceMs.orElse(nowMs);
    entry.lowerSinceMs = Optional.of(sinceMs);
    if (answer.id().equals(NO_ID) && nowMs - sinceMs >= OLD_ANSWERS_MS) {
      entry.lowerSinceMs = Optional.empty();
      return answer;
    }
    return new TopicLayout(answer.name(), answer.id(), answer.internal(), partitions);
  }

  private static boolean isLower(int epoch, int known) {
    return epoch >= 0 && epoch < known;
  }

  /** The topic doesn't exist any more. */
  void remove(String name) {
    topics.remove(name);
  }

  /**
   * A broker that isn't the leader has named the leader (KIP-951).
   *
   * @return whether that was new
   */
  boolean onLeader(TopicPartition partition, int leaderId, int leaderEpoch) {
    Entry entry = topics.get(partition.topic());
    int index = partition.partition();
    if (entry == null || index < 0 || index >= entry.layout.partitions().size()) {
      return false;
    }
    TopicLayout layout = entry.layout;
    PartitionLayout known = layout.partitions().get(index);
    if (leaderId < 0 || leaderEpoch <= known.leaderEpoch()) {
      return false;
    }
    List<PartitionLayout> partitions = new ArrayList<>(layout.partitions());
    partitions.set(
        index,
        new PartitionLayout(partition, leaderId, leaderEpoch, known.replicas(), known.isr()));
    entry.layout = new TopicLayout(layout.name(), layout.id(), layout.internal(), partitions);
    return true;
  }

  /** The names of all topics that were used since a time; the others are forgotten. */
  Set<String> usedSince(long sinceMs) {
    topics.values().removeIf(entry -> entry.usedMs < sinceMs);
    return new TreeSet<>(topics.keySet());
  }
}
