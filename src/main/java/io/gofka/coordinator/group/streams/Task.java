package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.streams.assign.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** A task in one role: what a member of a streams group is assigned. */
public record Task(Role role, TaskId id) implements Comparable<Task> {
  public enum Role {
    /** Processes records. */
    ACTIVE,
    /** Copies the state of the active task from its changelogs. */
    STANDBY
  }

  private static final Comparator<Task> ORDER =
      Comparator.comparing(Task::role).thenComparing(Task::id);

  public Task(Role role, String subtopologyId, int partition) {
    this(role, new TaskId(subtopologyId, partition));
  }

  /**
   * One entry for each subtopology with tasks in this role, made from its id and their partitions.
   */
  public static <T> List<T> bySubtopology(
      Collection<Task> tasks, Role role, BiFunction<String, List<Integer>, T> entry) {
    return bySubtopology(tasks, role).entrySet().stream()
        .map(each -> entry.apply(each.getKey(), each.getValue()))
        .toList();
  }

  /** The partitions of the tasks in one role by subtopology id, both in ascending order. */
  static Map<String, List<Integer>> bySubtopology(Collection<Task> tasks, Role role) {
    Map<String, List<Integer>> partitions = new TreeMap<>();
    for (TaskId id : new TreeSet<>(ids(tasks, role))) {
      partitions
          .computeIfAbsent(id.subtopologyId(), first -> new ArrayList<>())
          .add(id.partition());
    }
    return partitions;
  }

  static Set<TaskId> ids(Collection<Task> tasks, Role role) {
    return tasks.stream()
        .filter(task -> task.role == role)
        .map(Task::id)
        .collect(Collectors.toSet());
  }

  Task inOtherRole() {
    return new Task(role == Role.ACTIVE ? Role.STANDBY : Role.ACTIVE, id);
  }

  @Override
  public int compareTo(Task other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return role == Role.ACTIVE ? id.toString() : id + " (standby)";
  }
}
