package io.gofka.coordinator.group.streams;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.TopologyDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks for the topology, the members and the tasks of streams groups. Answered with one {@link
 * Described} for each, in the same order.
 */
public record DescribeStreamsGroups(List<String> groupIds) {
  public DescribeStreamsGroups {
    groupIds = List.copyOf(groupIds);
  }

  /**
   * @param topology its internal topics have the numbers of partitions that they need, if known
   */
  public record Described(
      String groupId,
      ErrorCode error,
      String errorMessage,
      String state,
      int groupEpoch,
      int targetEpoch,
      Optional<Topology> topology,
      List<DescribedMember<StreamsProfile, Task>> members,
      Map<String, TaskOffsets> offsetsByMember,
      Optional<TopologyDescription> description)
      implements DescribedEpochGroup {
    public static Described refused(String groupId, ApiException why) {
      return new Described(
          groupId,
          why.errorCode(),
          why.getMessage(),
          "",
          0,
          0,
          Optional.empty(),
          List.of(),
          Map.of(),
          Optional.empty());
    }
  }
}
