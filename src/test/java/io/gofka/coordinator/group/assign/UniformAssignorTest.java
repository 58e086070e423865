package io.gofka.coordinator.group.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.assign.Assignor.Subscriber;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import io.gofka.support.ThreadWork;
import java.time.Duration;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UniformAssignorTest {
  private static final Seeds SEEDS = Seeds.of(5, 40, 3).sharedBy(3);

  private AssignedGroup group = new AssignedGroup(new UniformAssignor(), 3);

  @Test
  void groupWithoutMembersOrSubscriptionsGetsNothing() {
    assertEquals(Map.of(), new UniformAssignor().assign(List.of(), ClusterImage.EMPTY));
    group.join("a");
    assertEquals(0, group.assign());
  }

  @Test
  void partitionsThatNoLongerExistOrAreNotSubscribedAreDropped() {
    group.topic(0, 4);
    group.topic(1, 2);
    group.join("a", 0, 1);
    group.assign();
    group.topic(0, 3);
    group.join("a", 0);
    group.join("b", 1);
    assertEquals(3, group.assign());
  }

  @Test
  void equalSubscriptionsAreBalancedWithTheFewestMoves() {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      group = new AssignedGroup(new UniformAssignor(), 1);
      int partitions = 1 + random.nextInt(30);
      group.topic(0, partitions);
      group.topic(1, 3);
      for (int step = 0; step < 8; step++) {
        group.leave("m" + random.nextInt(8));
        group.join("m" + random.nextInt(8), 0, 1);
        group.join("m" + random.nextInt(8), 0, 1);
        int unavoidable = unavoidableMoves(partitions + 3);
        assertEquals(unavoidable, group.assign(), "seed " + seed);
        assertBalanced(seed);
      }
    }
  }

  @Test
  void differentSubscriptionsAreBalancedAndStayAsTheyAre() {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      group = new AssignedGroup(new UniformAssignor(), 4);
      for (int topic = 0; topic < 5; topic++) {
        group.topic(topic, 1 + random.nextInt(12), partition -> replicas(random));
      }
      for (int step = 0; step < 10; step++) {
        group.leave("m" + random.nextInt(8));
        group.joinInRack(
            "m" + random.nextInt(8), random.nextInt(6), random.ints(3, 0, 5).toArray());
        group.assign();
        assertBalanced(seed);
        assertEquals(0, group.assign(), "seed " + seed);
      }
    }
  }

  @Test
  void noBalancedAssignmentHasMorePartitionsInTheirRacks() {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      group = new AssignedGroup(new UniformAssignor(), 4);
      int partitions = 1 + random.nextInt(6);
      group.topic(0, partitions, partition -> replicas(random));
      for (int step = 0; step < 5; step++) {
        group.joinInRack("m" + random.nextInt(4), random.nextInt(5), 0);
        group.assign();
        assertBalanced(seed);
        int best = mostLocal(partitions, 0, new int[group.members().size()]);
        assertEquals(best, group.localCount(), "seed " + seed);
        assertEquals(0, group.assign(), "seed " + seed);
      }
    }
  }

  @Test
  void racksMoveNothingWhenEveryRackHasEveryPartition() {
    group.topic(0, 30, partition -> List.of(0, 1, 2));
    for (int member = 0; member < 8; member++) {
      group.joinInRack("m" + member, member % 3, 0);
      assertEquals(unavoidableMoves(30), group.assign());
    }
  }

  @Test
  @InLongRuns
  void thousandMembersAndHundredThousandPartitionsTakeLittleWork() {
    for (int subscriptions : new int[] {1, 50}) {
      Random random = new Random(1);
      group = new AssignedGroup(new UniformAssignor(), 4);
      for (int topic = 0; topic < 100; topic++) {
        group.topic(topic, 1_000, partition -> replicas(random));
      }
      for (int member = 0; member < 1_000; member++) {
        int[] topics = IntStream.range(member % subscriptions, 100).toArray();
        group.joinInRack("m" + member, member % 3, topics);
        if (member == 9 || member >= 998) {
          ThreadWork work = ThreadWork.start();
          group.assign();
          work.assertAllocatedBelow(200_000_000);
          work.assertProcessorTimeBelow(Duration.ofSeconds(5));
        }
      }
    }
  }

  @Test
  void workGrowsLinearlyWithMembersAndPartitions() {
    ThreadWork.assertGrowsLinearly(
        20_000,
        members -> {
          Random random = new Random(1);
          var sized = new AssignedGroup(new UniformAssignor(), 4);
          sized.topic(0, 2 * members, partition -> replicas(random));
          IntStream.range(0, members)
              .forEach(member -> sized.joinInRack("m" + member, member % 3, 0));
          return sized::assign;
        });
  }

  private static List<Integer> replicas(Random random) {
    return random.ints(2, 0, 4).distinct().boxed().toList();
  }

  private int unavoidableMoves(int partitions) {
    int quota = partitions / group.members().size();
    int[] above =
        group.members().stream()
            .mapToInt(member -> group.of(member).size() - quota)
            .filter(excess -> excess > 0)
            .toArray();
    return Arrays.stream(above).sum() - Math.min(above.length, partitions % group.members().size());
  }

  /**
   * Tries every assignment of the partitions from {@code next} on; negative if none is balanced.
   */
  private int mostLocal(int partitions, int next, int[] sizes) {
    if (next == partitions) {
      IntSummaryStatistics range = Arrays.stream(sizes).summaryStatistics();
      return range.getMax() - range.getMin() <= 1 ? 0 : -partitions - 1;
    }
    int best = -partitions - 1;
    int position = 0;
    for (Subscriber member : group.members()) {
      if (sizes[position]++ <= partitions / sizes.length) {
        int local = group.isLocal(member, new PartitionId(AssignedGroup.id(0), next)) ? 1 : 0;
        best = Math.max(best, local + mostLocal(partitions, next + 1, sizes));
      }
      sizes[position++]--;
    }
    return best;
  }

  private void assertBalanced(long seed) {
    for (Subscriber giver : group.members()) {
      for (Subscriber taker : group.members()) {
        assertFalse(
            group.of(giver).size() > group.of(taker).size() + 1
                && group.of(giver).stream().anyMatch(p -> taker.topicIds().contains(p.topicId())),
            "seed " + seed);
      }
    }
  }
}
