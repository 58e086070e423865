package io.gofka.coordinator.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.share.ShareGroup;
import io.gofka.coordinator.group.share.ShareGroups;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Deletes offsets and groups: on request, when they expire, and when their topics are gone. Part of
 * {@link GroupCoordinator}. Source: KIP-211, KIP-496.
 */
final class Deletions {
  private final GroupTable groups;
  private final GroupOffsets offsets;
  private final ShareGroups shares;
  private final Tombstones tombstones;

  Deletions(GroupTable groups, GroupOffsets offsets, ShareGroups shares) {
    this.groups = groups;
    this.offsets = offsets;
    this.shares = shares;
    this.tombstones = new Tombstones(offsets);
  }

  /** Answered with {@link DeleteOffsets.Result}. */
  void deleteOffsets(Step<GroupRecord> step, long requestId, DeleteOffsets delete) {
    List<ErrorCode> codes = new ArrayList<>();
    NavigableSet<TopicPartition> deleted = new TreeSet<>();
    try {
      GroupNames.checkGroupId(delete.groupId());
      step.checkRoom();
      Group group = groups.existing(delete.groupId());
      group.checkOffsetDeletion();
      // If a subscription cannot be read, it may contain any topic.
      Optional<Set<String>> subscribed = group.subscribedTopics();
      NavigableSet<TopicPartition> known = offsets.known(delete.groupId());
      for (TopicPartition partition : delete.partitions()) {
        if (subscribed.isEmpty() || subscribed.get().contains(partition.topic())) {
          codes.add(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC);
        } else {
          codes.add(ErrorCode.NONE);
          if (known.contains(partition)) {
            deleted.add(partition);
          }
        }
      }
    } catch (ApiException refused) {
      step.answer(requestId, DeleteOffsets.Result.refused(refused.errorCode()));
      return;
    }
    step.limitWait(requestId, DeleteOffsets.Result.refused(ErrorCode.COORDINATOR_NOT_AVAILABLE));
    tombstones.write(
        step,
        GroupOffsets.tombstones(delete.groupId(), deleted),
        (later, error) ->
            later.answerUnlessLate(
                requestId,
                error == ErrorCode.NONE
                    ? new DeleteOffsets.Result(ErrorCode.NONE, codes)
                    : DeleteOffsets.Result.refused(error)));
  }

  /**
   * @param topics ids by name
   */
  void onTopicsDeleted(Step<GroupRecord> step, Map<String, UUID> topics) {
    // If the log refuses them, the offsets are deleted when they expire.
    tombstones.write(step, offsets.tombstonesOfTopics(topics), (later, error) -> {});
  }

  /** Answered with {@link ErrorCode}. */
  void deleteGroup(Step<GroupRecord> step, long requestId, String groupId) {
    try {
      step.checkRoom();
      if (!groups.existing(groupId).isEmpty()) {
        throw new ApiException(ErrorCode.NON_EMPTY_GROUP, "group " + groupId + " has members");
      }
      Consumer<Step<GroupRecord>> delete =
          now ->
              deleteWithOffsets(
                  now,
                  groupId,
                  offsets.known(groupId),
                  (later, error) -> later.answerUnlessLate(requestId, error));
      if (groups.get(groupId) instanceof ShareGroup share) {
        shares.deleteGroup(step, requestId, share, delete);
      } else {
        step.limitWait(requestId, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        delete.accept(step);
      }
    } catch (ApiException refused) {
      step.answer(requestId, refused.errorCode());
    }
  }

  /**
   * Deletes the group and these offsets. A member that joins from now on finds a new group, whose
   * records come after the tombstones.
   */
  private void deleteWithOffsets(
      Step<GroupRecord> step,
      String groupId,
      NavigableSet<TopicPartition> partitions,
      BiConsumer<Step<GroupRecord>, ErrorCode> done) {
    List<GroupRecord> records = new ArrayList<>(GroupOffsets.tombstones(groupId, partitions));
    Optional<Group> group = groups.find(groupId);
    groups.remove(groupId);
    groups.stories().onDeleted(groupId);
    group.ifPresent(deleted -> records.addAll(deleted.tombstones()));
    tombstones.write(
        step,
        records,
        (later, error) -> {
          if (group.isPresent() && error != ErrorCode.NONE && groups.find(groupId).isEmpty()) {
            groups.put(group.get());
            groups.changes().add(groupId);
          }
          done.accept(later, error);
        });
    group.ifPresent(deleted -> deleted.report(step, "deleted"));
  }

  /**
   * Deletes these offsets, and with them a group that has nothing else left.
   *
   * @param done runs when the log has committed or refused the deletion
   */
  void deleteUnused(
      Step<GroupRecord> step, Group group, NavigableSet<TopicPartition> unused, Runnable done) {
    String groupId = group.groupId();
    boolean over =
        group.mayExpire()
            && unused.size() == offsets.size(groupId)
            && offsets.upcoming(groupId).isEmpty();
    if (over) {
      deleteWithOffsets(step, groupId, unused, (later, error) -> done.run());
    } else {
      tombstones.write(
          step, GroupOffsets.tombstones(groupId, unused), (later, error) -> done.run());
    }
  }
}
