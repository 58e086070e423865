package io.gofka.streams.instance;

import io.gofka.client.observe.Gauges;
import io.gofka.client.observe.Meters;
import io.gofka.client.observe.Metric;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.topology.TaskId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Shows the status of an instance's tasks as meters. Confined to the instance's loop. */
final class TaskMeters {
  private static final long EVERY_MS = 1_000;
  private static final List<Metric> COUNTERS =
      List.of(Metric.STREAMS_PROCESSED, Metric.STREAMS_LATE, Metric.STREAMS_SKIPPED);

  private final Meters meters;
  private final Gauges<Phase> phases;
  private final Gauges<TaskId> lags;
  private Map<TaskId, TaskStatus> last = Map.of();

  private TaskMeters(Meters meters) {
    this.meters = meters;
    this.phases =
        new Gauges<>(
            meters,
            Metric.STREAMS_TASKS,
            phase -> List.of("phase", phase.name().toLowerCase(Locale.ROOT)));
    this.lags = new Gauges<>(meters, Metric.STREAMS_LAG, id -> List.of("task", id.toString()));
  }

  /** Until the scope ends. */
  @SuppressWarnings("ReferenceEquality") // NONE is a single object.
  static void start(
      Meters ofClient, String application, Scope scope, Supplier<List<TaskStatus>> status) {
    if (ofClient != Meters.NONE) {
      var shown = new TaskMeters(ofClient.open(COUNTERS, "application", application));
      scope.every(EVERY_MS, () -> shown.show(status.get()));
      scope.atEnd(shown.meters::close);
    }
  }

  private void show(List<TaskStatus> tasks) {
    Map<Phase, Long> inPhase = new EnumMap<>(Phase.class);
    List.of(Phase.values()).forEach(phase -> inPhase.put(phase, 0L));
    Map<TaskId, Long> behind = new HashMap<>();
    Map<TaskId, TaskStatus> seen = new HashMap<>();
    for (TaskStatus task : tasks) {
      inPhase.merge(task.phase(), 1L, Long::sum);
      if (task.phase() != Phase.STANDBY) {
        behind.put(task.id(), task.lag());
        seen.put(task.id(), task);
        count(task, last.get(task.id()));
      }
    }
    last = seen;
    phases.set(inPhase);
    lags.set(behind);
  }

  /** The counts of a task begin again when it goes back to what is committed. */
  private void count(TaskStatus task, TaskStatus before) {
    boolean isNew = before == null || task.processed() < before.processed();
    meters.add(Metric.STREAMS_PROCESSED, task.processed() - (isNew ? 0 : before.processed()));
    meters.add(Metric.STREAMS_LATE, Math.max(0, task.late() - (isNew ? 0 : before.late())));
    meters.add(
        Metric.STREAMS_SKIPPED, Math.max(0, task.skipped() - (isNew ? 0 : before.skipped())));
  }
}
