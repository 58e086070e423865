package io.gofka.coordinator.group;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Offsets whose records are on their way to the log. Part of {@link GroupOffsets}. */
final class OffsetsInFlight {
  /** By group id and partition, in the order of the writes; no empty entries. */
  private final Map<String, Map<TopicPartition, Deque<OffsetRecord>>> groups = new HashMap<>();

  void begin(Collection<OffsetRecord> records) {
    for (OffsetRecord record : records) {
      groups
          .computeIfAbsent(record.groupId(), id -> new HashMap<>())
          .computeIfAbsent(record.partition(), partition -> new ArrayDeque<>(1))
          .add(record);
    }
  }

  /** The outcome of these records, the oldest ones in flight, is known. */
  void end(Collection<OffsetRecord> records) {
    for (OffsetRecord record : records) {
      Map<TopicPartition, Deque<OffsetRecord>> group = groups.get(record.groupId());
      Deque<OffsetRecord> ofPartition = group.get(record.partition());
      ofPartition.remove();
      if (ofPartition.isEmpty()) {
        group.remove(record.partition());
      }
      if (group.isEmpty()) {
        groups.remove(record.groupId());
      }
    }
  }

  Set<String> groupIds() {
    return groups.keySet();
  }

  Set<TopicPartition> partitions(String groupId) {
    return groups.getOrDefault(groupId, Map.of()).keySet();
  }

  Stream<OffsetRecord> records() {
    return groups.values().stream()
        .flatMap(group -> group.values().stream())
        .flatMap(Deque::stream);
  }
}
