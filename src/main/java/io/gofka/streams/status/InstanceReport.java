package io.gofka.streams.status;

import io.gofka.streams.StreamsStatus;
import io.gofka.streams.topology.TaskId;
import java.util.List;
import java.util.Optional;

/**
 * What one instance does, as the record {@code instance/ID} has it.
 *
 * @param version its {@link AppVersion#hash}
 * @param timestampMs when it reported, by its wall clock
 * @param tasks with its standbys; without the last ones if all don't fit into a record
 * @param operators summed over its tasks
 */
public record InstanceReport(
    String id, String version, long timestampMs, List<Task> tasks, List<Operator> operators) {
  /**
   * A {@link StreamsStatus.Task}.
   *
   * @param restore while it restores
   */
  public record Task(
      TaskId id,
      StreamsStatus.Phase phase,
      long lag,
      Optional<Long> timeMs,
      long processed,
      long late,
      long skipped,
      Optional<String> problem,
      Optional<String> waiting,
      Optional<Restore> restore) {}

  /**
   * @param percent of the offsets that were missing when the restore began
   * @param leftMs empty until it has made progress
   */
  public record Restore(int percent, Optional<Long> leftMs) {}

  /**
   * @param vertex its id in the graph
   * @param perSecond the records that it has got since the report before
   */
  public record Operator(int vertex, long records, long late, double perSecond) {
    public Operator plus(Operator other) {
      return new Operator(
          vertex, records + other.records, late + other.late, perSecond + other.perSecond);
    }
  }

  boolean hasRecordsAt(int vertex) {
    return operators.stream()
        .anyMatch(operator -> operator.vertex() == vertex && operator.records() > 0);
  }
}
