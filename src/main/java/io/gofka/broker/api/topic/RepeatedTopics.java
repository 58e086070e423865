package io.gofka.broker.api.topic;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * As in Kafka, a topic that a request names twice gets one refusal, whatever the client's rights.
 */
final class RepeatedTopics {
  private RepeatedTopics() {}

  /**
   * Returns the topics that occur once, and passes the first entry of each other topic to {@code
   * refuse}.
   */
  static <T> List<T> without(List<T> topics, Function<T, Object> key, Consumer<T> refuse) {
    Map<Object, List<T>> byKey = new LinkedHashMap<>();
    topics.forEach(
        topic -> byKey.computeIfAbsent(key.apply(topic), absent -> new ArrayList<>(1)).add(topic));
    List<T> single = new ArrayList<>();
    for (List<T> entries : byKey.values()) {
      if (entries.size() == 1) {
        single.add(entries.get(0));
      } else {
        refuse.accept(entries.get(0));
      }
    }
    return single;
  }

  static String message(String name) {
    return "Duplicate topic name: topic '" + name + "' occurs twice in the request";
  }
}
