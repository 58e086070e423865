package io.gofka.streams.status;

import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The value of a record {@code instance/ID}. */
public final class ReportJson {
  private static final int MAX_ENTRIES = 10_000;

  // Together they fit into a record of the default size.
  private static final int MAX_TASKS_BYTES = 700_000;
  private static final int MAX_OPERATORS_BYTES = 200_000;

  private ReportJson() {}

  static JsonObject of(InstanceReport report) {
    List<InstanceReport.Task> standbysLast =
        report.tasks().stream()
            .sorted(Comparator.comparing(task -> task.phase() == Phase.STANDBY))
            .toList();
    return new JsonObject()
        .put("version", report.version())
        .put("timestampMs", report.timestampMs())
        .put("tasks", first(standbysLast, ReportJson::of, MAX_TASKS_BYTES))
        .put("operators", first(report.operators(), ReportJson::of, MAX_OPERATORS_BYTES));
  }

  private static <T> JsonArray first(List<T> all, Function<T, JsonObject> each, int mostBytes) {
    JsonArray array = new JsonArray();
    int bytes = 0;
    for (T entry : all) {
      JsonObject json = each.apply(entry);
      bytes += json.toBuffer().length() + 1;
      if (bytes > mostBytes) {
        break;
      }
      array.add(json);
    }
    return array;
  }

  public static JsonObject of(TaskId task) {
    return new JsonObject()
        .put("subtopology", task.subtopology())
        .put("partition", task.partition());
  }

  public static JsonObject of(InstanceReport.Task task) {
    JsonObject json =
        of(task.id())
            .put("phase", task.phase().name())
            .put("lag", task.lag())
            .put("processed", task.processed())
            .put("late", task.late())
            .put("skipped", task.skipped());
    task.timeMs().ifPresent(timeMs -> json.put("timeMs", timeMs));
    task.problem().ifPresent(problem -> json.put("problem", Fields.shortened(problem)));
    task.waiting().ifPresent(waiting -> json.put("waiting", Fields.shortened(waiting)));
    task.restore().ifPresent(restore -> json.put("restoredPercent", restore.percent()));
    task.restore()
        .flatMap(InstanceReport.Restore::leftMs)
        .ifPresent(leftMs -> json.put("restoreLeftMs", leftMs));
    return json;
  }

  private static JsonObject of(InstanceReport.Operator operator) {
    return new JsonObject()
        .put("vertex", operator.vertex())
        .put("records", operator.records())
        .put("late", operator.late())
        .put("perSecond", Math.round(operator.perSecond() * 100) / 100.0);
  }

  static InstanceReport read(String instance, Fields report) {
    return new InstanceReport(
        instance,
        report.text("version"),
        report.count("timestampMs"),
        report.objects("tasks", MAX_ENTRIES, ReportJson::task),
        report.objects("operators", MAX_ENTRIES, ReportJson::operator));
  }

  private static InstanceReport.Task task(Fields task) {
    return new InstanceReport.Task(
        new TaskId(task.text("subtopology"), task.upTo("partition", Integer.MAX_VALUE)),
        Phase.valueOf(task.text("phase")),
        task.count("lag"),
        task.optional("timeMs", task::count),
        task.count("processed"),
        task.count("late"),
        task.count("skipped"),
        task.optional("problem", task::text),
        task.optional("waiting", task::text),
        task.optional(
            "restoredPercent",
            percent ->
                new InstanceReport.Restore(
                    task.upTo(percent, 100), task.optional("restoreLeftMs", task::count))));
  }

  private static InstanceReport.Operator operator(Fields operator) {
    return new InstanceReport.Operator(
        operator.upTo("vertex", Integer.MAX_VALUE),
        operator.count("records"),
        operator.count("late"),
        operator.rate("perSecond"));
  }
}
