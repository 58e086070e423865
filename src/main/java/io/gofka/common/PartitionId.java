package io.gofka.common;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;

/** A partition, named by the id of its topic, as in the requests of consumer and share groups. */
public record PartitionId(UUID topicId, int partition) implements Comparable<PartitionId> {
  /**
   * One entry for each topic, with its partitions in their order, as requests and records list
   * them.
   */
  public static <T> List<T> byTopic(
      Collection<PartitionId> partitions, BiFunction<UUID, List<Integer>, T> entry) {
    PartitionId[] sorted = partitions.toArray(PartitionId[]::new);
    Arrays.sort(sorted);
    List<T> entries = new ArrayList<>();
    for (int next = 0; next < sorted.length; ) {
      UUID topicId = sorted[next].topicId;
      List<Integer> indexes = new ArrayList<>();
      while (next < sorted.length && sorted[next].topicId.equals(topicId)) {
        indexes.add(sorted[next++].partition);
      }
      entries.add(entry.apply(topicId, indexes));
    }
    return Collections.unmodifiableList(entries);
  }

  @Override
  public int compareTo(PartitionId other) {
    int byTopic = topicId.compareTo(other.topicId);
    return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
  }
}
