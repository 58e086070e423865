package io.gofka.client.admin;

import io.gofka.client.Setting;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.value.TopicToCreate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** In what a topic that exists differs from the one that was wanted. */
final class TopicDifferences {
  private TopicDifferences() {}

  /**
   * @param settings of the topic; those that aren't known don't differ
   */
  static List<String> between(
      TopicToCreate wanted, TopicLayout actual, Map<String, Setting> settings) {
    List<String> differences = new ArrayList<>();
    int partitions = actual.partitions().size();
    if (partitions != wanted.partitions().orElse(partitions)) {
      differences.add(partitions + " partitions, not " + wanted.partitions().getAsInt());
    }
    int replicas = actual.partitions().get(0).replicas().size();
    wanted.replicas().stream()
        .filter(number -> number != replicas)
        .forEach(number -> differences.add(replicas + " replicas, not " + number));
    new TreeMap<>(wanted.settings())
        .forEach(
            (name, value) ->
                Optional.ofNullable(settings.get(name))
                    .flatMap(Setting::value)
                    .filter(set -> !set.equals(value))
                    .ifPresent(set -> differences.add(name + "=" + set + ", not " + value)));
    return differences;
  }
}
