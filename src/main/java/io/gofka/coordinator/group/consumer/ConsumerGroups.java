package io.gofka.coordinator.group.consumer;

import static io.gofka.platform.config.ModernGroupKeys.GROUP_CONSUMER_ASSIGNORS;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups.Described;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochGroups;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;
import io.gofka.metadata.image.ImageChange;
import io.gofka.platform.config.GroupConfig;
import java.util.List;

/**
 * The requests of the consumer protocol, for the groups of one partition of {@code
 * __consumer_offsets}.
 */
public final class ConsumerGroups {
  private final GroupTable table;
  private final NewTopics newTopics;
  private final Conversions conversions;
  private final EpochGroups<ConsumerGroup> groups;

  /** The change of a group from and to the classic protocol. */
  public interface Conversions {
    /**
     * Converts a classic group with members; does nothing for other groups.
     *
     * @throws ApiException GROUP_ID_NOT_FOUND when it can't be converted
     */
    void beforeJoin(Step<GroupRecord> step, String groupId);

    /** May convert the group into a classic one. */
    void afterRemoval(Step<GroupRecord> step, String groupId);
  }

  public ConsumerGroups(GroupTable table, Conversions conversions) {
    this.conversions = conversions;
    this.table = table;
    this.newTopics = new NewTopics(table.image());
    this.groups =
        new EpochGroups<>(
            table,
            GroupType.CONSUMER,
            ConsumerGroup.class,
            groupId -> new ConsumerGroup(groupId, table, newTopics));
  }

  public void replay(EpochRecord record) {
    groups.replay(record);
  }

  public void onMetadataChanged(ImageChange change) {
    newTopics.onMetadataChanged(change);
  }

  /** Answered with {@link MemberHeartbeat.Answer}. */
  public void heartbeat(Step<GroupRecord> step, long requestId, ConsumerHeartbeat heartbeat) {
    heartbeat.assignor().ifPresent(name -> checkAssignor(name, table.config(heartbeat.groupId())));
    if (heartbeat.beat().joins()) {
      conversions.beforeJoin(step, heartbeat.groupId());
    }
    ConsumerGroup group = groups.of(step, heartbeat.groupId(), heartbeat.beat());
    step.commit(requestId, List.of(), group.heartbeat(step, heartbeat));
    if (heartbeat.beat().leaves()) {
      conversions.afterRemoval(step, heartbeat.groupId());
    }
  }

  /**
   * @throws ApiException UNSUPPORTED_ASSIGNOR
   */
  public static void checkAssignor(String name, GroupConfig config) {
    List<String> offered = config.broker().get(GROUP_CONSUMER_ASSIGNORS);
    if (!offered.contains(name)) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_ASSIGNOR,
          "ServerAssignor is not supported; set group.remote.assignor to one of " + offered);
    }
  }

  /** Answered with {@link Described}. */
  public void describe(Step<GroupRecord> step, long requestId, String groupId) {
    ConsumerGroup group = groups.existing(groupId);
    step.answer(
        requestId,
        new Described(
            groupId,
            ErrorCode.NONE,
            "",
            group.stateName(),
            group.groupEpoch(),
            group.targetEpoch(),
            group.assignorName(),
            group.describedMembers(Current::held)));
  }
}
