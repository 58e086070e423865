package io.gofka.streams.topology;

import java.util.Comparator;

/**
 * One partition of a subtopology. Prints as {@code orders-0}.
 *
 * @param subtopology its {@link Subtopology#name}
 */
public record TaskId(String subtopology, int partition) implements Comparable<TaskId> {
  private static final Comparator<TaskId> ORDER =
      Comparator.comparing(TaskId::subtopology).thenComparingInt(TaskId::partition);

  @Override
  public int compareTo(TaskId other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return subtopology + "-" + partition;
  }
}
