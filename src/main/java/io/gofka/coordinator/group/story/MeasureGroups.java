package io.gofka.coordinator.group.story;

import io.gofka.common.GroupType;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Asks for the figures of this broker's groups, for its metrics. */
public record MeasureGroups() {
  /**
   * One group.
   *
   * @param rebalancingSinceTimestampMs wall clock; empty if the group is settled
   */
  public record Measured(
      String groupId,
      String type,
      String state,
      Unowned unowned,
      OptionalLong rebalancingSinceTimestampMs) {}

  /** The answer. */
  public record Measures(List<Measured> groups, Map<GroupType, StoryStore.Totals> totals) {}
}
