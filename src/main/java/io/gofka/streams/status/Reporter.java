package io.gofka.streams.status;

import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.topology.TaskId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Makes the reports of one instance. Rates and the progress of restores come from the difference to
 * earlier reports, so that a reader needs only the last one. For one thread.
 */
public final class Reporter {
  /** How often to ask whether a report {@link #isDue}. */
  public static final long CHECK_EVERY_MS = 1_000;

  public static final long REPORT_EVERY_MS = 5_000;

  /** How far a restore was behind when it was first seen. */
  private record Beginning(long lag, long atMs) {}

  private final String instance;
  private final String version;
  private Map<TaskId, TaskStatus> before = Map.of();
  private Map<TaskId, Beginning> restores = Map.of();
  private long beforeMs;

  /**
   * @param version its {@link AppVersion#hash}
   * @param nowMs when the instance begins
   */
  public Reporter(String instance, String version, long nowMs) {
    this.instance = instance;
    this.version = version;
    this.beforeMs = nowMs;
  }

  /** Every 5 seconds, and when a task has come, gone, or changed its phase. */
  public boolean isDue(Collection<TaskStatus> tasks, long nowMs) {
    return nowMs - beforeMs > REPORT_EVERY_MS - CHECK_EVERY_MS / 2
        || tasks.size() != before.size()
        || tasks.stream()
            .anyMatch(
                task ->
                    !before.containsKey(task.id())
                        || before.get(task.id()).phase() != task.phase());
  }

  /**
   * @param tasks also those that restore or stand by, with the lag of their changelogs
   */
  public InstanceReport report(Collection<TaskStatus> tasks, Now now) {
    double seconds = Math.max(1, now.nowMs() - beforeMs) / 1000.0;
    Map<TaskId, TaskStatus> current = new HashMap<>();
    Map<TaskId, Beginning> restoring = new HashMap<>();
    Map<Integer, InstanceReport.Operator> operators = new TreeMap<>();
    List<InstanceReport.Task> reported = new ArrayList<>();
    for (TaskStatus task : tasks.stream().sorted(Comparator.comparing(TaskStatus::id)).toList()) {
      current.put(task.id(), task);
      Optional<InstanceReport.Restore> restore = Optional.empty();
      if (task.phase() == Phase.RESTORING) {
        Beginning beginning = restores.get(task.id());
        if (beginning == null || beginning.lag() < task.lag()) {
          beginning = new Beginning(task.lag(), now.nowMs());
        }
        restoring.put(task.id(), beginning);
        restore = Optional.of(progress(beginning, task.lag(), now.nowMs()));
      }
      reported.add(
          new InstanceReport.Task(
              task.id(),
              task.phase(),
              task.lag(),
              task.time().map(Instant::toEpochMilli),
              task.processed(),
              task.late(),
              task.skipped(),
              task.problem(),
              task.waiting(),
              restore));
      addOperators(task, seconds, operators);
    }
    before = current;
    restores = restoring;
    beforeMs = now.nowMs();
    return new InstanceReport(
        instance, version, now.timestampMs(), reported, List.copyOf(operators.values()));
  }

  private void addOperators(
      TaskStatus task, double seconds, Map<Integer, InstanceReport.Operator> operators) {
    Map<Integer, Long> earlier = new HashMap<>();
    if (before.containsKey(task.id())) {
      before.get(task.id()).operators().forEach(old -> earlier.put(old.node(), old.records()));
    }
    for (TaskStatus.Counts counts : task.operators()) {
      long old = earlier.getOrDefault(counts.node(), 0L);
      // A task that was opened again counts from zero.
      long added = counts.records() < old ? counts.records() : counts.records() - old;
      operators.merge(
          counts.node(),
          new InstanceReport.Operator(
              counts.node(), counts.records(), counts.late(), added / seconds),
          InstanceReport.Operator::plus);
    }
  }

  private static InstanceReport.Restore progress(Beginning beginning, long lag, long nowMs) {
    double done = (double) beginning.lag() - lag;
    return done <= 0
        ? new InstanceReport.Restore(0, Optional.empty())
        : new InstanceReport.Restore(
            (int) (100 * done / beginning.lag()),
            Optional.of(Math.round(lag * (nowMs - beginning.atMs()) / done)));
  }
}
