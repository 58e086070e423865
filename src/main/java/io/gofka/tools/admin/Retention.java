package io.gofka.tools.admin;

import io.gofka.common.SettingValues;
import io.gofka.common.TopicRisk;
import io.gofka.common.TopicRisks;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that decide which records a replica deletes. Each broker has its own defaults for
 * them, so the replicas of a topic can differ.
 *
 * @param values by the names that the settings have for a topic, in one spelling
 */
public record Retention(SortedMap<String, String> values) {
  /** A broker's setting, and the factor that turns it into the unit of the topic's setting. */
  private record Source(String name, long factor) {}

  /**
   * @param sources the first that a broker has counts
   */
  private record Key(String name, String byDefault, List<Source> sources) {
    Key(String name, String byDefault, String source) {
      this(name, byDefault, List.of(new Source(source, 1)));
    }
  }

  private static final String POLICY = "cleanup.policy";
  private static final String DELETE = "delete";
  private static final String COMPACT = "compact";
  private static final List<Key> KEYS =
      List.of(
          new Key(POLICY, DELETE, "log.cleanup.policy"),
          new Key(
              "retention.ms",
              "604800000",
              List.of(
                  new Source("log.retention.ms", 1),
                  new Source("log.retention.minutes", 60_000),
                  new Source("log.retention.hours", 3_600_000))),
          new Key("retention.bytes", "-1", "log.retention.bytes"),
          new Key("delete.retention.ms", "86400000", "log.cleaner.delete.retention.ms"),
          new Key("min.compaction.lag.ms", "0", "log.cleaner.min.compaction.lag.ms"),
          new Key(
              "max.compaction.lag.ms",
              Long.toString(Long.MAX_VALUE),
              "log.cleaner.max.compaction.lag.ms"));

  /** The settings of a broker that {@link #ofBroker} reads. */
  public static final List<String> BROKER_SETTINGS =
      KEYS.stream().flatMap(key -> key.sources().stream()).map(Source::name).toList();

  public Retention {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /**
   * The defaults of a broker.
   *
   * @param settings gives the value of one of the broker's settings, if it has a value
   */
  public static Retention ofBroker(Function<String, Optional<String>> settings) {
    SortedMap<String, String> values = new TreeMap<>();
    for (Key key : KEYS) {
      values.put(
          key.name(),
          key.sources().stream()
              .flatMap(
                  from ->
                      settings
                          .apply(from.name())
                          .map(it -> spelled(key, it, from.factor()))
                          .stream())
              .findFirst()
              .orElse(key.byDefault()));
    }
    return new Retention(values);
  }

  /** What applies to a topic with these settings of its own. */
  public Retention with(Map<String, String> overrides) {
    SortedMap<String, String> all = new TreeMap<>(values);
    KEYS.stream()
        .filter(key -> overrides.containsKey(key.name()))
        .forEach(key -> all.put(key.name(), spelled(key, overrides.get(key.name()), 1)));
    return new Retention(all);
  }

  private static String spelled(Key key, String text, long factor) {
    if (key.name().equals(POLICY)) {
      return Stream.of(COMPACT, DELETE).filter(text::contains).collect(Collectors.joining(","));
    }
    long number = Long.parseLong(text.trim());
    return Long.toString(number < 0 ? -1 : number * factor);
  }

  /** The first setting by which this deletes records that the other keeps; empty if none does. */
  public Optional<String> deletesMoreThan(Retention other) {
    return TopicRisks.between(other.values, values).stream().map(TopicRisk::setting).findFirst();
  }

  /** The name of a topic's setting among the settings of a broker, such as log.retention.ms. */
  public static String brokerSetting(String name) {
    Key key = KEYS.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    return key.sources().get(0).name();
  }

  /** A value for users, with its unit. */
  public String text(String name) {
    return values.get(name).isEmpty() ? "''" : SettingValues.withUnit(name, values.get(name));
  }
}
