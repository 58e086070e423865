package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.MeasureGroups.Measured;
import io.gofka.coordinator.group.story.MeasureGroups.Measures;
import io.gofka.coordinator.group.story.StoryStore.Totals;
import io.gofka.coordinator.group.story.Unowned;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupMetricsTest {
  private static final long NOW_MS = 1_000_000;

  static final GroupMetrics EXAMPLE =
      new GroupMetrics(
          new Measures(
              List.of(
                  group("audit", 0, 0),
                  group("billing", 3, 1),
                  new Measured(
                      "jobs", "share", "Assigning", Unowned.NONE, OptionalLong.of(NOW_MS - 4_500))),
              Map.of(GroupType.CLASSIC, new Totals(Map.of(Cause.Kind.LEFT, 2L), 1_500, 6))),
          NOW_MS);

  private static Measured group(String name, int unowned, int missing) {
    return new Measured(
        name,
        "classic",
        "Stable",
        new Unowned(unowned, List.of(), missing, List.of(), missing, List.of()),
        OptionalLong.empty());
  }

  @Test
  void groupsRebalancesAndUnownedPartitionsAreCounted() {
    assertEquals(
        List.of(
            "gofka_groups{type=\"classic\",state=\"Stable\"} 2",
            "gofka_groups{type=\"share\",state=\"Assigning\"} 1",
            "gofka_group_rebalances_total{type=\"classic\",cause=\"left\"} 2",
            "gofka_group_rebalance_seconds_total{type=\"classic\"} 1.5",
            "gofka_group_moved_partitions_total{type=\"classic\"} 6",
            "gofka_group_oldest_rebalance_seconds 4.5",
            "gofka_groups_with_unowned_partitions 1",
            "gofka_group_unowned_partitions{group=\"billing\"} 3",
            "gofka_group_missing_topics{group=\"billing\"} 2"),
        EXAMPLE
            .text()
            .lines()
            .filter(line -> !line.startsWith("#") && !line.endsWith(" 0"))
            .toList());
  }

  @Test
  void onlyTheWorstGroupsAreNamed() {
    List<Measured> groups =
        IntStream.rangeClosed(1, 100).mapToObj(i -> group("g" + i, i, 0)).toList();

    List<String> named =
        new GroupMetrics(new Measures(groups, Map.of()), NOW_MS)
            .text()
            .lines()
            .filter(line -> line.contains("{group="))
            .toList();

    assertEquals(GroupMetrics.MOST_NAMED, named.size());
    assertEquals("gofka_group_unowned_partitions{group=\"g100\"} 100", named.get(0));
  }
}
