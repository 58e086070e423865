package io.gofka.coordinator.group.streams;

import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochGroups;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;
import java.util.List;

/**
 * The requests of streams groups, for the groups of one partition of {@code __consumer_offsets}.
 */
public final class StreamsGroups {
  private final EpochGroups<StreamsGroup> groups;

  public StreamsGroups(GroupTable table) {
    this.groups =
        new EpochGroups<>(
            table,
            GroupType.STREAMS,
            StreamsGroup.class,
            groupId -> new StreamsGroup(groupId, table));
  }

  public void replay(EpochRecord record) {
    groups.replay(record);
  }

  /** Answered with {@link StreamsHeartbeat.Result}. */
  public void heartbeat(Step<GroupRecord> step, long requestId, StreamsHeartbeat heartbeat) {
    StreamsGroup group = groups.of(step, heartbeat.groupId(), heartbeat.beat());
    step.commit(requestId, List.of(), group.heartbeat(step, heartbeat));
  }

  /** Answered with {@link DescribeStreamsGroups.Described}. */
  public void describe(Step<GroupRecord> step, long requestId, String groupId) {
    step.answer(requestId, groups.existing(groupId).described());
  }

  /** Answered with {@link ErrorCode#NONE}. */
  public void updateDescription(Step<GroupRecord> step, long requestId, UpdateDescription update) {
    groups.existing(update.groupId()).updateDescription(step, update);
    step.answer(requestId, ErrorCode.NONE);
  }

  /** Answered with {@link ErrorCode#NONE}. */
  public void reportFailedCreation(
      Step<GroupRecord> step, long requestId, ReportFailedCreation report) {
    groups.existing(report.groupId()).onFailedCreation(step, report.failure());
    step.answer(requestId, ErrorCode.NONE);
  }
}
