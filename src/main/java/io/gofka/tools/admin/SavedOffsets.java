package io.gofka.tools.admin;

import io.gofka.client.TopicPartition;
import io.gofka.common.ShellCommand;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The offsets of a group that is about to lose them, and the commands that put them back. */
public record SavedOffsets(String group, SortedMap<TopicPartition, Long> offsets) {
  public SavedOffsets only(String topic) {
    SortedMap<TopicPartition, Long> some = new TreeMap<>(offsets);
    some.keySet().removeIf(it -> !it.topic().equals(topic));
    return new SavedOffsets(group, some);
  }

  /**
   * One command for each topic, for a POSIX shell.
   *
   * @param options that choose the cluster
   */
  public List<String> commands(ShellCommand options) {
    Map<String, StringJoiner> byTopic = new TreeMap<>();
    offsets.forEach(
        (partition, offset) ->
            byTopic
                .computeIfAbsent(partition.topic(), any -> new StringJoiner(","))
                .add(partition.partition() + "=" + offset));
    return byTopic.entrySet().stream()
        .map(
            it ->
                ShellCommand.of("gofka groups reset --topic=%s --to %s", it.getKey(), it.getValue())
                    .followedBy(options)
                    .followedBy("%s", group)
                    .toString())
        .toList();
  }

  public JsonArray json() {
    JsonArray all = new JsonArray();
    offsets.forEach(
        (partition, offset) ->
            all.add(
                JsonObject.of(
                    "group",
                    group,
                    "topic",
                    partition.topic(),
                    "partition",
                    partition.partition(),
                    "offset",
                    offset)));
    return all;
  }
}
