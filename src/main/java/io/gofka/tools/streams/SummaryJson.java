package io.gofka.tools.streams;

import io.gofka.streams.operator.Times;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.InstanceReport;
import io.gofka.streams.status.ReportJson;
import io.gofka.streams.topology.Graph;
import io.gofka.tools.streams.Summary.TaskRow;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A {@link Summary} for programs and for the dashboard's page. What isn't known is left out. */
public final class SummaryJson {
  private SummaryJson() {}

  /** For a list of applications. */
  public static JsonObject brief(Summary app) {
    JsonObject json =
        new JsonObject()
            .put("name", app.name())
            .put("summary", app.headline())
            .put("instances", array(app.running(), SummaryJson::of))
            .put("silentInstances", array(app.silent(), SummaryJson::of))
            .put("dropped", array(app.dropped(), SummaryJson::of))
            .put("notes", new JsonArray(app.notes()));
    app.version().ifPresent(version -> json.put("version", version.hash()));
    app.stop().ifPresent(stop -> json.put("stopAgeMs", stop.ageMs()));
    app.holder()
        .ifPresent(
            holder ->
                json.put(
                    "holdsTimeBack",
                    of(holder.task(), false)
                        .put("cause", holder.cause().name().toLowerCase(Locale.ROOT))
                        .put("alsoFor", new JsonArray(holder.alsoFor()))
                        .put("sentence", holder.sentence())));
    return json;
  }

  /**
   * With the graph and these of its tasks.
   *
   * @param withProblems whether to tell why a task is stuck or an instance has stopped, which may
   *     quote a record
   */
  public static JsonObject of(Summary app, List<TaskRow> tasks, boolean withProblems) {
    JsonObject json = brief(app);
    app.stop().filter(any -> withProblems).ifPresent(stop -> json.put("stopCause", stop.cause()));
    return json.put(
            "subtopologies",
            app.version().map(version -> subtopologies(app, version)).orElse(new JsonArray()))
        .put(
            "globalTables",
            new JsonArray(
                app.version().map(version -> version.graph().globalTables()).orElse(List.of())))
        .put("tasks", array(tasks, task -> of(task, withProblems)));
  }

  private static JsonObject of(Summary.Instance instance) {
    return JsonObject.of(
        "id", instance.id(), "version", instance.version(), "reportAgeMs", instance.ageMs());
  }

  private static JsonObject of(Dropped row) {
    JsonObject json =
        new JsonObject()
            .put("operator", row.operator())
            .put("late", row.drops().late())
            .put("skipped", row.drops().skipped())
            .put("deadLetters", row.drops().deadLetters())
            .put("lastTimestampMs", row.drops().lastMs())
            .put("lastAgeMs", row.ageMs());
    row.vertex().ifPresent(id -> json.put("id", id));
    row.enoughGraceMs()
        .ifPresent(ms -> json.put("enoughGraceMs", ms).put("enoughGrace", Times.text(ms)));
    return json;
  }

  private static JsonArray subtopologies(Summary app, AppVersion version) {
    Map<Integer, List<Graph.Vertex>> byPart =
        version.graph().vertices().stream()
            .collect(Collectors.groupingBy(Graph.Vertex::subtopology));
    return array(
        byPart.keySet().stream().sorted().toList(),
        part ->
            new JsonObject()
                .put("name", version.parts().get(part).name())
                .put("tasks", version.parts().get(part).tasks())
                .put("operators", array(byPart.get(part), vertex -> of(vertex, app, version))));
  }

  private static JsonObject of(Graph.Vertex vertex, Summary app, AppVersion version) {
    JsonObject json =
        new JsonObject()
            .put("id", vertex.id())
            .put("label", vertex.label())
            .put("inputs", new JsonArray(vertex.inputs()));
    if (!vertex.reads().isEmpty()) {
      json.put("reads", vertex.reads())
          .put("partitions", version.partitions().getOrDefault(vertex.reads(), 0));
    }
    if (!vertex.writes().isEmpty()) {
      json.put("writes", vertex.writes());
    }
    if (!vertex.changelog().isEmpty()) {
      json.put("changelog", vertex.changelog());
    }
    long late = app.lateAt(vertex.id());
    if (late > 0) {
      json.put("totalLate", late);
    }
    InstanceReport.Operator counts = app.operators().get(vertex.id());
    return counts == null
        ? json
        : json.put("records", counts.records())
            .put("late", counts.late())
            .put("perSecond", Math.round(counts.perSecond() * 100) / 100.0);
  }

  private static JsonObject of(TaskRow row, boolean withProblem) {
    JsonObject json = row.report().map(ReportJson::of).orElseGet(() -> ReportJson.of(row.id()));
    json.put("task", row.id().toString()).put("phase", row.phase());
    row.instance().ifPresent(instance -> json.put("instance", instance));
    row.behindMs().ifPresent(behindMs -> json.put("behindMs", behindMs));
    if (!withProblem) {
      json.remove("problem");
    }
    return json;
  }

  private static <T> JsonArray array(Collection<T> all, Function<T, Object> each) {
    return new JsonArray(all.stream().map(each).toList());
  }
}
