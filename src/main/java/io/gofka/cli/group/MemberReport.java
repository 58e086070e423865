package io.gofka.cli.group;

import io.gofka.cli.text.TextTable;
import io.gofka.client.GroupDetails;
import io.gofka.client.GroupDetails.Assignment;
import io.gofka.client.GroupDetails.Member;
import io.gofka.client.GroupDetails.Task;
import io.gofka.client.TopicPartition;
import io.gofka.coordinator.group.story.Numbers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the members of a group, with the columns that its type has. */
record MemberReport(GroupDetails group) {
  private static final String NONE = "-";

  /** Topics or subtopologies in one cell. */
  private static final int MAX_IN_CELL = 3;

  void print(PrintWriter out) {
    Map<String, Function<Member, Object>> columns = new LinkedHashMap<>();
    columns.put("MEMBER", Member::id);
    columns.put("INSTANCE", member -> member.instanceId().orElse(NONE));
    columns.put("CLIENT", Member::clientId);
    columns.put("HOST", Member::host);
    columns.put("PARTITIONS", member -> member.assignment().partitions().size());
    if (group.type() != GroupDetails.Type.CLASSIC) {
      columns.put("EPOCH", member -> member.epoch().orElse(0));
      columns.put(
          group.type() == GroupDetails.Type.STREAMS ? "ACTIVE" : "ASSIGNED",
          member -> work(member.assignment()));
    }
    if (group.type() == GroupDetails.Type.STREAMS) {
      columns.put("STANDBY", member -> tasks(member.assignment().standbyTasks()));
    }
    if (group.members().stream().anyMatch(member -> !member.assignment().warmupTasks().isEmpty())) {
      columns.put("WARM-UP", member -> tasks(member.assignment().warmupTasks()));
    }
    if (group.members().stream().anyMatch(member -> !member.assignment().equals(member.target()))) {
      columns.put("TARGET", member -> work(member.target()));
    }
    if (group.type() != GroupDetails.Type.CLASSIC
        && group.members().stream().anyMatch(Member::classic)) {
      columns.put("PROTOCOL", member -> member.classic() ? "classic" : GroupReport.type(group));
    }
    TextTable table =
        new TextTable(columns.keySet().toArray(String[]::new))
            .numbers(
                Stream.of("PARTITIONS", "EPOCH")
                    .filter(columns::containsKey)
                    .toArray(String[]::new));
    for (Member member : group.members()) {
      table.add(columns.values().stream().map(cell -> cell.apply(member)).toArray());
    }
    table.print(out);
  }

  private String work(Assignment assignment) {
    return group.type() == GroupDetails.Type.STREAMS
        ? tasks(assignment.activeTasks())
        : cell(byTopic(assignment.partitions()));
  }

  private static String tasks(Set<Task> tasks) {
    Map<String, List<Integer>> numbers = new TreeMap<>();
    tasks.forEach(
        task ->
            numbers
                .computeIfAbsent(task.subtopology() + "_", first -> new ArrayList<>())
                .add(task.partition()));
    return cell(numbers);
  }

  private static Map<String, List<Integer>> byTopic(Set<TopicPartition> partitions) {
    Map<String, List<Integer>> numbers = new TreeMap<>();
    partitions.forEach(
        one ->
            numbers.computeIfAbsent(one.topic(), first -> new ArrayList<>()).add(one.partition()));
    numbers.values().forEach(Collections::sort);
    return numbers;
  }

  private static String cell(Map<String, List<Integer>> numbers) {
    return numbers.isEmpty()
        ? NONE
        : numbers.entrySet().stream()
                .limit(MAX_IN_CELL)
                .map(topic -> Numbers.of(topic.getKey(), topic.getValue()).text())
                .collect(Collectors.joining(" "))
            + (numbers.size() > MAX_IN_CELL ? " ..." : "");
  }

  /**
   * @param detailed with assignments, which are too long for a list of all groups
   */
  JsonArray json(boolean detailed) {
    JsonArray members = new JsonArray();
    for (Member member : group.members()) {
      JsonObject json =
          new JsonObject()
              .put("id", member.id())
              .put("instanceId", member.instanceId().orElse(null))
              .put("clientId", member.clientId())
              .put("host", member.host());
      member.epoch().ifPresent(epoch -> json.put("epoch", epoch));
      if (detailed) {
        json.put("classic", member.classic())
            .put("assignment", json(member.assignment()))
            .put("target", json(member.target()));
      }
      members.add(json);
    }
    return members;
  }

  private JsonObject json(Assignment assignment) {
    JsonObject partitions = new JsonObject();
    byTopic(assignment.partitions())
        .forEach((topic, numbers) -> partitions.put(topic, new JsonArray(numbers)));
    JsonObject json = new JsonObject().put("partitions", partitions);
    return group.type() != GroupDetails.Type.STREAMS
        ? json
        : json.put("activeTasks", json(assignment.activeTasks()))
            .put("standbyTasks", json(assignment.standbyTasks()))
            .put("warmupTasks", json(assignment.warmupTasks()));
  }

  private static JsonArray json(Set<Task> tasks) {
    return new JsonArray(tasks.stream().sorted().map(Task::toString).toList());
  }
}
