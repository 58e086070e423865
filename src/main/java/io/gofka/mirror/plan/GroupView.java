package io.gofka.mirror.plan;

import io.gofka.common.TopicPartition;
import java.util.Map;
import java.util.Set;

/**
 * A group in one of the two clusters.
 *
 * @param topics that its members read, with or without a committed offset
 * @param failure why nothing is known of it; empty if it has been read
 */
public record GroupView(
    int members, Set<String> topics, Map<TopicPartition, Offset> offsets, String failure) {
  static final GroupView NONE = new GroupView(0, Set.of(), Map.of());

  public GroupView(int members, Set<String> topics, Map<TopicPartition, Offset> offsets) {
    this(members, topics, offsets, "");
  }

  /** -1 if it has none. */
  long offset(TopicPartition partition) {
    return offsets.containsKey(partition) ? offsets.get(partition).offset() : -1;
  }

  /** A committed offset. Leader epochs are not copied. */
  public record Offset(long offset, String metadata) {}
}
