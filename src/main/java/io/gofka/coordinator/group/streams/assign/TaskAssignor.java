package io.gofka.coordinator.group.streams.assign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The sticky assignor of streams groups. A member is a stream thread; the threads of one instance
 * of the application have the same process id and share its state directory.
 *
 * <ul>
 *   <li>Every task is active on one member. Members differ by at most one active task, and each
 *       process has its share by the number of its members.
 *   <li>An active task moves only for that balance, and then preferably to where its state is.
 *   <li>A stateful task gets the wanted number of standbys, as far as there are processes: no
 *       process has a task twice.
 *   <li>Assigning the result again changes nothing.
 * </ul>
 */
public final class TaskAssignor {
  private TaskAssignor() {}

  /** The tasks of one member. */
  public record Tasks(Set<TaskId> active, Set<TaskId> standby) {
    public static final Tasks NONE = new Tasks(Set.of(), Set.of());
  }

  /**
   * @param previous may have tasks that no longer exist
   */
  public record Member(String memberId, String processId, Tasks previous) {}

  /**
   * @param numTasks by subtopology id
   * @param stateful the ids of the subtopologies whose tasks get standbys
   * @return by member id
   */
  public static Map<String, Tasks> assign(
      List<Member> members, Map<String, Integer> numTasks, Set<String> stateful, int numStandbys) {
    Map<String, Tasks> result = new TreeMap<>();
    if (members.isEmpty()) {
      return result;
    }
    List<TaskId> tasks = new ArrayList<>();
    new TreeMap<>(numTasks)
        .forEach(
            (id, count) -> IntStream.range(0, count).forEach(p -> tasks.add(new TaskId(id, p))));
    List<ProcessLoad> processes = ProcessLoad.of(members);
    ActiveTasks.place(processes, tasks);
    StandbyTasks.place(
        processes,
        tasks.stream().filter(task -> stateful.contains(task.subtopologyId())).toList(),
        Math.min(numStandbys, processes.size() - 1));
    for (ProcessLoad process : processes) {
      process.members.forEach(each -> result.put(each.id, new Tasks(each.active, each.standby)));
    }
    return result;
  }
}
