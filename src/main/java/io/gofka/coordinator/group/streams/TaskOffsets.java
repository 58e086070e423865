package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.streams.assign.TaskId;
import io.gofka.coordinator.group.table.HeapSizes;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much state a member has for tasks, including tasks that it doesn't own. Each number is a sum
 * over the task's changelogs. Empty stands for not reported.
 */
public record TaskOffsets(
    Optional<Map<TaskId, Long>> offsets, Optional<Map<TaskId, Long>> endOffsets) {
  public static final TaskOffsets NONE = new TaskOffsets(Optional.empty(), Optional.empty());

  TaskOffsets or(TaskOffsets earlier) {
    return new TaskOffsets(offsets.or(earlier::offsets), endOffsets.or(earlier::endOffsets));
  }

  long heapBytes() {
    return Stream.concat(offsets.stream(), endOffsets.stream())
        .flatMap(byTask -> byTask.keySet().stream())
        .mapToLong(task -> HeapSizes.UNIT_BYTES + HeapSizes.ofText(task.subtopologyId()))
        .sum();
  }
}
