package io.gofka.streams.task;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.streams.StreamsStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A {@link StreamsStatus}. */
public record InstanceStatus(
    State state,
    Optional<Throwable> failure,
    Optional<String> problem,
    boolean isConnected,
    List<TaskStatus> all)
    implements StreamsStatus {
  /** Of an instance that runs. */
  public InstanceStatus(List<TaskStatus> all) {
    this(State.RUNNING, Optional.empty(), Optional.empty(), true, all);
  }

  @Override
  public List<StreamsStatus.Task> tasks() {
    return List.copyOf(all);
  }

  @Override
  public String toString() {
    int width = all.stream().mapToInt(task -> task.id().toString().length()).max().orElse(0);
    String row = "%-" + Math.max(width, 4) + "s  %-9s  %10s  %10s  %8s  %8s  %s\n";
    StringBuilder table =
        new StringBuilder(
            row.formatted("TASK", "PHASE", "LAG", "PROCESSED", "LATE", "SKIPPED", "TIME"));
    for (TaskStatus task : all) {
      String time =
          task.time().map(Instant::toString).orElse("none")
              + task.problem().or(task::waiting).map(text -> ": " + text).orElse("");
      table.append(
          row.formatted(
              task.id(),
              task.phase().name().toLowerCase(Locale.ROOT),
              task.lag(),
              task.processed(),
              task.late(),
              task.skipped(),
              time));
    }
    problem.ifPresent(text -> table.append(text).append('\n'));
    return table.toString();
  }
}
