package io.gofka.cli.streams;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.TextTable;
import io.gofka.common.Counts;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.operator.Times;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.InstanceReport;
import io.gofka.streams.topology.Graph;
import io.gofka.tools.streams.Dropped;
import io.gofka.tools.streams.Summary;
import io.gofka.tools.streams.Summary.TaskRow;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Applications as text for people. Any client may have chosen the texts in them. */
final class StreamsReport {
  private static final String NONE = "-";

  private StreamsReport() {}

  static void printList(List<Summary> all, PrintWriter out) {
    TextTable table =
        new TextTable("APPLICATION", "INSTANCES", "TASKS", "LAG", "LATE", "STATE")
            .numbers("INSTANCES", "TASKS", "LAG", "LATE");
    for (Summary app : all) {
      table.add(
          app.name(),
          Counts.text(app.running().size()),
          Counts.text(app.activeTasks().count()),
          app.running().isEmpty() ? NONE : Counts.text(app.reported(InstanceReport.Task::lag)),
          app.running().isEmpty() && app.late() == 0 ? NONE : Counts.text(app.late()),
          state(app));
    }
    table.print(out);
  }

  private static String state(Summary app) {
    return app.running().isEmpty()
        ? "stopped"
        : app.troubles().isEmpty() ? "running" : app.troubles();
  }

  static void print(Summary app, PrintWriter out) {
    out.println(app.name() + ": " + app.headline());
    app.stop()
        .ifPresent(
            stop ->
                out.println("An instance stopped " + age(stop.ageMs()) + " ago: " + stop.cause()));
    app.holder().ifPresent(holder -> out.println(holder.sentence() + "."));
    for (Summary.Instance instance : app.silent()) {
      out.println(
          "Instance " + instance.id() + " last reported " + age(instance.ageMs()) + " ago.");
    }
    app.notes().forEach(out::println);
    long skipped = app.skipped();
    if (skipped > 0) {
      out.println(
          "The tasks have skipped "
              + Counts.of(skipped, "record")
              + ", for lack of a value, or by the failure policy.");
    }
    if (app.deadLetters() > 0) {
      out.println("The tasks have written " + Counts.of(app.deadLetters(), "dead letter") + ".");
    }
    app.version()
        .filter(version -> !version.graph().vertices().isEmpty())
        .ifPresent(version -> printGraph(app, version, out));
    if (!app.dropped().isEmpty()) {
      out.println();
      printDropped(app.dropped(), out);
    }
    if (!app.running().isEmpty()) {
      out.println();
      printTasks(app.tasks(), out);
    }
  }

  /** The rate of a line is that of the records which its last operator gets. */
  private static void printGraph(Summary app, AppVersion version, PrintWriter out) {
    TextTable table = new TextTable("OPERATOR", "RECORDS", "LATE").numbers("RECORDS", "LATE");
    for (Graph.Line line : version.graph().lines()) {
      List<InstanceReport.Operator> counts =
          line.vertices().stream()
              .map(vertex -> app.operators().get(vertex.id()))
              .filter(Objects::nonNull)
              .toList();
      long late = line.vertices().stream().mapToLong(vertex -> app.lateAt(vertex.id())).sum();
      Integer partitions =
          line.vertices().isEmpty()
              ? null
              : version.partitions().get(line.vertices().get(0).reads());
      table.add(
          line.text() + (partitions == null ? "" : " (" + Counts.of(partitions, "partition") + ")"),
          counts.isEmpty() ? "" : rate(counts.get(counts.size() - 1).perSecond()),
          late == 0 ? "" : Counts.text(late));
    }
    version.graph().globalTables().forEach(name -> table.add(name + " (global)", "", ""));
    out.println();
    table.print(out);
  }

  private static String rate(double perSecond) {
    return (perSecond > 0 && perSecond < 1
            ? String.format(Locale.ROOT, "%.1f", Math.max(0.1, perSecond))
            : Counts.text(Math.round(perSecond)))
        + "/s";
  }

  private static void printDropped(List<Dropped> rows, PrintWriter out) {
    out.println("Dropped records since the first start or the last reset:");
    TextTable table =
        new TextTable("OPERATOR", "LATE", "SKIPPED", "DEAD LETTERS", "LAST", "ENOUGH GRACE")
            .numbers("LATE", "SKIPPED", "DEAD LETTERS");
    for (Dropped row : rows) {
      table.add(
          row.operator() + (row.vertex().isEmpty() ? " (other version)" : ""),
          Counts.text(row.drops().late()),
          Counts.text(row.drops().skipped()),
          Counts.text(row.drops().deadLetters()),
          age(row.ageMs()) + " ago",
          row.enoughGraceMs().map(Times::text).orElse(NONE));
    }
    table.print(out);
    if (rows.stream().anyMatch(row -> row.enoughGraceMs().isPresent())) {
      out.println(
          "With that grace on each stream before the operator, no record would have been late.");
    }
  }

  private static void printTasks(List<TaskRow> tasks, PrintWriter out) {
    TextTable table = new TextTable("TASK", "INSTANCE", "PHASE", "LAG", "TIME").numbers("LAG");
    for (TaskRow task : tasks) {
      table.add(
          task.id(),
          task.instance().orElse(NONE),
          task.phase(),
          task.report().map(report -> Counts.text(report.lag())).orElse(NONE),
          task.report()
              .filter(report -> report.phase() != Phase.STANDBY)
              .map(report -> time(task, report))
              .orElse(NONE));
    }
    table.print(out);
  }

  private static String time(TaskRow task, InstanceReport.Task report) {
    return report
            .restore()
            .map(
                restore ->
                    restore.percent()
                        + " %"
                        + restore.leftMs().map(leftMs -> ", " + age(leftMs) + " left").orElse(""))
            .or(() -> task.behindMs().map(behindMs -> age(behindMs) + " ago"))
            .orElse("none yet")
        + report.problem().map(problem -> ": " + problem).orElse("");
  }

  private static String age(long ms) {
    return Ages.text(Duration.ofMillis(ms));
  }
}
