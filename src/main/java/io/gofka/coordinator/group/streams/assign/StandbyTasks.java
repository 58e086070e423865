package io.gofka.coordinator.group.streams.assign;

import io.gofka.coordinator.group.streams.assign.ProcessLoad.MemberLoad;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Places the standby tasks, after the active ones. A standby stays where the task's state is,
 * unless moving it evens out the number of all tasks per member.
 */
final class StandbyTasks {
  private final List<ProcessLoad> processes;

  /** How many standbys each task still lacks. */
  private final Map<TaskId, Integer> lacking = new LinkedHashMap<>();

  private final NavigableSet<ProcessLoad> cheapestFirst =
      new TreeSet<>(
          Comparator.comparingDouble(ProcessLoad::costOfNext).thenComparing(process -> process.id));

  private StandbyTasks(List<ProcessLoad> processes) {
    this.processes = processes;
    cheapestFirst.addAll(processes);
  }

  /**
   * @param numStandbys less than the number of processes
   */
  static void place(List<ProcessLoad> processes, List<TaskId> tasks, int numStandbys) {
    if (numStandbys == 0) {
      return;
    }
    StandbyTasks placement = new StandbyTasks(processes);
    tasks.forEach(task -> placement.lacking.put(task, numStandbys));
    placement.keep(TaskAssignor.Tasks::active);
    placement.keep(TaskAssignor.Tasks::standby);
    placement.addLacking();
    placement.evenOut();
    processes.forEach(StandbyTasks::divide);
  }

  private void keep(Function<TaskAssignor.Tasks, Set<TaskId>> role) {
    for (ProcessLoad process : processes) {
      for (MemberLoad member : process.members) {
        for (TaskId task : role.apply(member.previous)) {
          if (lacking.getOrDefault(task, 0) > 0 && !process.has(task)) {
            lacking.merge(task, -1, Integer::sum);
            change(process, () -> process.standby.add(task));
          }
        }
      }
    }
  }

  private void addLacking() {
    lacking.forEach(
        (task, count) -> {
          for (int i = 0; i < count; i++) {
            ProcessLoad process = cheapestWithout(task).orElseThrow();
            change(process, () -> process.standby.add(task));
          }
        });
  }

  private void evenOut() {
    boolean moved;
    do {
      moved = false;
      for (ProcessLoad from : processes) {
        for (TaskId task : List.copyOf(from.standby)) {
          moved |= moveIfCheaper(from, task);
        }
      }
    } while (moved);
  }

  private boolean moveIfCheaper(ProcessLoad from, TaskId task) {
    Optional<ProcessLoad> cheaper =
        cheapestWithout(task).filter(to -> to.costOfNext() < from.costOfLast());
    cheaper.ifPresent(
        to -> {
          change(from, () -> from.standby.remove(task));
          change(to, () -> to.standby.add(task));
        });
    return cheaper.isPresent();
  }

  private Optional<ProcessLoad> cheapestWithout(TaskId task) {
    for (ProcessLoad process : cheapestFirst) {
      if (!process.has(task)) {
        return Optional.of(process);
      }
    }
    return Optional.empty();
  }

  /** A sorted set doesn't notice when the cost of an element changes. */
  private void change(ProcessLoad process, Runnable change) {
    cheapestFirst.remove(process);
    change.run();
    cheapestFirst.add(process);
  }

  /** Divides the standbys of a process among its members. */
  private static void divide(ProcessLoad process) {
    Set<TaskId> unplaced = new TreeSet<>(process.standby);
    for (MemberLoad member : process.members) {
      Stream.concat(member.previous.standby().stream(), member.previous.active().stream())
          .filter(unplaced::contains)
          .forEach(member.standby::add);
      member.standby.forEach(unplaced::remove);
    }
    NavigableSet<MemberLoad> byLoad =
        new TreeSet<>(
            Comparator.comparingInt(MemberLoad::load).thenComparingInt(member -> member.index));
    byLoad.addAll(process.members);
    unplaced.forEach(task -> giveToFirst(byLoad, task));
    // Members differ by at most one active task, so one that is two ahead has a standby.
    while (byLoad.last().load() > byLoad.first().load() + 1) {
      MemberLoad most = byLoad.pollLast();
      giveToFirst(byLoad, most.standby.pollLast());
      byLoad.add(most);
    }
  }

  private static void giveToFirst(NavigableSet<MemberLoad> byLoad, TaskId task) {
    MemberLoad least = byLoad.pollFirst();
    least.standby.add(task);
    byLoad.add(least);
  }
}
