package io.gofka.coordinator.group.streams.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.group.streams.assign.TaskAssignor.Member;
import io.gofka.coordinator.group.streams.assign.TaskAssignor.Tasks;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import io.gofka.support.ThreadWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A member's id is its process id, a dash and a number. Subtopology {@code s} is stateful. */
class TaskAssignorTest {
  private static final Seeds SEEDS = Seeds.of(5, 25, 3);

  private final Map<String, Integer> numTasks = new TreeMap<>();
  private final Set<String> members = new TreeSet<>();
  private int numStandbys;
  private Map<String, Tasks> assigned = Map.of();

  private static String processOf(String member) {
    return member.substring(0, member.indexOf('-'));
  }

  /** Returns how many active tasks have a new member. */
  private long assign(String... joining) {
    members.addAll(List.of(joining));
    Map<String, Tasks> before = assigned;
    List<Member> all =
        members.stream()
            .map(id -> new Member(id, processOf(id), before.getOrDefault(id, Tasks.NONE)))
            .toList();
    assigned = TaskAssignor.assign(all, numTasks, Set.of("s"), numStandbys);
    return all.stream()
        .flatMap(
            member ->
                assigned.get(member.memberId()).active().stream()
                    .filter(task -> !member.previous().active().contains(task)))
        .count();
  }

  private List<TaskId> inProcess(String process, Function<Tasks, Set<TaskId>> role) {
    return members.stream()
        .filter(member -> processOf(member).equals(process))
        .flatMap(member -> role.apply(assigned.get(member)).stream())
        .sorted()
        .toList();
  }

  @Test
  void eachMemberGetsSomeTasksOfEachSubtopology() {
    numTasks.putAll(Map.of("s", 4, "t", 4));
    assign("a-1");
    assign("b-1");
    assertEquals("[s_0, s_1, t_0, t_1]", assigned.get("a-1").active().toString());
    assertEquals("[s_2, s_3, t_2, t_3]", assigned.get("b-1").active().toString());
  }

  @Test
  void newProcessGetsItsShareAlsoWhenThreadsOutnumberTasks() {
    numTasks.put("s", 4);
    assign("a-1", "a-2", "a-3", "a-4");
    assertEquals(2, assign("b-1", "b-2", "b-3", "b-4"));
    assertEquals(2, inProcess("b", Tasks::active).size());
  }

  @Test
  void onlyTheTasksThatANewMemberNeedsMove() {
    numTasks.put("t", 13);
    assign("a-1", "b-1", "c-1");
    assertEquals(3, assign("d-1"));
  }

  @Test
  void tasksOfALostProcessGoToTheirStandbys() {
    numTasks.put("s", 6);
    numStandbys = 1;
    assigned =
        Map.of(
            "b-1", new Tasks(tasks(2, 3), tasks(1, 4)), "c-1", new Tasks(tasks(4, 5), tasks(0, 2)));
    assign("b-1", "c-1");
    assertEquals(new Tasks(tasks(1, 2, 3), tasks(0, 4, 5)), assigned.get("b-1"));
  }

  @Test
  void tasksOfALostThreadGoToAThreadWhoseProcessHasTheStandby() {
    numTasks.put("s", 3);
    numStandbys = 1;
    assigned = Map.of("b-1", new Tasks(tasks(2), tasks(0)));
    assign("a-1", "b-1", "b-2");
    assertEquals(tasks(0), assigned.get("b-2").active());
  }

  @Test
  void standbysAreSpreadEvenly() {
    numTasks.put("s", 3);
    numStandbys = 1;
    assign("a-1");
    assign("b-1", "c-1");
    assertEquals(1, assigned.get("a-1").standby().size());
    assertEquals(tasks(0), assigned.get("a-1").active());
  }

  private static Set<TaskId> tasks(int... partitions) {
    return IntStream.of(partitions).mapToObj(p -> new TaskId("s", p)).collect(Collectors.toSet());
  }

  @Test
  @InLongRuns
  void largeGroupIsAssigned() {
    numTasks.putAll(Map.of("s", 50_000, "t", 50_000));
    numStandbys = 2;
    for (int round = 1; round <= 2; round++) {
      IntStream.range(0, 500 * round).forEach(i -> members.add("p" + i / 4 + "-" + i));
      ThreadWork work = ThreadWork.start();
      assign();
      work.assertProcessorTimeBelow(Duration.ofSeconds(60));
    }
    assertBalanced("large");
  }

  @Test
  void everyAssignmentIsCompleteBalancedAndStable() {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      members.clear();
      numTasks.clear();
      assigned = Map.of();
      for (int step = 0; step < 12; step++) {
        changeSomething(random);
        assign("a-0");
        String where = "seed " + seed + ", step " + step + ": " + assigned;
        assertComplete(where);
        assertBalanced(where);
        Map<String, Tasks> first = assigned;
        assign();
        assertEquals(first, assigned, where);
      }
    }
  }

  private void changeSomething(Random random) {
    numTasks.put(random.nextBoolean() ? "s" : "t", 1 + random.nextInt(14));
    numStandbys = random.nextInt(3);
    for (int i = random.nextInt(4); i > 0; i--) {
      String member = "abcd".charAt(random.nextInt(4)) + "-" + random.nextInt(4);
      if (!members.remove(member)) {
        members.add(member);
      }
    }
  }

  private Set<String> processes() {
    return members.stream().map(TaskAssignorTest::processOf).collect(Collectors.toSet());
  }

  private void assertComplete(String where) {
    List<TaskId> active = new ArrayList<>();
    List<TaskId> standby = new ArrayList<>();
    for (String process : processes()) {
      List<TaskId> all = new ArrayList<>(inProcess(process, Tasks::active));
      active.addAll(all);
      standby.addAll(inProcess(process, Tasks::standby));
      all.addAll(inProcess(process, Tasks::standby));
      assertEquals(Set.copyOf(all).size(), all.size(), where);
    }
    int copies = Math.min(numStandbys, processes().size() - 1);
    assertEquals(numTasks.values().stream().mapToInt(n -> n).sum(), active.size(), where);
    assertEquals(numTasks.getOrDefault("s", 0) * copies, standby.size(), where);
    numTasks.forEach(
        (id, count) -> {
          for (int partition = 0; partition < count; partition++) {
            TaskId task = new TaskId(id, partition);
            assertEquals(1, Collections.frequency(active, task), where);
            assertEquals(id.equals("s") ? copies : 0, Collections.frequency(standby, task), where);
          }
        });
  }

  private void assertBalanced(String where) {
    IntSummaryStatistics active =
        assigned.values().stream().mapToInt(tasks -> tasks.active().size()).summaryStatistics();
    assertTrue(active.getMax() - active.getMin() <= 1, where);
    for (String process : processes()) {
      IntSummaryStatistics all =
          members.stream()
              .filter(member -> processOf(member).equals(process))
              .map(assigned::get)
              .mapToInt(tasks -> tasks.active().size() + tasks.standby().size())
              .summaryStatistics();
      double share = (double) active.getSum() * all.getCount() / members.size();
      assertTrue(Math.abs(inProcess(process, Tasks::active).size() - share) < 1, where);
      assertTrue(all.getMax() - all.getMin() <= 1, where);
    }
  }
}
