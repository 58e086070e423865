package io.gofka.client.group;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.group.GroupOffsets.Committed;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * A member's topics, and the offsets that its group had in them a moment later.
 *
 * @param topics those that the member subscribes to and that exist, by their names
 */
record Survey(Map<String, TopicLayout> topics, Map<TopicPartition, Committed> offsets) {
  static List<TopicPartition> partitions(Map<String, TopicLayout> topics) {
    return topics.values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .map(PartitionLayout::partition)
        .toList();
  }

  List<TopicPartition> withoutOffset() {
    return partitions(topics).stream().filter(each -> !offsets.containsKey(each)).toList();
  }

  boolean hasLeader(TopicPartition partition) {
    return topics.get(partition.topic()).partitions().get(partition.partition()).hasLeader();
  }
}
