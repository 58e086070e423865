package io.gofka.coordinator.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.classic.ClassicGroup;
import io.gofka.coordinator.group.classic.ClassicMembership;
import io.gofka.coordinator.group.consumer.ConsumerGroup;
import io.gofka.coordinator.group.epoch.EpochGroup;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.gofka.coordinator.group.migration.Migration;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * JoinGroup, SyncGroup, Heartbeat and LeaveGroup: passes each to the classic group or the consumer
 * group that it names. Part of {@link GroupCoordinator}.
 */
final class ClassicRequests {
  private final GroupSettings settings;
  private final GroupTable groups;
  private final ClassicMembership classic;
  private final Migration migration;

  ClassicRequests(
      GroupSettings settings, GroupTable groups, ClassicMembership classic, Migration migration) {
    this.settings = settings;
    this.groups = groups;
    this.classic = classic;
    this.migration = migration;
  }

  /** Answered with {@link JoinGroupResult}. */
  void join(Step<GroupRecord> step, long requestId, JoinGroup join) {
    try {
      checkJoin(join, settings);
      if (groups.get(join.groupId()) instanceof ConsumerGroup group && !group.isEmpty()) {
        migration.join(step, group, requestId, join);
      } else {
        classic.join(step, joinedGroup(step, join), requestId, join);
      }
    } catch (ApiException refused) {
      boolean withoutId =
          refused.errorCode() == ErrorCode.GROUP_MAX_SIZE_REACHED
              || (groups.get(join.groupId()) instanceof EpochGroup<?, ?> other
                  && !other.mayBeReplaced());
      String memberId = withoutId ? "" : join.memberId();
      step.answer(requestId, JoinGroupResult.refused(refused.errorCode(), memberId));
    }
    groups.removeIfBlank(join.groupId());
  }

  /** The group that is there, or a new one for a new member. */
  private ClassicGroup joinedGroup(Step<GroupRecord> step, JoinGroup join) {
    Group known = groups.get(join.groupId());
    if (known instanceof ClassicGroup group) {
      return group;
    }
    if (!known.mayBeReplaced()) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
          "group " + join.groupId() + " uses the " + known.type() + " protocol");
    }
    if (!join.memberId().isEmpty() && (groups.isNew(join.groupId()) || !known.isBlank())) {
      throw noMembers(join.groupId());
    }
    if (!known.isBlank()) {
      step.checkRoom();
      // With an empty classic group in the same write: if the join fails, the offsets would
      // otherwise belong to no group, and expire by the time of their commit.
      List<GroupRecord> records = new ArrayList<>(known.tombstones());
      records.add(GroupMetadataRecord.empty(join.groupId(), step.timestampMs()));
      step.commit(records, later -> {});
      return (ClassicGroup) groups.get(join.groupId());
    }
    groups.admit(step, join.groupId());
    ClassicGroup fresh = classic.newGroup(join.groupId(), step.moment());
    groups.put(fresh);
    return fresh;
  }

  /** The checks that need no group, so that every broker can make them. */
  static void checkJoin(JoinGroup join, GroupSettings settings) {
    GroupNames.checkGroupId(join.groupId());
    GroupNames.checkSize(join.groupId(), ErrorCode.INVALID_GROUP_ID);
    GroupNames.checkSize(join.protocolType(), ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    join.protocols()
        .forEach(
            protocol ->
                GroupNames.checkSize(protocol.name(), ErrorCode.INCONSISTENT_GROUP_PROTOCOL));
    join.groupInstanceId().ifPresent(id -> GroupNames.checkSize(id, ErrorCode.INVALID_REQUEST));
    if (join.sessionTimeoutMs() < settings.groupMinSessionTimeoutMs()
        || join.sessionTimeoutMs() > settings.groupMaxSessionTimeoutMs()) {
      throw new ApiException(
          ErrorCode.INVALID_SESSION_TIMEOUT,
          "a session of "
              + join.sessionTimeoutMs()
              + " ms is not between "
              + settings.groupMinSessionTimeoutMs()
              + " and "
              + settings.groupMaxSessionTimeoutMs());
    }
  }

  /** Answered with {@link SyncGroupResult}. */
  void sync(Step<GroupRecord> step, long requestId, SyncGroup sync) {
    try {
      if (groups.get(sync.groupId()) instanceof ConsumerGroup group) {
        migration.sync(step, group, requestId, sync);
      } else {
        classic.sync(step, groupWithMembers(sync.groupId()), requestId, sync);
      }
    } catch (ApiException refused) {
      step.answer(requestId, SyncGroupResult.refused(refused.errorCode()));
    }
  }

  /** Answered with {@link ErrorCode}. */
  void heartbeat(Step<GroupRecord> step, long requestId, Heartbeat heartbeat) {
    try {
      step.answer(
          requestId,
          groups.get(heartbeat.groupId()) instanceof ConsumerGroup group
              ? migration.heartbeat(step, group, heartbeat)
              : classic.heartbeat(step, groupWithMembers(heartbeat.groupId()), heartbeat));
    } catch (ApiException refused) {
      step.answer(requestId, refused.errorCode());
    }
  }

  /** Answered with {@link LeaveGroup.Result}. */
  void leave(Step<GroupRecord> step, long requestId, LeaveGroup leave) {
    try {
      GroupNames.checkGroupId(leave.groupId());
      if (groups.get(leave.groupId()) instanceof ConsumerGroup group) {
        migration.leave(step, group, requestId, leave);
        return;
      }
      ClassicGroup group =
          groups.get(leave.groupId()) instanceof ClassicGroup known
              ? known
              : classic.newGroup(leave.groupId(), step.moment()); // It has none of these members.
      step.answer(requestId, classic.leave(step, group, leave));
    } catch (ApiException refused) {
      step.answer(requestId, LeaveGroup.Result.refused(refused.errorCode()));
    }
    groups.removeIfBlank(leave.groupId());
  }

  private ClassicGroup groupWithMembers(String groupId) {
    GroupNames.checkGroupId(groupId);
    if (groups.get(groupId) instanceof ClassicGroup group && !group.isEmpty()) {
      return group;
    }
    throw noMembers(groupId);
  }

  private static ApiException noMembers(String groupId) {
    return new ApiException(
        ErrorCode.UNKNOWN_MEMBER_ID,
        "group " + groupId + " has no members of the classic protocol");
  }
}
