package io.gofka.coordinator.group.migration;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.classic.ClassicMembership;
import io.gofka.coordinator.group.consumer.ConsumerGroup;
import io.gofka.coordinator.group.consumer.ConsumerGroups;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;

/**
 * The coordinator's entry to this package: passes on classic requests to a consumer group, and
 * tries the conversions at the events that can make them due.
 */
public final class Migration implements ConsumerGroups.Conversions {
  private final Upgrade upgrade;
  private final Downgrade downgrade;
  private final ClassicMembers members;

  public Migration(GroupTable table, GroupSettings settings, ClassicMembership classic) {
    this.upgrade = new Upgrade(table);
    this.downgrade = new Downgrade(table, settings);
    this.members = new ClassicMembers(classic);
  }

  @Override
  public void beforeJoin(Step<GroupRecord> step, String groupId) {
    upgrade.maybeUpgrade(step, groupId);
  }

  @Override
  public void afterRemoval(Step<GroupRecord> step, String groupId) {
    downgrade.maybeDowngrade(step, groupId);
  }

  public void join(Step<GroupRecord> step, ConsumerGroup group, long requestId, JoinGroup join) {
    members.join(step, group, requestId, join);
  }

  public void sync(Step<GroupRecord> step, ConsumerGroup group, long requestId, SyncGroup sync) {
    members.sync(step, group, requestId, sync);
  }

  public ErrorCode heartbeat(Step<GroupRecord> step, ConsumerGroup group, Heartbeat heartbeat) {
    ErrorCode answer = members.heartbeat(step, group, heartbeat);
    downgrade.onClassicHeartbeat(step, group, heartbeat.memberId());
    return answer;
  }

  public void leave(Step<GroupRecord> step, ConsumerGroup group, long requestId, LeaveGroup leave) {
    members.leave(step, group, requestId, leave);
    afterRemoval(step, group.groupId());
  }
}
