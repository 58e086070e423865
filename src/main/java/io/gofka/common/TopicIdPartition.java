package io.gofka.common;

import java.util.Comparator;
import java.util.Objects;
import java.util.UUID;

/**
 * A partition, identified by the id of its topic: a topic that is deleted and created again under
 * the same name has another id. The name is included for folders, logs and messages.
 */
public record TopicIdPartition(UUID topicId, String topic, int partition)
    implements Comparable<TopicIdPartition> {
  private static final Comparator<TopicIdPartition> ORDER =
      Comparator.comparing(TopicIdPartition::topic)
          .thenComparingInt(TopicIdPartition::partition)
          .thenComparing(TopicIdPartition::topicId);

  public TopicIdPartition {
    Objects.requireNonNull(topicId, "topicId");
    Objects.requireNonNull(topic, "topic");
  }

  public TopicPartition topicPartition() {
    return new TopicPartition(topic, partition);
  }

  /**
   * Written out: every request looks up partitions, and a record's generated methods start slow.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof TopicIdPartition that
        && partition == that.partition
        && topicId.equals(that.topicId)
        && topic.equals(that.topic);
  }

  @Override
  public int hashCode() {
    return (topicId.hashCode() * 31 + topic.hashCode()) * 31 + partition;
  }

  @Override
  public int compareTo(TopicIdPartition other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return topic + "-" + partition;
  }
}
