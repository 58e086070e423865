package io.gofka.tools.streams;

import io.gofka.common.Counts;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.InstanceReport;
import io.gofka.streams.status.LastStop;
import io.gofka.streams.status.Reporter;
import io.gofka.streams.status.StoredDrops;
import io.gofka.streams.task.Drops;
import io.gofka.streams.task.TimeWait;
import io.gofka.streams.topology.TaskId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * An application at one moment, as the command line and the dashboard show it.
 *
 * @param version the newest that runs; the newest of all when none does
 * @param silent instances that have died, or can't write their reports
 * @param stop of the last instance that has stopped by itself, unless an instance has started since
 * @param tasks in the order of the graph, each before its standbys
 * @param operators by the id of their vertex; of the instances that run {@code version}
 * @param dropped of all instances, also of those that have stopped
 * @param notes what is missing from the figures, as sentences
 */
public record Summary(
    String name,
    Optional<AppVersion> version,
    List<Instance> running,
    List<Instance> silent,
    Optional<Stop> stop,
    List<TaskRow> tasks,
    Map<Integer, InstanceReport.Operator> operators,
    List<Dropped> dropped,
    Optional<TimeHolder> holder,
    List<String> notes) {
  private static final long SILENT_AFTER_MS = 4 * Reporter.REPORT_EVERY_MS;

  /** A version can claim any number of tasks. */
  private static final int MAX_EXPECTED_TASKS = 10_000;

  /**
   * @param ageMs of its last report
   */
  public record Instance(String id, String version, long ageMs) {}

  /** See {@link LastStop}. */
  public record Stop(String cause, long ageMs) {}

  /**
   * A task or a standby.
   *
   * @param instance empty when nobody runs it; then there is no {@code report} either
   * @param behindMs how far its time was behind the wall clock when it reported
   */
  public record TaskRow(
      TaskId id,
      Optional<String> instance,
      Optional<InstanceReport.Task> report,
      Optional<Long> behindMs) {
    public boolean is(Phase phase) {
      return report.filter(task -> task.phase() == phase).isPresent();
    }

    boolean isPaused() {
      return report
          .flatMap(InstanceReport.Task::waiting)
          .filter(TimeWait.PAUSED.text()::equals)
          .isPresent();
    }

    /** Its phase in small letters, {@code paused} or {@code unassigned}. */
    public String phase() {
      if (isPaused()) {
        return "paused";
      }
      return report.map(task -> task.phase().name().toLowerCase(Locale.ROOT)).orElse("unassigned");
    }
  }

  /**
   * @param members of the application's group. No more instances than these count as running, so
   *     that one that has died is gone as soon as the group has noticed
   * @param timestampMs the wall clock
   */
  public static Summary of(Application app, StoredDrops drops, int members, long timestampMs) {
    List<InstanceReport> recent =
        app.reports().stream()
            .filter(
                report ->
                    Math.abs(timestampMs - report.timestampMs()) <= Application.EXPIRES_AFTER_MS)
            .sorted(Comparator.comparingLong(InstanceReport::timestampMs).reversed())
            .toList();
    List<InstanceReport> running =
        recent.stream()
            .filter(report -> timestampMs - report.timestampMs() <= SILENT_AFTER_MS)
            .limit(members)
            .toList();
    Set<String> hashes = new HashSet<>(running.stream().map(InstanceReport::version).toList());
    Optional<AppVersion> version =
        app.versions().stream()
            .filter(each -> hashes.contains(each.hash()))
            .reduce((older, newer) -> newer)
            .or(() -> app.versions().stream().reduce((older, newer) -> newer));
    List<InstanceReport> ofVersion =
        running.stream()
            .filter(report -> version.map(AppVersion::hash).equals(Optional.of(report.version())))
            .toList();
    Map<Integer, InstanceReport.Operator> operators = new TreeMap<>();
    ofVersion.stream()
        .flatMap(report -> report.operators().stream())
        .forEach(
            operator ->
                operators.merge(operator.vertex(), operator, InstanceReport.Operator::plus));
    List<TaskRow> tasks = tasks(version.map(AppVersion::parts).orElse(List.of()), running);
    return new Summary(
        app.name(),
        version,
        instances(running, timestampMs),
        instances(recent.subList(running.size(), recent.size()), timestampMs),
        app.lastStop()
            .map(last -> new Stop(last.cause(), Math.max(0, timestampMs - last.timestampMs()))),
        tasks,
        operators,
        Dropped.of(drops, version, timestampMs),
        running.isEmpty()
            ? Optional.empty()
            : version.flatMap(shown -> TimeHolder.find(shown, tasks, operators)),
        notes(app, drops, version, members - running.size(), running.size() - ofVersion.size()));
  }

  private static List<Instance> instances(List<InstanceReport> reports, long timestampMs) {
    return reports.stream()
        .map(
            report ->
                new Instance(
                    report.id(), report.version(), Math.max(0, timestampMs - report.timestampMs())))
        .sorted(Comparator.comparing(Instance::id))
        .toList();
  }

  /**
   * @param running the newest report first: it counts if two have a task, as while that moves
   */
  private static List<TaskRow> tasks(List<AppVersion.Part> parts, List<InstanceReport> running) {
    List<TaskRow> rows = new ArrayList<>();
    Set<TaskId> owned = new HashSet<>();
    for (InstanceReport report : running) {
      for (InstanceReport.Task task : report.tasks()) {
        if (task.phase() == Phase.STANDBY || owned.add(task.id())) {
          rows.add(
              new TaskRow(
                  task.id(),
                  Optional.of(report.id()),
                  Optional.of(task),
                  task.timeMs().map(timeMs -> Math.max(0, report.timestampMs() - timeMs))));
        }
      }
    }
    Map<String, Integer> places = new TreeMap<>();
    int expected = 0;
    for (AppVersion.Part part : parts) {
      places.putIfAbsent(part.name(), places.size());
      for (int i = 0; i < part.tasks() && expected < MAX_EXPECTED_TASKS; i++, expected++) {
        TaskId id = new TaskId(part.name(), i);
        if (owned.add(id)) {
          rows.add(new TaskRow(id, Optional.empty(), Optional.empty(), Optional.empty()));
        }
      }
    }
    rows.sort(
        Comparator.<TaskRow>comparingInt(
                row -> places.getOrDefault(row.id().subtopology(), places.size()))
            .thenComparing(TaskRow::id)
            .thenComparing(row -> row.is(Phase.STANDBY))
            .thenComparing(row -> row.instance().orElse("")));
    return rows;
  }

  private static List<String> notes(
      Application app,
      StoredDrops drops,
      Optional<AppVersion> version,
      int withoutReport,
      int ofOtherVersions) {
    List<String> notes = new ArrayList<>();
    if (withoutReport > 0) {
      notes.add(
          "The group has "
              + Counts.of(withoutReport, "member")
              + " without a recent report: starting, dead, or with a clock that is wrong.");
    }
    if (ofOtherVersions > 0) {
      notes.add(
          "The graph leaves out "
              + Counts.of(ofOtherVersions, "instance")
              + " of another version.");
    }
    if (version.filter(shown -> shown.graph().vertices().isEmpty()).isPresent()) {
      notes.add("The graph is too large or too deep to be shown.");
    }
    List<String> unread =
        Stream.concat(app.unreadVersions().stream(), app.unreadReports().stream()).toList();
    if (!unread.isEmpty()) {
      notes.add(
          Counts.of(unread.size(), "record")
              + " of "
              + app.name()
              + ".streams can't be read, such as "
              + unread.get(0)
              + ".");
    }
    drops
        .problem()
        .map(why -> why.endsWith(".") ? why : why + ".")
        .ifPresent(why -> notes.add("Counts of late and skipped records may be missing: " + why));
    return notes;
  }

  /**
   * The total, or what the running tasks report if that is more: the stored counts may be
   * unreadable.
   */
  public long late() {
    return Math.max(stored(Drops::late), reported(InstanceReport.Task::late));
  }

  public long deadLetters() {
    return stored(Drops::deadLetters);
  }

  /** As {@link #late()}, without the dead letters. */
  public long skipped() {
    return Math.max(stored(Drops::skipped), reported(InstanceReport.Task::skipped) - deadLetters());
  }

  /** As {@link #late()}, of one operator. */
  public long lateAt(int vertex) {
    return Math.max(
        dropped.stream()
            .takeWhile(row -> row.vertex().isPresent())
            .filter(row -> row.vertex().equals(Optional.of(vertex)))
            .mapToLong(row -> row.drops().late())
            .sum(),
        operators.containsKey(vertex) ? operators.get(vertex).late() : 0);
  }

  private long stored(ToLongFunction<Drops> figure) {
    return dropped.stream().map(Dropped::drops).mapToLong(figure).sum();
  }

  /** The sum over the running tasks. */
  public long reported(ToLongFunction<InstanceReport.Task> figure) {
    return activeTasks().flatMap(task -> task.report().stream()).mapToLong(figure).sum();
  }

  /** Without standbys. */
  public Stream<TaskRow> activeTasks() {
    return tasks.stream().filter(task -> !task.is(Phase.STANDBY));
  }

  /** Such as {@code 1 stuck, 2 restoring}; empty when all tasks are running. */
  public String troubles() {
    List<String> troubles = new ArrayList<>();
    for (String phase : List.of("unassigned", "stuck", "paused", "restoring")) {
      long count = tasks.stream().filter(task -> task.phase().equals(phase)).count();
      if (count > 0) {
        troubles.add(String.format(Locale.ROOT, "%,d %s", count, phase));
      }
    }
    return String.join(", ", troubles);
  }

  /** Such as {@code 2 instances, 6 tasks, 1 restoring}. */
  public String headline() {
    String all = Counts.of(activeTasks().count(), "task");
    if (running.isEmpty()) {
      return "no instance runs, " + all;
    }
    return Counts.of(running.size(), "instance")
        + ", "
        + all
        + (troubles().isEmpty() ? "" : ", " + troubles());
  }
}
