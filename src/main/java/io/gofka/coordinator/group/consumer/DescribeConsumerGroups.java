package io.gofka.coordinator.group.consumer;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import java.util.List;
import java.util.Set;

/**
 * Asks for the state and the members of consumer groups. Answered with one {@link Described} for
 * each, in the same order.
 */
public record DescribeConsumerGroups(List<String> groupIds) {
  /**
   * @param errorMessage empty unless there is an error
   */
  public record Described(
      String groupId,
      ErrorCode error,
      String errorMessage,
      String state,
      int groupEpoch,
      int targetEpoch,
      String assignor,
      List<DescribedMember> members) {
    public Described {
      members = List.copyOf(members);
    }

    public static Described refused(String groupId, ApiException why) {
      return new Described(groupId, why.errorCode(), why.getMessage(), "", 0, 0, "", List.of());
    }
  }

  /**
   * @param assigned including the partitions that it was told to give up and hasn't yet
   */
  public record DescribedMember(
      String memberId,
      int memberEpoch,
      ConsumerProfile profile,
      Set<PartitionId> assigned,
      Set<PartitionId> target) {}

  public DescribeConsumerGroups {
    groupIds = List.copyOf(groupIds);
  }
}
