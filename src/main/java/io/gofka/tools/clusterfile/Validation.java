package io.gofka.tools.clusterfile;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the subjects are named after by which a topic validates its keys and its values. */
public record Validation(Strategy key, Strategy value) {
  public enum Strategy {
    /** That part of a record isn't validated. */
    NONE,
    TOPIC,
    RECORD,
    TOPIC_RECORD
  }

  /** Empty if a topic with these settings validates nothing. Any vendor's names count. */
  public static Optional<Validation> of(Map<String, String> settings) {
    Validation found = new Validation(strategy("key", settings), strategy("value", settings));
    return Optional.of(found).filter(it -> it.key != Strategy.NONE || it.value != Strategy.NONE);
  }

  private static Strategy strategy(String part, Map<String, String> settings) {
    if (values(settings, "." + part + ".schema.validation", "." + part + ".schema.id.validation")
        .allMatch(level -> level.matches("(?i)none|false"))) {
      return Strategy.NONE;
    }
    String name = values(settings, "." + part + ".subject.name.strategy").findFirst().orElse("");
    if (name.endsWith("TopicRecordNameStrategy")) {
      return Strategy.TOPIC_RECORD;
    }
    return name.endsWith("RecordNameStrategy") ? Strategy.RECORD : Strategy.TOPIC;
  }

  private static Stream<String> values(Map<String, String> settings, String... endings) {
    return settings.keySet().stream()
        .filter(name -> Stream.of(endings).anyMatch(name::endsWith))
        .map(name -> settings.get(name).trim());
  }

  public boolean uses(Strategy strategy) {
    return key == strategy || value == strategy;
  }
}
