package io.gofka.platform.config;

import io.gofka.common.SettingValues;
import io.gofka.platform.config.ConfigKey.Inherited;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The settings that decide which records a replica deletes. Each broker has its own defaults for
 * them, so the replicas of a topic can differ.
 *
 * @param values by the names that the settings have for a topic, in one spelling
 */
public record Retention(SortedMap<String, String> values) {
  private static final List<ConfigKey<?>> OF_DELETION =
      List.of(TopicConfigs.RETENTION_MS, TopicConfigs.RETENTION_BYTES);
  private static final List<ConfigKey<?>> OF_COMPACTION =
      List.of(
          TopicConfigs.DELETE_RETENTION_MS,
          TopicConfigs.MIN_COMPACTION_LAG_MS,
          TopicConfigs.MAX_COMPACTION_LAG_MS);
  private static final List<ConfigKey<?>> KEYS =
      Stream.of(List.<ConfigKey<?>>of(TopicConfigs.CLEANUP_POLICY), OF_DELETION, OF_COMPACTION)
          .flatMap(List::stream)
          .toList();
  private static final String POLICY = TopicConfigs.CLEANUP_POLICY.name();

  /** The settings of a broker that {@link #ofBroker} reads. */
  public static final List<String> BROKER_SETTINGS =
      KEYS.stream().flatMap(key -> key.inherited().stream()).map(Inherited::name).toList();

  public Retention {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /** The defaults of this broker. */
  public static Retention of(BrokerConfig broker) {
    SortedMap<String, String> values = new TreeMap<>();
    KEYS.forEach(key -> put(values, key, broker.inheritedText(key).orElseThrow(), 1));
    return new Retention(values);
  }

  /** The defaults of a broker that has described its settings. */
  public static Retention ofBroker(Map<String, String> described) {
    SortedMap<String, String> values = new TreeMap<>(of(BrokerConfig.DEFAULTS).values());
    for (ConfigKey<?> key : KEYS) {
      key.inherited().stream()
          .filter(from -> described.containsKey(from.name()))
          .findFirst()
          .ifPresent(from -> put(values, key, described.get(from.name()), from.factor()));
    }
    return new Retention(values);
  }

  /** What applies to a topic with these settings of its own. */
  public Retention with(Map<String, String> overrides) {
    SortedMap<String, String> all = new TreeMap<>(values);
    KEYS.stream()
        .filter(key -> overrides.containsKey(key.name()) && key.allows(overrides.get(key.name())))
        .forEach(key -> put(all, key, overrides.get(key.name()), 1));
    return new Retention(all);
  }

  private static void put(Map<String, String> values, ConfigKey<?> key, String text, long factor) {
    if (key.name().equals(POLICY)) {
      values.put(POLICY, String.join(",", new TreeSet<>(ConfigAlterations.items(text))));
    } else {
      long number = Long.parseLong(text.trim());
      values.put(key.name(), Long.toString(number < 0 ? -1 : number * factor));
    }
  }

  /** The first setting by which this deletes records that the other keeps; empty if none does. */
  public Optional<String> deletesMoreThan(Retention other) {
    return moreBy("delete", OF_DELETION, other).or(() -> moreBy("compact", OF_COMPACTION, other));
  }

  private Optional<String> moreBy(String policy, List<ConfigKey<?>> limits, Retention other) {
    if (!values.get(POLICY).contains(policy)) {
      return Optional.empty();
    }
    if (!other.values.get(POLICY).contains(policy)) {
      return Optional.of(POLICY);
    }
    return limits.stream()
        .map(ConfigKey::name)
        .filter(name -> limit(name) < other.limit(name))
        .findFirst();
  }

  private long limit(String name) {
    long number = Long.parseLong(values.get(name));
    return number < 0 ? Long.MAX_VALUE : number;
  }

  /** The name of a topic's setting among the settings of a broker, such as log.retention.ms. */
  public static String brokerSetting(String name) {
    return TopicConfigs.KEYS.find(name).orElseThrow().inherited().get(0).name();
  }

  /** A value for users, with its unit. */
  public String text(String name) {
    return values.get(name).isEmpty() ? "''" : SettingValues.withUnit(name, values.get(name));
  }
}
