package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.epoch.Member;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The members of a streams group by their process id. */
final class Processes {
  private final Map<String, List<Member<StreamsProfile, Task>>> members;

  Processes(Collection<Member<StreamsProfile, Task>> all) {
    members = all.stream().collect(Collectors.groupingBy(member -> member.profile().processId()));
  }

  /** Whether another thread of this member's process may be using the task. */
  boolean isHeldBeside(Member<StreamsProfile, Task> member, Task task) {
    return members.get(member.profile().processId()).stream()
        .anyMatch(other -> !other.equals(member) && other.current().holds(task));
  }
}
