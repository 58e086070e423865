package io.gofka.platform.config;

import static io.gofka.platform.config.ConfigKey.ofInt;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.oneOf;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of single groups, with the names and limits of Kafka 4.3. They apply to the group
 * protocols after the classic one.
 */
public final class GroupConfigs {
  private static final String BY_DURATION = "by_duration:";

  public static final ConfigSet KEYS = new ConfigSet("group", definitions());

  private GroupConfigs() {}

  /**
   * All mistakes in the overrides of one group; empty when there are none.
   *
   * @param broker provides the limits
   */
  public static List<ConfigError> validate(Map<String, String> overrides, BrokerConfig broker) {
    List<ConfigError> errors = KEYS.validate(overrides);
    return errors.isEmpty() ? conflicts(overrides, broker) : errors;
  }

  /** Values outside the broker's limits, and conflicts between settings. */
  static List<ConfigError> conflicts(Map<String, String> overrides, BrokerConfig broker) {
    List<ConfigError> errors = new ArrayList<>();
    for (String name : overrides.keySet()) {
      KEYS.find(name)
          .filter(key -> key.type() == ConfigType.INT)
          .ifPresent(key -> checkBounds(key, overrides.get(name), broker, errors));
    }
    DeadLetterKeys.conflict(overrides, broker).ifPresent(errors::add);
    for (String kind : List.of("consumer.", "share.", "streams.")) {
      String heartbeat = kind + "heartbeat.interval.ms";
      long heartbeatMs = number(heartbeat, overrides, broker);
      long sessionMs = number(kind + "session.timeout.ms", overrides, broker);
      if (heartbeatMs >= sessionMs) {
        errors.add(
            ConfigError.of(
                heartbeat,
                Long.toString(heartbeatMs),
                "less than " + kind + "session.timeout.ms, which is " + sessionMs));
      }
    }
    return errors;
  }

  private static void checkBounds(
      ConfigKey key, String text, BrokerConfig broker, List<ConfigError> errors) {
    long value = ((Number) key.parse(text)).longValue();
    bound("min.", key.name())
        .filter(min -> value < number(min, broker))
        .ifPresent(min -> errors.add(outside(key, text, "at least", min, broker)));
    bound("max.", key.name())
        .filter(max -> value > number(max, broker))
        .ifPresent(max -> errors.add(outside(key, text, "at most", max, broker)));
  }

  /** The value nearest to this one that the broker's limits allow for a setting. */
  static int withinBounds(String name, int value, BrokerConfig broker) {
    long least = bound("min.", name).map(min -> number(min, broker)).orElse((long) value);
    long most = bound("max.", name).map(max -> number(max, broker)).orElse((long) value);
    return (int) (value < least ? least : Math.min(value, most));
  }

  /** The broker setting that limits a group's setting, if there is one. */
  private static Optional<ConfigKey> bound(String which, String name) {
    int dot = name.indexOf('.') + 1;
    String what = name.substring(dot);
    // Standby replicas have only an upper limit, whose name doesn't contain "num".
    String bounded = what.equals("num.standby.replicas") ? "standby.replicas" : what;
    return BrokerConfigs.KEYS.find("group." + name.substring(0, dot) + which + bounded);
  }

  private static ConfigError outside(
      ConfigKey key, String text, String relation, ConfigKey bound, BrokerConfig broker) {
    return ConfigError.of(
        key.name(),
        text,
        relation + " the broker's " + bound.name() + ", which is " + number(bound, broker));
  }

  private static long number(ConfigKey brokerKey, BrokerConfig broker) {
    return ((Number) broker.optionalValue(brokerKey.name()).orElseThrow()).longValue();
  }

  private static long number(String name, Map<String, String> overrides, BrokerConfig broker) {
    ConfigKey key = KEYS.get(name);
    String override = overrides.get(name);
    String text = override == null ? broker.inheritedText(key).orElseThrow() : override;
    return ((Number) key.type().parse(text)).longValue();
  }

  private static List<ConfigKey> definitions() {
    List<ConfigKey> keys = new ArrayList<>();
    for (String kind : List.of("consumer", "share", "streams")) {
      keys.add(
          of(
              kind,
              "session.timeout.ms",
              45_000,
              1,
              "Time without a heartbeat after which a member is removed from the group."));
      keys.add(
          of(kind, "heartbeat.interval.ms", 5000, 1, "Time between two heartbeats of a member."));
      keys.add(
          of(kind, "assignment.interval.ms", 1000, 0, "Minimum time between two assignments."));
    }
    keys.add(
        of(
            "share",
            "delivery.count.limit",
            5,
            2,
            "Number of deliveries after which a record is given up."));
    keys.add(
        of(
            "share",
            "record.lock.duration.ms",
            30_000,
            1000,
            "Time for which a delivered record is locked for other members."));
    keys.add(
        of(
            "share",
            "partition.max.record.locks",
            2000,
            100,
            "Maximum number of locked records in a partition."));
    keys.add(
        ConfigKey.of(
                ConfigType.STRING,
                "share.auto.offset.reset",
                "latest",
                "Where a share group starts in a partition that it hasn't read: earliest, latest,"
                    + " or by_duration: followed by an ISO 8601 duration, which starts that long"
                    + " ago.")
            .allowing(
                new ValueRule(
                    "earliest, latest or by_duration:PnDTnHnMn.nS",
                    value -> offsetReset((String) value))));
    keys.add(
        ConfigKey.of(
                ConfigType.STRING,
                "share.isolation.level",
                "read_uncommitted",
                "Whether a share group also reads records of transactions that were not committed.")
            .allowing(oneOf("read_committed", "read_uncommitted")));
    keys.add(
        ConfigKey.ofBoolean(
            "share.renew.acknowledge.enable",
            true,
            "Whether members of a share group may extend the lock of a record."));
    keys.addAll(DeadLetterKeys.ofGroups());
    keys.add(
        of("streams", "num.standby.replicas", 0, 0, "Number of standby replicas of each task."));
    keys.add(
        of(
            "streams",
            "initial.rebalance.delay.ms",
            3000,
            0,
            "Time that an empty group waits for more members before its first rebalance."));
    return keys;
  }

  private static ConfigKey of(
      String kind, String what, int byDefault, int least, String documentation) {
    String name = kind + "." + what;
    return ofInt(name, byDefault, atLeast(least), documentation).from("group." + name);
  }

  private static boolean offsetReset(String value) {
    if (value.equals("earliest") || value.equals("latest")) {
      return true;
    }
    try {
      return value.startsWith(BY_DURATION)
          && !Duration.parse(value.substring(BY_DURATION.length())).isNegative();
    } catch (DateTimeParseException noDuration) {
      return false;
    }
  }
}
