package io.gofka.coordinator.group.share;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup;
import java.util.List;

/**
 * Asks for the state and the members of share groups. Answered with one {@link Described} for each,
 * in the same order.
 */
public record DescribeShareGroups(List<String> groupIds) {
  public record Described(
      String groupId,
      ErrorCode error,
      String errorMessage,
      String state,
      int groupEpoch,
      int targetEpoch,
      List<DescribedMember<ShareProfile, PartitionId>> members)
      implements DescribedEpochGroup {
    public Described {
      members = List.copyOf(members);
    }

    public static Described refused(String groupId, ApiException why) {
      return new Described(groupId, why.errorCode(), why.getMessage(), "", 0, 0, List.of());
    }
  }

  public DescribeShareGroups {
    groupIds = List.copyOf(groupIds);
  }
}
