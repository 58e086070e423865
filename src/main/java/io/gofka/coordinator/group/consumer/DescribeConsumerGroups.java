package io.gofka.coordinator.group.consumer;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup;
import java.util.List;

/**
 * Asks for the state and the members of consumer groups. Answered with one {@link Described} for
 * each, in the same order.
 */
public record DescribeConsumerGroups(List<String> groupIds) {
  /**
   * @param members their assigned partitions include those that they were told to give up and
   *     haven't yet
   */
  public record Described(
      String groupId,
      ErrorCode error,
      String errorMessage,
      String state,
      int groupEpoch,
      int targetEpoch,
      String assignor,
      List<DescribedMember<ConsumerProfile, PartitionId>> members)
      implements DescribedEpochGroup {
    public Described {
      members = List.copyOf(members);
    }

    public static Described refused(String groupId, ApiException why) {
      return new Described(groupId, why.errorCode(), why.getMessage(), "", 0, 0, "", List.of());
    }
  }

  public DescribeConsumerGroups {
    groupIds = List.copyOf(groupIds);
  }
}
