package io.gofka.coordinator.group.streams.assign;

/** The work of one subtopology on one partition of each of its input topics. */
public record TaskId(String subtopologyId, int partition) implements Comparable<TaskId> {
  @Override
  public int compareTo(TaskId other) {
    int bySubtopology = subtopologyId.compareTo(other.subtopologyId);
    return bySubtopology != 0 ? bySubtopology : Integer.compare(partition, other.partition);
  }

  /** As Kafka Streams writes it. */
  @Override
  public String toString() {
    return subtopologyId + "_" + partition;
  }
}
