package io.gofka.coordinator.group.streams.assign;

import io.gofka.coordinator.group.streams.assign.ProcessLoad.MemberLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

/** Places the active tasks: first how many each member gets, then which ones. */
final class ActiveTasks {
  /** A member that has to give up tasks keeps some of each subtopology. */
  private static final Comparator<TaskId> KEPT_FIRST =
      Comparator.comparingInt(TaskId::partition).thenComparing(TaskId::subtopologyId);

  /** Consecutive tasks go to different processes. */
  private static final Comparator<MemberLoad> LEAST_LOADED =
      Comparator.<MemberLoad>comparingInt(member -> member.active.size())
          .thenComparingInt(member -> member.index)
          .thenComparing(member -> member.process.id);

  private final List<ProcessLoad> processes;
  private final List<MemberLoad> members;
  private final Set<TaskId> unplaced;

  private ActiveTasks(List<ProcessLoad> processes, List<TaskId> tasks) {
    this.processes = processes;
    this.members = processes.stream().flatMap(process -> process.members.stream()).toList();
    this.unplaced = new LinkedHashSet<>(tasks);
  }

  static void place(List<ProcessLoad> processes, List<TaskId> tasks) {
    ActiveTasks placement = new ActiveTasks(processes, tasks);
    placement.setQuotas();
    placement.keep(TaskAssignor.Tasks::active);
    placement.keepInProcess(TaskAssignor.Tasks::active);
    placement.keep(TaskAssignor.Tasks::standby);
    placement.keepInProcess(TaskAssignor.Tasks::standby);
    placement.spreadRest();
  }

  /** Each process gets its share, rounded down or up; up goes to those that have the tasks now. */
  private void setQuotas() {
    List<Share> shares = new ArrayList<>();
    int left = unplaced.size();
    for (ProcessLoad process : processes) {
      long scaled = (long) unplaced.size() * process.members.size();
      int held = process.members.stream().mapToInt(this::numPrevious).sum();
      Share share =
          new Share(process, (int) (scaled / members.size()), scaled % members.size(), held);
      shares.add(share);
      left -= share.tasks();
    }
    shares.sort(
        Comparator.comparing((Share share) -> share.remainder() > 0 && share.held() > share.tasks())
            .thenComparingLong(Share::remainder)
            .reversed());
    for (int i = 0; i < shares.size(); i++) {
      divide(shares.get(i).process(), shares.get(i).tasks() + (i < left ? 1 : 0));
    }
  }

  private record Share(ProcessLoad process, int tasks, long remainder, int held) {}

  private void divide(ProcessLoad process, int tasks) {
    Map<String, Integer> held = new HashMap<>();
    process.members.forEach(member -> held.put(member.id, numPrevious(member)));
    List<MemberLoad> mostFirst = new ArrayList<>(process.members);
    mostFirst.sort(Comparator.comparingInt(member -> -held.get(member.id)));
    for (int i = 0; i < mostFirst.size(); i++) {
      mostFirst.get(i).quota = tasks / mostFirst.size() + (i < tasks % mostFirst.size() ? 1 : 0);
    }
  }

  private int numPrevious(MemberLoad member) {
    return (int) member.previous.active().stream().filter(unplaced::contains).count();
  }

  /** Gives each member the tasks that it had in this role. */
  private void keep(Function<TaskAssignor.Tasks, Set<TaskId>> role) {
    for (MemberLoad member : members) {
      for (TaskId task : previous(member, role)) {
        if (member.hasRoom()) {
          give(member, task);
        }
      }
    }
  }

  /** Gives members the tasks that other members of their process had in this role. */
  private void keepInProcess(Function<TaskAssignor.Tasks, Set<TaskId>> role) {
    for (ProcessLoad process : processes) {
      Queue<MemberLoad> withRoom = withRoom(process.members);
      for (MemberLoad member : process.members) {
        previous(member, role).forEach(task -> giveToFirst(withRoom, task));
      }
    }
  }

  private void spreadRest() {
    Queue<MemberLoad> withRoom = withRoom(members);
    List.copyOf(unplaced).forEach(task -> giveToFirst(withRoom, task));
  }

  private List<TaskId> previous(MemberLoad member, Function<TaskAssignor.Tasks, Set<TaskId>> role) {
    return role.apply(member.previous).stream()
        .filter(unplaced::contains)
        .sorted(KEPT_FIRST)
        .toList();
  }

  private static Queue<MemberLoad> withRoom(List<MemberLoad> candidates) {
    Queue<MemberLoad> queue = new PriorityQueue<>(LEAST_LOADED);
    candidates.stream().filter(MemberLoad::hasRoom).forEach(queue::add);
    return queue;
  }

  private void giveToFirst(Queue<MemberLoad> withRoom, TaskId task) {
    MemberLoad member = withRoom.poll();
    if (member != null) {
      give(member, task);
      if (member.hasRoom()) {
        withRoom.add(member);
      }
    }
  }

  private void give(MemberLoad member, TaskId task) {
    unplaced.remove(task);
    member.active.add(task);
    member.process.active.add(task);
  }
}
