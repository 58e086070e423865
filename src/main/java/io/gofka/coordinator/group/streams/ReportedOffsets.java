package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.streams.assign.TaskId;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The {@link TaskOffsets} of a group's members. They are hints, and are not stored. */
final class ReportedOffsets {
  private final Map<String, TaskOffsets> byMember = new TreeMap<>();
  private long heapBytes;

  /** While the coordinator's memory is full, a report that grows is forgotten. */
  void onReport(Step<GroupRecord> step, String memberId, TaskOffsets report) {
    if (report.equals(TaskOffsets.NONE)) {
      return;
    }
    TaskOffsets before = byMember.getOrDefault(memberId, TaskOffsets.NONE);
    TaskOffsets after = report.or(before);
    long growth = after.heapBytes() - before.heapBytes();
    if (growth <= 0 || step.tryAdmit("task offsets", HeapUse.ofValues(growth))) {
      byMember.put(memberId, after);
      heapBytes += growth;
    } else {
      forget(memberId);
    }
  }

  void forget(String memberId) {
    heapBytes -= byMember.getOrDefault(memberId, TaskOffsets.NONE).heapBytes();
    byMember.remove(memberId);
  }

  Map<String, TaskOffsets> byMember() {
    return Map.copyOf(byMember);
  }

  long heapBytes() {
    return heapBytes;
  }

  /** By member id, the tasks of which that member has the most state. */
  Map<String, Set<TaskId>> furthestAhead(Set<TaskId> except) {
    record Holder(String memberId, long offset) {}
    Map<TaskId, Holder> best = new HashMap<>();
    for (var member : byMember.entrySet()) {
      for (var task : member.getValue().offsets().orElse(Map.of()).entrySet()) {
        if (task.getValue() > 0 && !except.contains(task.getKey())) {
          best.merge(
              task.getKey(),
              new Holder(member.getKey(), task.getValue()),
              (first, next) -> next.offset() > first.offset() ? next : first);
        }
      }
    }
    return best.keySet().stream()
        .collect(Collectors.groupingBy(task -> best.get(task).memberId(), Collectors.toSet()));
  }
}
