package io.gofka.platform.config;

import io.gofka.platform.config.SchemaValidation.Level;
import io.gofka.platform.config.SchemaValidation.Mode;
import io.gofka.platform.config.SchemaValidation.Rule;
import io.gofka.platform.config.SchemaValidation.Strategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A topic's settings for {@link SchemaValidation}, under Gofka's, Confluent's and Redpanda's names.
 */
public final class ValidationKeys {
  private static final String STRATEGY_PACKAGE = "io.confluent.kafka.serializers.subject.";
  private static final String ONLY_OURS = " Not a setting of Apache Kafka.";

  private static final Map<String, Strategy> STRATEGIES =
      Map.of(
          "TopicNameStrategy",
          Strategy.TOPIC,
          "RecordNameStrategy",
          Strategy.RECORD,
          "TopicRecordNameStrategy",
          Strategy.TOPIC_RECORD);

  static final KeySection SECTION = new KeySection("Schema validation");

  private static final PartKeys OF_KEYS = new PartKeys("key");
  private static final PartKeys OF_VALUES = new PartKeys("value");

  private static final ConfigKey<String> GOFKA_SCHEMA_VALIDATION_MODE =
      SECTION.add(
          KeyBuilder.ofText(
              "gofka.schema.validation.mode", "refuse", ValueRule.oneOf("refuse", "count")),
          "What happens to a batch with an invalid record. refuse: the producer gets INVALID_RECORD."
              + " count: the batch is stored, and the record is only counted."
              + ONLY_OURS);

  private ValidationKeys() {}

  /** Whether this is the name of a setting for schema validation. */
  public static boolean has(String name) {
    return SECTION.keys().stream().anyMatch(key -> key.name().equals(name));
  }

  /** Empty if a topic with these overrides validates neither keys nor values. */
  public static Optional<SchemaValidation> read(Map<String, String> overrides) {
    if (!OF_KEYS.isOn(overrides) && !OF_VALUES.isOn(overrides)) {
      return Optional.empty();
    }
    boolean counts =
        GOFKA_SCHEMA_VALIDATION_MODE.overrideIn(overrides).equals(Optional.of("count"));
    return Optional.of(
        new SchemaValidation(
            OF_KEYS.rule(overrides), OF_VALUES.rule(overrides), counts ? Mode.COUNT : Mode.REFUSE));
  }

  static void addConflicts(Map<String, String> overrides, List<ConfigError> errors) {
    OF_KEYS.addConflicts(overrides, errors);
    OF_VALUES.addConflicts(overrides, errors);
  }

  /** The settings for keys, or for values. Of several names, the first that is set counts. */
  private static final class PartKeys {
    private final List<ConfigKey<Level>> levels = new ArrayList<>();
    private final List<ConfigKey<Strategy>> strategies = new ArrayList<>();

    PartKeys(String part) {
      String level = "gofka." + part + ".schema.validation";
      String strategy = "." + part + ".subject.name.strategy";
      levels.add(
          SECTION.add(
              KeyBuilder.ofText(level, "none", ValueRule.oneOf("none", "id", "payload", "json"))
                  .as(text -> Level.valueOf(text.toUpperCase(Locale.ROOT))),
              "What the broker checks in each "
                  + part
                  + ". id: its schema id belongs to its subject. payload: it also fits that schema."
                  + " json: it is JSON without an id, and fits the subject's latest JSON Schema."
                  + ONLY_OURS));
      for (String name :
          List.of(
              "confluent." + part + ".schema.validation",
              "redpanda." + part + ".schema.id.validation")) {
        levels.add(
            SECTION.add(
                KeyBuilder.ofBoolean(name, false).as(on -> on ? Level.ID : Level.NONE).hidden(),
                "If true, the same as " + level + "=id."));
      }
      strategies.add(
          SECTION.add(
              strategy("gofka" + strategy),
              "The subject for "
                  + level
                  + ": TOPIC-"
                  + part
                  + ", the full name of the schema's record type, or TOPIC- and that name."
                  + ONLY_OURS));
      for (String vendor : List.of("confluent", "redpanda")) {
        strategies.add(
            SECTION.add(
                strategy(vendor + strategy).hidden(), "The same as gofka" + strategy + "."));
      }
    }

    private static KeyBuilder<Strategy> strategy(String name) {
      var known =
          ValueRule.choice(
              List.copyOf(new TreeSet<>(STRATEGIES.keySet())),
              text -> STRATEGIES.containsKey(withoutPackage((String) text)));
      return KeyBuilder.ofText(name, "TopicNameStrategy", known)
          .as(text -> STRATEGIES.get(withoutPackage(text)));
    }

    private static String withoutPackage(String strategy) {
      return strategy.startsWith(STRATEGY_PACKAGE)
          ? strategy.substring(STRATEGY_PACKAGE.length())
          : strategy;
    }

    boolean isOn(Map<String, String> overrides) {
      return first(levels, overrides).orElse(Level.NONE) != Level.NONE;
    }

    Rule rule(Map<String, String> overrides) {
      return new Rule(
          first(levels, overrides).orElse(Level.NONE),
          first(strategies, overrides).orElse(Strategy.TOPIC));
    }

    private static <T> Optional<T> first(List<ConfigKey<T>> keys, Map<String, String> overrides) {
      for (ConfigKey<T> key : keys) {
        if (overrides.containsKey(key.name())) {
          return key.overrideIn(overrides);
        }
      }
      return Optional.empty();
    }

    void addConflicts(Map<String, String> overrides, List<ConfigError> errors) {
      Rule rule = rule(overrides);
      addContradictions(
          levels, level -> (level != Level.NONE) == rule.needsId(), overrides, errors);
      addContradictions(strategies, rule.strategy()::equals, overrides, errors);
      if (rule.level() == Level.JSON && rule.strategy() != Strategy.TOPIC) {
        errors.add(
            ConfigError.of(
                levels.get(0).name(),
                "json",
                "none, id or payload with this subject name strategy, because JSON without an id has no record name"));
      }
    }

    private static <T> void addContradictions(
        List<ConfigKey<T>> keys,
        Predicate<T> agrees,
        Map<String, String> overrides,
        List<ConfigError> errors) {
      List<ConfigKey<T>> set =
          keys.stream().filter(key -> overrides.containsKey(key.name())).toList();
      for (int i = 1; i < set.size(); i++) {
        if (set.get(i).overrideIn(overrides).filter(agrees).isEmpty()) {
          String name = set.get(i).name();
          String other = set.get(0).name();
          String why =
              "contradicts %s=%s; remove either setting".formatted(other, overrides.get(other));
          errors.add(
              new ConfigError(
                  name, overrides.get(name), why, name + "=" + overrides.get(name) + " " + why));
        }
      }
    }
  }
}
