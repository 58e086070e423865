package io.gofka.dashboard.area.topic;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A line in the list of topics. */
sealed interface ListEntry {
  /**
   * @param application the application below which the topic is shown
   */
  record Topic(TopicRow row, Optional<String> application) implements ListEntry {}

  /** Stands for the internal topics of an application of Streams. */
  record Application(String name, List<TopicRow> topics) implements ListEntry {
    /** No topic has a colon in its name. */
    String key() {
      return "application:" + name;
    }

    JsonObject shown() {
      JsonObject shown =
          JsonObject.of(
              "application",
              name,
              "topics",
              topics.size(),
              "partitions",
              topics.stream().mapToInt(it -> it.topic().partitions().size()).sum());
      if (topics.stream().allMatch(it -> it.known() == it.topic().partitions().size())) {
        shown.put("records", topics.stream().mapToLong(TopicRow::records).sum());
        shown.put("size", topics.stream().mapToLong(TopicRow::sizeBytes).sum());
        shown.put(
            "rate", topics.stream().mapToDouble(it -> Math.round(it.recordsPerSecond())).sum());
        topics.forEach(it -> it.withoutUnknown(shown));
      }
      return shown;
    }
  }

  /**
   * Puts each application in the place of its first topic.
   *
   * @param applicationOf empty for a topic that keeps its own line
   * @param unfolded the application whose topics follow its line
   */
  static List<ListEntry> of(
      List<TopicRow> sorted, Function<TopicRow, Optional<String>> applicationOf, String unfolded) {
    List<ListEntry> entries = new ArrayList<>();
    Map<String, Application> applications = new HashMap<>();
    for (TopicRow row : sorted) {
      Optional<String> name = applicationOf.apply(row);
      if (name.isEmpty()) {
        entries.add(new Topic(row, name));
        continue;
      }
      Application application =
          applications.computeIfAbsent(
              name.get(), first -> new Application(first, new ArrayList<>()));
      if (application.topics.isEmpty()) {
        entries.add(application);
      }
      application.topics.add(row);
    }
    Application open = applications.get(unfolded);
    if (open != null) {
      entries.addAll(
          entries.indexOf(open) + 1,
          open.topics.stream().map(row -> new Topic(row, Optional.of(unfolded))).toList());
    }
    return entries;
  }
}
