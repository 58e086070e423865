package io.gofka.streams.status;

import io.gofka.streams.operator.Times;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.TimeHeader;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Subtopology;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The committed time of each task of an application at each output: the record {@code times}. Times
 * only rise, so each instance merges what it reads and writes all of it under that one key. For one
 * thread.
 */
public final class OutputTimes {
  private static final int MAX_ENTRIES = 100_000;

  private static final class Output {
    /** By subtopology and partition. */
    final Map<String, List<OutputTime>> tasks = new TreeMap<>();

    List<String> upstream = List.of();
  }

  private final Map<String, Output> outputs = new TreeMap<>();

  private OutputTimes() {}

  /** No task has a time yet. */
  public static OutputTimes of(Layout layout) {
    OutputTimes times = new OutputTimes();
    for (Subtopology part : layout.topology().subtopologies()) {
      for (Node node : part.nodes()) {
        if (layout.topology().outputs().isWrittenBy(node)) {
          List<OutputTime> tasks =
              times
                  .outputs
                  .computeIfAbsent(node.writesTo().orElseThrow(), any -> new Output())
                  .tasks
                  .computeIfAbsent(part.name(), any -> new ArrayList<>());
          int missing = Math.max(0, layout.tasksWith(node) - tasks.size());
          tasks.addAll(Collections.nCopies(missing, OutputTime.NONE));
        }
      }
    }
    return times;
  }

  /** Returns the task's time before. */
  public OutputTime raise(String topic, TaskId task, OutputTime time) {
    List<OutputTime> tasks = outputs.get(topic).tasks.get(task.subtopology());
    return tasks.set(task.partition(), tasks.get(task.partition()).max(time));
  }

  /** Takes the later time of each task that both have. */
  public void raiseTo(OutputTimes other) {
    outputs.forEach(
        (topic, output) ->
            output.tasks.forEach(
                (subtopology, tasks) -> {
                  List<OutputTime> others = other.tasksOf(topic, subtopology);
                  for (int i = 0; i < Math.min(tasks.size(), others.size()); i++) {
                    tasks.set(i, tasks.get(i).max(others.get(i)));
                  }
                }));
  }

  private List<OutputTime> tasksOf(String topic, String subtopology) {
    Output output = outputs.get(topic);
    return output == null ? List.of() : output.tasks.getOrDefault(subtopology, List.of());
  }

  /** The least time of all tasks; empty if the application doesn't write the topic. */
  public Optional<OutputTime> floor(String topic) {
    return Optional.ofNullable(outputs.get(topic))
        .flatMap(
            output -> output.tasks.values().stream().flatMap(List::stream).reduce(OutputTime::min));
  }

  /** The floor's time if some tasks had reached these times. Changes nothing. */
  public long floorMsWith(String topic, Map<TaskId, OutputTime> reached) {
    long floorMs = Long.MAX_VALUE;
    for (Map.Entry<String, List<OutputTime>> part : outputs.get(topic).tasks.entrySet()) {
      for (int i = 0; i < part.getValue().size(); i++) {
        OutputTime time = reached.getOrDefault(new TaskId(part.getKey(), i), OutputTime.NONE);
        floorMs = Math.min(floorMs, Math.max(time.timeMs(), part.getValue().get(i).timeMs()));
      }
    }
    return floorMs;
  }

  /** See {@link TimeHeader#upstream}. */
  public Optional<List<String>> upstream(String topic) {
    return Optional.ofNullable(outputs.get(topic)).map(output -> output.upstream);
  }

  /** Returns whether that is a change. */
  public boolean setUpstream(String topic, List<String> upstream) {
    boolean isChanged = !upstream.equals(outputs.get(topic).upstream);
    outputs.get(topic).upstream = upstream;
    return isChanged;
  }

  JsonObject toJson() {
    return JsonObject.of(
        "outputs",
        Fields.array(
            outputs.entrySet(),
            output ->
                JsonObject.of(
                    "topic", output.getKey(),
                    "upstream", new JsonArray(output.getValue().upstream),
                    "parts", Fields.array(output.getValue().tasks.entrySet(), OutputTimes::json))));
  }

  private static JsonObject json(Map.Entry<String, List<OutputTime>> part) {
    return JsonObject.of(
        "subtopology", part.getKey(), "tasks", Fields.array(part.getValue(), OutputTimes::json));
  }

  static JsonObject json(OutputTime time) {
    JsonObject json = new JsonObject();
    if (time.timeMs() >= 0) {
      json.put("timeMs", time.timeMs());
    }
    return time.completeMs() < 0 ? json : json.put("completeMs", time.completeMs());
  }

  /**
   * @param latestMs a later {@link OutputTime#completeMs} is left out
   */
  static OutputTimes read(Fields record, long latestMs) {
    OutputTimes times = new OutputTimes();
    for (Fields each : record.objects("outputs", MAX_ENTRIES, fields -> fields)) {
      Output output = new Output();
      output.upstream = each.texts("upstream", TimeHeader.MAX_UPSTREAM);
      if (!TimeHeader.isValid(output.upstream)) {
        throw new IllegalArgumentException("\"upstream\" has an illegal name");
      }
      for (Fields part : each.objects("parts", MAX_ENTRIES, fields -> fields)) {
        output.tasks.put(
            part.text("subtopology"),
            new ArrayList<>(part.objects("tasks", MAX_ENTRIES, task -> time(task, latestMs))));
      }
      times.outputs.put(each.text("topic"), output);
    }
    return times;
  }

  static OutputTime time(Fields task, long latestMs) {
    return new OutputTime(
        task.optional("timeMs", task::count).orElse(Times.NONE),
        task.optional("completeMs", task::count).filter(ms -> ms <= latestMs).orElse(Times.NONE));
  }
}
