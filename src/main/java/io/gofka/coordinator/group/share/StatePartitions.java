package io.gofka.coordinator.group.share;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.state.ShareState;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * In which partitions a share group has state at the share coordinator, and which changes of it are
 * not finished. Immutable; the value of the record ShareGroupStatePartitionMetadata.
 *
 * <p>A partition is first initializing, then initialized. It is initializing again when its start
 * offset is altered. State is deleted for whole topics.
 */
public record StatePartitions(PSortedMap<UUID, Topic> topics) {
  static final StatePartitions NONE = new StatePartitions(TreePMap.empty());

  /** The record must fit into a batch of the default size. */
  static final int MAX_BYTES = 1_000_000;

  /** A topic's id, lengths and tags. */
  private static final int TOPIC_BYTES = 28;

  private static final int TOPIC_HEAP_BYTES = 300;
  private static final int PARTITION_HEAP_BYTES = 80;

  /**
   * @param initialized the partitions that may be assigned; none while the topic is deleting
   * @param initializing the start offset for each of these partitions
   * @param deleting the deletion comes before the initialization of any partition
   */
  public record Topic(
      String name,
      PSortedSet<Integer> initialized,
      PSortedMap<Integer, Long> initializing,
      boolean deleting) {
    static Topic named(String name) {
      return new Topic(name, TreePSet.empty(), TreePMap.empty(), false);
    }

    int numPartitions() {
      return initialized.size() + initializing.size();
    }

    boolean isChanging() {
      return deleting || !initializing.isEmpty();
    }

    Topic withInitializing(int partition, long startOffset) {
      return new Topic(
          name, initialized.minus(partition), initializing.plus(partition, startOffset), deleting);
    }

    Topic withInitialized(int partition) {
      return new Topic(name, initialized.plus(partition), initializing.minus(partition), deleting);
    }

    Topic withDeleting() {
      return new Topic(name, TreePSet.empty(), TreePMap.empty(), true);
    }

    Topic withDeleted() {
      return new Topic(name, initialized, initializing, false);
    }

    /** Those of the topic's partitions that have no state are initializing. */
    Topic withAllOf(int numPartitions, long startOffset) {
      Topic whole = this;
      for (int index = 0; index < numPartitions; index++) {
        if (!initialized.contains(index) && !initializing.containsKey(index)) {
          whole = whole.withInitializing(index, startOffset);
        }
      }
      return whole;
    }

    boolean hasStartOffsets() {
      return initializing.values().stream().anyMatch(offset -> offset != ShareState.NOT_SET);
    }

    /** An upper bound; the topic may be in two of the record's lists. */
    long sizeBytes() {
      if (numPartitions() == 0 && !deleting) {
        return 0;
      }
      return 2L * (name.length() + TOPIC_BYTES)
          + (long) Integer.BYTES * numPartitions()
          + (hasStartOffsets() ? (long) Long.BYTES * initializing.size() : 0);
    }
  }

  /** One without partitions, if the group has no state in this topic. */
  Topic topic(UUID topicId, String name) {
    Topic topic = topics.get(topicId);
    return topic == null ? Topic.named(name) : topic;
  }

  StatePartitions with(UUID topicId, Topic topic) {
    return topic.numPartitions() == 0 && !topic.deleting
        ? without(topicId)
        : new StatePartitions(topics.plus(topicId, topic));
  }

  StatePartitions without(UUID topicId) {
    return new StatePartitions(topics.minus(topicId));
  }

  boolean isInitialized(PartitionId partition) {
    Topic topic = topics.get(partition.topicId());
    return topic != null && topic.initialized.contains(partition.partition());
  }

  boolean isInitializing(PartitionId partition) {
    Topic topic = topics.get(partition.topicId());
    return topic != null && topic.initializing.containsKey(partition.partition());
  }

  boolean isDeleting(UUID topicId) {
    Topic topic = topics.get(topicId);
    return topic != null && topic.deleting;
  }

  boolean isChanging() {
    return topics.values().stream().anyMatch(Topic::isChanging);
  }

  long sizeBytes() {
    return topics.values().stream().mapToLong(Topic::sizeBytes).sum();
  }

  /** An estimate of their memory. */
  long heapBytes() {
    long bytes = 0;
    for (Topic topic : topics.values()) {
      bytes +=
          TOPIC_HEAP_BYTES
              + topic.name.length()
              + (long) PARTITION_HEAP_BYTES * topic.numPartitions();
    }
    return bytes;
  }
}
