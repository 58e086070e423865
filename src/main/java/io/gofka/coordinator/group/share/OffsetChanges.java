package io.gofka.coordinator.group.share;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.share.StatePartitions.Topic;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.metadata.image.TopicImage;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Alters and deletes the offsets of share groups that have no members. A member may join at any
 * time after that; it gets these partitions when the change is done.
 */
final class OffsetChanges {
  private final GroupTable table;
  private final StateChanges state;

  OffsetChanges(GroupTable table, StateChanges state) {
    this.table = table;
    this.state = state;
  }

  void alter(Step<GroupRecord> step, long requestId, AlterShareOffsets alter) {
    StatePartitions wanted = state.of(alter.groupId());
    Map<PartitionId, ErrorCode> failed = new TreeMap<>();
    Set<PartitionId> altered = new HashSet<>();
    for (PartitionId partition : alter.startOffsets().keySet()) {
      long startOffset = alter.startOffsets().get(partition);
      Optional<TopicImage> topic = topicOf(partition);
      if (topic.isEmpty()) {
        failed.put(partition, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      } else if (startOffset < ShareState.NOT_SET) {
        failed.put(partition, ErrorCode.INVALID_REQUEST);
      } else {
        Topic before = wanted.topic(partition.topicId(), topic.get().name());
        wanted =
            wanted.with(
                partition.topicId(), before.withInitializing(partition.partition(), startOffset));
        altered.add(partition);
      }
    }
    if (wanted.sizeBytes() > StatePartitions.MAX_BYTES) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the partitions of group "
              + alter.groupId()
              + " don't fit into one record; alter fewer of them at a time");
    }
    step.admit(
        "partitions of share groups",
        HeapUse.ofKeys(wanted.heapBytes() - state.of(alter.groupId()).heapBytes()));
    step.limitWait(
        requestId, new AlterShareOffsets.Result(ErrorCode.COORDINATOR_NOT_AVAILABLE, Map.of()));
    state.await(
        step,
        alter.groupId(),
        wanted,
        now -> altered.stream().noneMatch(now::isInitializing),
        (later, fenced) -> {
          fenced.stream()
              .filter(altered::contains)
              .forEach(partition -> failed.put(partition, ErrorCode.FENCED_STATE_EPOCH));
          later.answerUnlessLate(requestId, new AlterShareOffsets.Result(ErrorCode.NONE, failed));
        });
  }

  /** Whether any of its partitions exists. */
  boolean namesAnyPartition(AlterShareOffsets alter) {
    return alter.startOffsets().keySet().stream().anyMatch(one -> topicOf(one).isPresent());
  }

  private Optional<TopicImage> topicOf(PartitionId partition) {
    return table
        .image()
        .topic(partition.topicId())
        .filter(
            topic ->
                partition.partition() >= 0 && partition.partition() < topic.partitions().size());
  }

  void delete(Step<GroupRecord> step, long requestId, DeleteShareOffsets delete) {
    Map<UUID, ErrorCode> failed = new TreeMap<>();
    Set<UUID> deleted = new HashSet<>();
    for (UUID topicId : delete.topicIds()) {
      if (state.of(delete.groupId()).topics().containsKey(topicId)) {
        deleted.add(topicId);
      } else {
        failed.put(topicId, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      }
    }
    step.limitWait(
        requestId, new DeleteShareOffsets.Result(ErrorCode.COORDINATOR_NOT_AVAILABLE, Map.of()));
    deleteTopics(
        step,
        delete.groupId(),
        deleted,
        (later, fenced) -> {
          fenced.stream()
              .map(PartitionId::topicId)
              .filter(deleted::contains)
              .forEach(topicId -> failed.put(topicId, ErrorCode.FENCED_STATE_EPOCH));
          later.answerUnlessLate(requestId, new DeleteShareOffsets.Result(ErrorCode.NONE, failed));
        });
  }

  /**
   * @param topicIds the group has state in each of them
   */
  void deleteTopics(
      Step<GroupRecord> step, String groupId, Set<UUID> topicIds, StateChanges.Done done) {
    StatePartitions wanted = state.of(groupId);
    for (UUID topicId : topicIds) {
      wanted = wanted.with(topicId, wanted.topics().get(topicId).withDeleting());
    }
    state.await(step, groupId, wanted, now -> topicIds.stream().noneMatch(now::isDeleting), done);
  }
}
