package io.gofka.coordinator.group.streams.assign;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A process and its members, with the tasks that they have been given so far. */
final class ProcessLoad {
  static final class MemberLoad {
    final String id;
    final ProcessLoad process;

    /** The position among the members of its process. */
    final int index;

    final TaskAssignor.Tasks previous;
    final NavigableSet<TaskId> active = new TreeSet<>();
    final NavigableSet<TaskId> standby = new TreeSet<>();

    /** How many active tasks it gets. */
    int quota;

    private MemberLoad(TaskAssignor.Member member, ProcessLoad process) {
      this.id = member.memberId();
      this.process = process;
      this.index = process.members.size();
      this.previous = member.previous();
    }

    boolean hasRoom() {
      return active.size() < quota;
    }

    int load() {
      return active.size() + standby.size();
    }
  }

  final String id;
  final List<MemberLoad> members = new ArrayList<>();
  final Set<TaskId> active = new HashSet<>();

  /** Standbys are given to processes first, and then to their members. */
  final NavigableSet<TaskId> standby = new TreeSet<>();

  private ProcessLoad(String id) {
    this.id = id;
  }

  /** Processes and members in the order of their ids. */
  static List<ProcessLoad> of(List<TaskAssignor.Member> members) {
    Map<String, ProcessLoad> processes = new TreeMap<>();
    members.stream()
        .sorted(Comparator.comparing(TaskAssignor.Member::memberId))
        .forEachOrdered(
            member -> {
              ProcessLoad process = processes.computeIfAbsent(member.processId(), ProcessLoad::new);
              process.members.add(new MemberLoad(member, process));
            });
    return List.copyOf(processes.values());
  }

  boolean has(TaskId task) {
    return active.contains(task) || standby.contains(task);
  }

  /**
   * The load per member that the next task would cause. It is the mean of the load before and
   * after, so moving a task to a process with a lower cost than {@link #costOfLast} reduces the sum
   * of load² / members, and such moves come to an end.
   */
  double costOfNext() {
    return (active.size() + standby.size() + 0.5) / members.size();
  }

  double costOfLast() {
    return (active.size() + standby.size() - 0.5) / members.size();
  }
}
