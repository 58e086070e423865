package io.gofka.streams.task;

import io.gofka.streams.StreamsStatus;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.TaskId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A {@link StreamsStatus.Task}.
 *
 * @param operators what each has got since the task was opened
 */
public record TaskStatus(
    TaskId id,
    List<String> topics,
    StreamsStatus.Phase phase,
    long lag,
    Optional<Instant> time,
    long processed,
    long late,
    long skipped,
    Optional<String> problem,
    Optional<TimeWait> timeWait,
    List<Counts> operators)
    implements StreamsStatus.Task {
  /**
   * @param node its {@link Node#id}
   * @param records with those of steps that were undone
   */
  public record Counts(int node, long records, long late) {}

  @Override
  public int partition() {
    return id.partition();
  }

  @Override
  public Optional<String> waiting() {
    return timeWait.map(TimeWait::text);
  }

  /** As a paused instance shows it. Restores and standbys go on. */
  public TaskStatus paused() {
    return phase != StreamsStatus.Phase.RUNNING
        ? this
        : new TaskStatus(
            id,
            topics,
            phase,
            lag,
            time,
            processed,
            late,
            skipped,
            problem,
            Optional.of(TimeWait.PAUSED),
            operators);
  }
}
