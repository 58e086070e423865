package io.gofka.coordinator.group.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.group.assign.Assignor.Subscriber;
import io.gofka.support.Seeds;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RangeAssignorTest {
  private AssignedGroup group = new AssignedGroup(new RangeAssignor(), 3);

  @Test
  void subscribersOfATopicGetRangesAndTheFirstGetOneMore() {
    group.topic(0, 5);
    group.topic(1, 3);
    group.join("a", 0);
    group.join("b", 0, 1);
    group.join("c", 0, 1);
    group.assign();
    assertEquals(List.of(List.of(0, 1), List.of(2, 3), List.of(4)), partitions(0));
    assertEquals(List.of(List.of(), List.of(0, 1), List.of(2)), partitions(1));
  }

  @Test
  void staticMembersComeFirstInTheOrderOfTheirInstanceIds() {
    group.topic(0, 3);
    group.join("a", 0);
    group.join("b", Optional.of("z"), Optional.empty(), 0);
    group.join("c", Optional.of("y"), Optional.empty(), 0);
    group.assign();
    assertEquals(List.of(List.of(2), List.of(1), List.of(0)), partitions(0));
  }

  @Test
  void rangesStayWhenEveryRackHasEveryPartition() {
    group.topic(0, 5, partition -> List.of(0, 1, 2));
    group.joinInRack("a", 2, 0);
    group.joinInRack("b", 0, 0);
    group.assign();
    assertEquals(List.of(List.of(0, 1, 2), List.of(3, 4)), partitions(0));
  }

  @Test
  void partitionsGoToTheRackThatHasThemOfEveryTopic() {
    group.topic(0, 4, partition -> List.of(partition % 2));
    group.topic(1, 4, partition -> List.of(0, 1));
    group.joinInRack("a", 1, 0, 1);
    group.joinInRack("b", 0, 0, 1);
    group.assign();
    assertEquals(List.of(List.of(1, 3), List.of(0, 2)), partitions(0));
    assertEquals(partitions(0), partitions(1));
  }

  @Test
  void topicsStayCoPartitionedAndBalancedWhateverTheRacks() {
    for (long seed : Seeds.of(10, 100, 3)) {
      Random random = new Random(seed);
      group = new AssignedGroup(new RangeAssignor(), 3);
      int count = 1 + random.nextInt(12);
      for (int topic = 0; topic < 3; topic++) {
        group.topic(topic, count, partition -> random.ints(2, 0, 3).distinct().boxed().toList());
      }
      for (int member = random.nextInt(6); member >= 0; member--) {
        group.joinInRack("m" + member, random.nextInt(4), 0, 1, 2);
      }
      group.assign();
      assertEquals(partitions(0), partitions(1), "seed " + seed);
      assertEquals(partitions(0), partitions(2), "seed " + seed);
      IntSummaryStatistics sizes = partitions(0).stream().mapToInt(List::size).summaryStatistics();
      assertTrue(sizes.getMax() - sizes.getMin() <= 1, "seed " + seed);
    }
  }

  private List<List<Integer>> partitions(int topic) {
    return group.members().stream()
        .map(Subscriber::memberId)
        .map(memberId -> group.partitions(memberId, topic))
        .toList();
  }
}
