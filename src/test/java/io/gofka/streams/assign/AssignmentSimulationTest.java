package io.gofka.streams.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.streams.access.Member.Assigned;
import io.gofka.streams.access.Member.Joined;
import io.gofka.streams.assign.SimulatedGroup.Instance;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Subtopology;
import io.gofka.streams.topology.TaskId;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AssignmentSimulationTest {
  @Test
  void groupSettlesAfterJoinsLeavesAndUpgrades() {
    Seeds.of(1, 12, 3).forEach(AssignmentSimulationTest::simulate);
  }

  private static void simulate(long seed) {
    Random random = new Random(seed);
    int joinable = 1 + random.nextInt(12);
    var group =
        new SimulatedGroup(
            Map.of("a", joinable, "b", joinable, "c", 1 + random.nextInt(20), "d", 2, "e", 1));
    List<Layout> versions =
        List.of(
            group.version("a:x", "b:y", "c:z", "d", "e:w"),
            group.version("a+b:x", "c:z", "d:v", "e:w"),
            group.version("a:y", "b", "c+d", "e:w"));
    int standbys = random.nextInt(3);
    int mostParallelism = random.nextBoolean() ? 1 : 8;
    Layout version = versions.get(0);
    for (int step = 0; step < 40; step++) {
      int what = random.nextInt(10);
      if (what == 0) {
        version = versions.get(random.nextInt(versions.size()));
      }
      Instance gone =
          what < 4 && !group.instances.isEmpty()
              ? group.instances.remove(random.nextInt(group.instances.size()))
              : null;
      if (group.instances.isEmpty() || (what != 3 && what < 6)) {
        Instance started = group.start(version, 1 + random.nextInt(mostParallelism), standbys);
        if (gone != null && random.nextBoolean()) {
          started.offsets.putAll(gone.offsets);
        }
      }
      group.round();
      if (random.nextInt(3) > 0) {
        group.work(task -> random.nextBoolean());
      }
    }
    group.settle();
    for (Instance old : List.copyOf(group.instances)) {
      if (!old.layout.equals(version)) {
        group.instances.remove(old);
        group.start(version, old.parallelism, standbys).offsets.putAll(old.offsets);
        group.settle();
      }
    }
    assertSettled(group, version, standbys);

    group.resetCounts();
    Instance added = group.start(version, 1 + random.nextInt(mostParallelism), standbys);
    group.settle();
    assertSettled(group, version, standbys);
    assertEquals(0, group.coldStarts, "tasks that have moved to a cold instance");
    if (mostParallelism == 1) {
      int spare = version.topology().subtopologies().size();
      assertTrue(group.moves <= added.tasks.active().size() + spare, group.moves + " moves");
    }
  }

  private static void assertSettled(SimulatedGroup group, Layout version, int standbys) {
    List<Instance> all = group.instances;
    for (TaskId task : version.tasks()) {
      assertEquals(1, all.stream().filter(each -> each.runs(task)).count(), "owners of " + task);
      assertEquals(
          version.changelogs(task).isEmpty() ? 0 : Math.min(standbys, all.size() - 1),
          all.stream().filter(each -> each.tasks.standbys().contains(task)).count(),
          "standbys of " + task);
    }
    double parallelism = all.stream().mapToInt(each -> each.parallelism).sum();
    for (Subtopology subtopology : version.topology().subtopologies()) {
      long tasks = all.stream().mapToLong(each -> each.countOf(subtopology.name())).sum();
      for (Instance each : all) {
        double share = tasks * each.parallelism / parallelism;
        assertTrue(Math.abs(each.countOf(subtopology.name()) - share) < 1, subtopology.name());
      }
    }
    if (parallelism == all.size()) {
      var counts = group.activeCounts().stream().mapToInt(count -> count).summaryStatistics();
      assertTrue(counts.getMax() - counts.getMin() <= 1, "tasks: " + group.activeCounts());
    }
    List<TaskAssignment> before = all.stream().map(each -> each.tasks).toList();
    group.round();
    assertEquals(before, all.stream().map(each -> each.tasks).toList(), "after one more round");
  }

  @Test
  @InLongRuns
  void thousandTasksOnFiftyInstances() {
    Map<String, Integer> partitions = new HashMap<>();
    IntStream.range(0, 8).forEach(i -> partitions.put("input" + i, 125));
    var group = new SimulatedGroup(partitions);
    Layout version =
        group.version(
            IntStream.range(0, 8).mapToObj(i -> "input" + i + ":state" + i).toArray(String[]::new));
    IntStream.range(0, 40).forEach(i -> group.start(version, 4, 1));
    assertEquals(1, group.settle());
    IntStream.range(0, 10).forEach(i -> group.start(version, 4, 1));
    int rounds = group.settle();
    assertSettled(group, version, 1);
    assertEquals(200, group.moves);
    assertEquals(0, group.coldStarts);

    List<Joined> members = group.joined();
    long beganNs = System.nanoTime();
    Map<String, Assigned> assigned = Assignor.assign(members, partitions);
    long tookMs = (System.nanoTime() - beganNs) / 1_000_000;
    int told = members.stream().mapToInt(each -> each.userData().length).max().orElseThrow();
    int back = assigned.values().stream().mapToInt(each -> each.userData().length).max().orElse(0);
    System.out.printf(
        "%s rounds for 10 more instances; one takes %s ms; up to %s bytes told, %s back%n",
        rounds, tookMs, told, back);
    assertTrue(told < 2000 && back < 500, told + " and " + back + " bytes");
  }
}
