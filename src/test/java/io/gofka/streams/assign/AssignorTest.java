package io.gofka.streams.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Member.Joined;
import io.gofka.streams.assign.SimulatedGroup.Instance;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AssignorTest {
  private final SimulatedGroup group =
      new SimulatedGroup(Map.of("a", 12, "b", 12, "c", 3, "x", 1, "y", 1, "z", 1));

  @Test
  void eachSubtopologyIsSpreadInProportionToParallelism() {
    Layout version = group.version("a", "b:sums");
    List.of(1, 2, 3).forEach(parallelism -> group.start(version, parallelism, 0));
    assertEquals(1, group.settle());
    for (Instance instance : group.instances) {
      assertEquals(2L * instance.parallelism, instance.countOf("a"));
      assertEquals(2L * instance.parallelism, instance.countOf("b"));
    }
  }

  @Test
  void remaindersGoWhereThereAreTheFewestTasks() {
    Layout version = group.version("x", "y:sums", "z:counts");
    group.start(version);
    group.settle();
    group.start(version);
    group.start(version);
    group.settle();
    assertEquals(List.of(1, 1, 1), group.activeCounts());
    assertEquals(2, group.moves);
  }

  @Test // KIP-429
  void taskMovesInTwoRounds() {
    Layout version = group.version("a");
    group.start(version);
    group.settle();
    group.start(version);
    group.round();
    assertEquals(List.of(6, 0), group.activeCounts());
    group.round();
    assertEquals(List.of(6, 6), group.activeCounts());
  }

  @Test
  void taskWithStateStaysUntilItsTargetHasCaughtUp() {
    Layout version = group.version("a:sums");
    group.start(version);
    group.settle();
    Instance target = group.start(version);
    group.round();
    List<TaskId> warmUps = List.copyOf(target.tasks.warmUps());
    assertEquals(2, warmUps.size());

    group.work(task -> false);
    group.round();
    assertEquals(List.of(12, 0), group.activeCounts());
    assertEquals(warmUps, List.copyOf(target.tasks.warmUps()));

    group.work(warmUps.get(1)::equals);
    group.round();
    assertEquals(List.of(11, 0), group.activeCounts());
    assertTrue(target.tasks.standbys().containsAll(warmUps));
    group.round();
    assertEquals(Set.of(warmUps.get(1)), target.tasks.active());

    group.settle();
    assertEquals(List.of(6, 6), group.activeCounts());
    assertEquals(6, group.moves);
    assertEquals(0, group.coldStarts);
  }

  @Test
  void taskGoesToItsTargetAlsoWhenThatFallsBehindBetweenTheRounds() {
    Layout version = group.version("a:sums");
    group.start(version);
    group.settle();
    Instance target = group.start(version);
    group.round();
    group.work();
    group.round();
    target.caughtUp.clear();
    group.round();
    assertEquals(List.of(10, 2), group.activeCounts());
  }

  @Test
  void taskWhoseStateIsEmptyNeedsNoWarmUp() {
    Layout version = group.version("a:sums");
    group.start(version);
    group.round();
    group.start(version);
    group.round();
    group.round();
    assertEquals(List.of(6, 6), group.activeCounts());
  }

  @Test
  void taskWithoutAnOwnerGoesToTheBestCopyFirst() {
    Layout version = group.version("a:sums");
    Instance better = group.start(version);
    Instance worse = group.start(version);
    for (int partition = 0; partition < 12; partition++) {
      better.offsets.put(new TopicPartition("app.sums.changelog", partition), 50L);
      worse.offsets.put(new TopicPartition("app.sums.changelog", partition), 49L);
    }
    group.round();
    assertEquals(List.of(12, 0), group.activeCounts());
    assertEquals(2, worse.tasks.warmUps().size());
  }

  @Test
  void tasksOfAnInstanceThatDiesGoOnAtTheirStandbys() {
    Layout version = group.version("a:sums", "b");
    List.of(1, 1, 1).forEach(parallelism -> group.start(version, parallelism, 1));
    group.settle();
    assertEquals(List.of(4, 4, 4), group.standbyCounts());
    group.instances.remove(0);
    group.round();
    assertEquals(24, group.activeCounts().stream().mapToInt(count -> count).sum());
    assertEquals(0, group.coldStarts);
  }

  @Test
  void thereAreNoMoreStandbysThanOtherInstances() {
    Layout version = group.version("a:sums");
    group.start(version, 1, Integer.MAX_VALUE);
    group.start(version, 1, Integer.MAX_VALUE);
    group.settle();
    assertEquals(List.of(6, 6), group.standbyCounts());
  }

  @Test
  void standbysSpreadToNewInstancesWithoutEverLackingOneThatHasCaughtUp() {
    Layout version = group.version("a:sums");
    List.of(1, 1).forEach(parallelism -> group.start(version, parallelism, 1));
    group.settle();
    List.of(1, 1, 1, 1).forEach(parallelism -> group.start(version, parallelism, 1));
    do {
      group.round();
      for (TaskId task : version.tasks()) {
        assertTrue(group.instances.stream().anyMatch(each -> each.caughtUp.contains(task)));
      }
      group.work();
    } while (group.instances.stream().anyMatch(instance -> instance.wantsRound));
    assertEquals(List.of(2, 2, 2, 2, 2, 2), group.standbyCounts());
  }

  @Test
  void ofSubtopologiesThatShareAnInputOnlyThatOfTheLastVersionRuns() {
    Instance old = group.start(group.version("a:sums", "b", "x"));
    group.settle();
    Instance next = group.start(group.version("a:counts", "b", "y"));
    group.settle();
    assertEquals(
        List.of(0L, 6L, 1L), List.of(old.countOf("a"), old.countOf("b"), old.countOf("x")));
    assertEquals(
        List.of(12L, 6L, 1L), List.of(next.countOf("a"), next.countOf("b"), next.countOf("y")));
  }

  @Test
  void stateThatGetsAnotherInputWaitsForItsFormerOwner() {
    group.start(group.version("a:sums"));
    group.settle();
    group.start(group.version("b:sums"));
    group.round();
    assertEquals(List.of(0, 0), group.activeCounts());
    group.round();
    assertEquals(List.of(0, 12), group.activeCounts());
  }

  @Test
  void changelogMayBeTheInputOfAnotherSubtopology() {
    group.partitions.put("app.sums.changelog", 1);
    group.start(group.version("x:sums", "app.sums.changelog"));
    group.settle();
    assertEquals(List.of(2), group.activeCounts());
  }

  @Test
  void oldInstanceThatRestartsDoesNotTurnAnUpgradeBack() {
    Layout old = group.version("a:sums");
    group.start(old);
    group.start(group.version("a:counts"));
    group.start(old);
    group.settle();
    assertEquals(List.of(0, 12, 0), group.activeCounts());

    group.instances.remove(0);
    group.settle();
    assertEquals(List.of(0, 12), group.activeCounts());
  }

  @Test
  void taskAfterAMergeHasThoseInputsThatHaveItsPartition() {
    Instance instance = group.start(group.version("c+x"));
    group.settle();
    assertEquals(List.of("c-0", "c-1", "c-2"), instance.active());
    assertEquals(4, instance.assigned.partitions().size());
  }

  @Test
  void subtopologyWaitsForAnInputThatTheLeaderDoesNotKnow() {
    Instance instance = group.start(group.version("c+x", "y"));
    group.partitions.remove("x");
    group.settle();
    assertEquals(List.of("y-0"), instance.active());
  }

  @Test
  void ofTwoClaimsTheLaterOneCountsAndOfEqualOnesNeither() {
    Layout version = group.version("x");
    byte[] told = new Membership(1, 0, 0).userData(version, Map.of(), Set.of());
    Set<TopicPartition> task = Set.of(new TopicPartition("x", 0));
    Joined first = new Joined("first", Set.of(), task, 4, told);

    var assigned =
        Assignor.assign(
            List.of(first, new Joined("second", Set.of(), task, 5, told)), group.partitions);
    assertEquals(Set.of(), assigned.get("first").partitions());
    assertEquals(task, assigned.get("second").partitions());

    Assignor.assign(List.of(first, new Joined("second", Set.of(), task, 4, told)), group.partitions)
        .values()
        .forEach(each -> assertEquals(Set.of(), each.partitions()));
  }
}
