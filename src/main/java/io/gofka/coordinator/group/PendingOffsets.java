package io.gofka.coordinator.group;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Offsets that are in the log as part of transactions without a marker yet. Part of {@link
 * GroupOffsets}.
 */
final class PendingOffsets {
  /**
   * @param position greater for a record that stands later in the log
   */
  record Pending(long producerId, OffsetRecord record, long position) {
    private Key key() {
      return new Key(record.groupId(), record.partition());
    }
  }

  private record Key(String groupId, TopicPartition partition) {}

  /** The latest offset of each key, by producer id. Neither map has empty entries. */
  private final Map<Long, Map<Key, Pending>> transactions = new HashMap<>();

  /** The producers with a pending offset, by group id and partition. */
  private final Map<String, Map<TopicPartition, Set<Long>>> producerIds = new HashMap<>();

  void add(Pending offset) {
    Key key = offset.key();
    transactions.computeIfAbsent(offset.producerId, id -> new LinkedHashMap<>()).put(key, offset);
    producerIds
        .computeIfAbsent(key.groupId, id -> new HashMap<>())
        .computeIfAbsent(key.partition, partition -> new HashSet<>())
        .add(offset.producerId);
  }

  /** Removes and returns the offsets of this producer's transaction. */
  List<Pending> take(long producerId) {
    List<Pending> taken = List.copyOf(transactions.getOrDefault(producerId, Map.of()).values());
    taken.forEach(offset -> remove(producerId, offset.key()));
    return taken;
  }

  /** Removes the group's offset in this partition from all transactions. */
  void delete(String groupId, TopicPartition partition) {
    Set<Long> producers = producerIds.getOrDefault(groupId, Map.of()).get(partition);
    if (producers != null) {
      List.copyOf(producers).forEach(id -> remove(id, new Key(groupId, partition)));
    }
  }

  private void remove(long producerId, Key key) {
    Map<Key, Pending> transaction = transactions.get(producerId);
    transaction.remove(key);
    if (transaction.isEmpty()) {
      transactions.remove(producerId);
    }
    Map<TopicPartition, Set<Long>> group = producerIds.get(key.groupId);
    Set<Long> producers = group.get(key.partition);
    producers.remove(producerId);
    if (producers.isEmpty()) {
      group.remove(key.partition);
    }
    if (group.isEmpty()) {
      producerIds.remove(key.groupId);
    }
  }

  Set<String> groupIds() {
    return producerIds.keySet();
  }

  Set<TopicPartition> partitions(String groupId) {
    return producerIds.getOrDefault(groupId, Map.of()).keySet();
  }

  Stream<Pending> all() {
    return transactions.values().stream().flatMap(offsets -> offsets.values().stream());
  }
}
