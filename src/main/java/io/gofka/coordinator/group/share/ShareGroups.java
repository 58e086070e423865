package io.gofka.coordinator.group.share;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochGroups;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.share.DescribeShareGroups.Described;
import io.gofka.coordinator.group.share.ShareRecords.StateEpochRecord;
import io.gofka.coordinator.group.share.ShareRecords.StatePartitionsRecord;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;
import io.gofka.metadata.image.ImageChange;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The requests about share groups, for the groups of one partition of {@code __consumer_offsets}.
 */
public final class ShareGroups {
  private final GroupTable table;
  private final StateChanges state;
  private final EpochGroups<ShareGroup> groups;
  private final OffsetChanges offsets;

  public ShareGroups(GroupTable table) {
    this.table = table;
    this.state = new StateChanges(table.deadlines(), table::image, this::onStateChanged);
    this.groups =
        new EpochGroups<>(
            table,
            GroupType.SHARE,
            ShareGroup.class,
            groupId -> new ShareGroup(groupId, table, state));
    this.offsets = new OffsetChanges(table, state);
  }

  public void replay(EpochRecord record) {
    if (record instanceof StateEpochRecord epoch) {
      state.replay(epoch);
    } else if (record instanceof StatePartitionsRecord partitions) {
      state.replay(partitions);
      table.changes().add(record.groupId());
    } else {
      groups.replay(record);
    }
  }

  /** Continues the changes of state that the former coordinator has not finished. */
  public void onLoaded(Step<GroupRecord> step) {
    state.reviewAll(step);
  }

  public void onMetadataChanged(Step<GroupRecord> step, ImageChange change) {
    if (!change.deletedTopics().isEmpty()) {
      state.reviewAll(step);
    }
  }

  private void onStateChanged(Step<GroupRecord> step, String groupId) {
    groups.find(groupId).ifPresent(group -> group.onStateChanged(step));
  }

  /** Answered with {@link MemberHeartbeat.Answer}. */
  public void heartbeat(Step<GroupRecord> step, long requestId, ShareHeartbeat heartbeat) {
    ShareGroup group = groups.of(step, heartbeat.groupId(), heartbeat.beat());
    step.commit(requestId, List.of(), group.heartbeat(step, heartbeat));
  }

  /** Answered with {@link Described}. */
  public void describe(Step<GroupRecord> step, long requestId, String groupId) {
    ShareGroup group = groups.existing(groupId);
    step.answer(
        requestId,
        new Described(
            groupId,
            ErrorCode.NONE,
            "",
            group.stateName(),
            group.groupEpoch(),
            group.targetEpoch(),
            group.describedMembers(current -> current.assigned().keySet())));
  }

  /** Answered with {@link DescribeShareOffsets.Result}. */
  public void describeOffsets(
      Step<GroupRecord> step, long requestId, DescribeShareOffsets.Query query) {
    new OffsetRead(requestId, query, state.of(query.groupId())).begin(step);
  }

  /** Answered with {@link AlterShareOffsets.Result}. */
  public void alterOffsets(Step<GroupRecord> step, long requestId, AlterShareOffsets alter) {
    String groupId = alter.groupId();
    state.checkRoom(step, groupId);
    boolean isKnown = table.find(groupId).isPresent() || table.hasOffsets(groupId);
    if (isKnown || offsets.namesAnyPartition(alter)) {
      checkEmpty(groups.findOrCreate(step, groupId));
    }
    offsets.alter(step, requestId, alter);
  }

  /** Answered with {@link DeleteShareOffsets.Result}. */
  public void deleteOffsets(Step<GroupRecord> step, long requestId, DeleteShareOffsets delete) {
    state.checkRoom(step, delete.groupId());
    checkEmpty(groups.existing(delete.groupId()));
    offsets.delete(step, requestId, delete);
  }

  /**
   * Deletes an empty share group: first its state, so that none is left that no group knows of.
   * Answered with {@link ErrorCode}.
   *
   * @param deleteRecords deletes the group itself, and answers the request unless it is late
   */
  public void deleteGroup(
      Step<GroupRecord> step,
      long requestId,
      ShareGroup group,
      Consumer<Step<GroupRecord>> deleteRecords) {
    String groupId = group.groupId();
    state.checkRoom(step, groupId);
    step.limitWait(requestId, ErrorCode.COORDINATOR_NOT_AVAILABLE);
    offsets.deleteTopics(
        step,
        groupId,
        state.of(groupId).topics().keySet(),
        (later, fenced) -> {
          if (groups.find(groupId).equals(Optional.of(group))
              && group.isEmpty()
              && state.of(groupId).topics().isEmpty()) {
            deleteRecords.accept(later);
          } else {
            // It is in use again, and has none of its former state: as if it was deleted and
            // created.
            later.answerUnlessLate(requestId, ErrorCode.NONE);
          }
        });
  }

  private static void checkEmpty(ShareGroup group) {
    if (!group.isEmpty()) {
      throw new ApiException(
          ErrorCode.NON_EMPTY_GROUP,
          "The group is not empty: group "
              + group.groupId()
              + " has members; stop them before you change its offsets");
    }
  }
}
