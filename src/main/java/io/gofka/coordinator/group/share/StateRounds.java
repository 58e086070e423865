package io.gofka.coordinator.group.share;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.share.StatePartitions.Topic;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * What one group still has to ask the share coordinator, and what the answers mean. It remembers
 * which partitions of a deleting topic are done; after a change of the coordinator all of them are
 * deleted again.
 */
final class StateRounds {
  /** In one request. */
  static final int MAX_OPERATIONS = 5_000;

  private final String groupId;
  private final Map<UUID, BitSet> deleted = new HashMap<>();

  StateRounds(String groupId) {
    this.groupId = groupId;
  }

  /** The operations of the next request; all topics of the group must be in the image. */
  List<StateOperation> next(StatePartitions partitions, ClusterImage image, int stateEpoch) {
    deleted.keySet().removeIf(topicId -> !partitions.isDeleting(topicId));
    List<StateOperation> operations = new ArrayList<>();
    partitions
        .topics()
        .forEach(
            (topicId, topic) -> {
              int room = MAX_OPERATIONS - operations.size();
              if (topic.deleting()) {
                notDeleted(topicId, image)
                    .limit(room)
                    .forEach(index -> operations.add(new Delete(key(topicId, index), stateEpoch)));
              } else {
                topic.initializing().entrySet().stream()
                    .limit(room)
                    .map(
                        one ->
                            new Initialize(key(topicId, one.getKey()), stateEpoch, one.getValue()))
                    .forEach(operations::add);
              }
            });
    return operations;
  }

  private ShareKey key(UUID topicId, int partition) {
    return new ShareKey(groupId, new PartitionId(topicId, partition));
  }

  /** The record doesn't say which partitions of a deleting topic had state, so all are deleted. */
  private IntStream notDeleted(UUID topicId, ClusterImage image) {
    BitSet done = deleted.computeIfAbsent(topicId, id -> new BitSet());
    int numPartitions = image.topic(topicId).map(topic -> topic.partitions().size()).orElse(0);
    return IntStream.range(0, numPartitions).filter(index -> !done.get(index));
  }

  /**
   * The group's partitions after these operations. They may have changed since the operations were
   * sent; an operation that is no longer wanted counts for nothing.
   */
  StatePartitions after(StatePartitions before, List<StateOperation> done, ClusterImage image) {
    StatePartitions partitions = before;
    Set<UUID> deleting = new TreeSet<>();
    for (StateOperation operation : done) {
      UUID topicId = operation.key().partition().topicId();
      int index = operation.key().partition().partition();
      Topic topic = partitions.topic(topicId, "");
      if (operation instanceof Initialize initialize) {
        if (!topic.deleting()
            && Objects.equals(topic.initializing().get(index), initialize.startOffset())) {
          partitions = partitions.with(topicId, topic.withInitialized(index));
        }
      } else if (topic.deleting()) {
        deleted.computeIfAbsent(topicId, id -> new BitSet()).set(index);
        deleting.add(topicId);
      }
    }
    for (UUID topicId : deleting) {
      if (notDeleted(topicId, image).findAny().isEmpty()) {
        partitions = partitions.with(topicId, partitions.topic(topicId, "").withDeleted());
        deleted.remove(topicId);
      }
    }
    return partitions;
  }
}
