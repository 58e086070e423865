package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.inheriting;
import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ModernGroupKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX;
import static io.gofka.platform.config.ModernGroupKeys.perType;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.oneOf;

import io.gofka.common.GroupType;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of single groups, with the names and limits of Kafka 4.4. They apply to the group
 * protocols after the classic one.
 */
public final class GroupConfigs {
  private static final String BY_DURATION = "by_duration:";

  private static final KeySection GROUP_KEYS = new KeySection("Groups");

  public static final Map<GroupType, ConfigKey<Integer>> SESSION_TIMEOUT_MS =
      perType(
          type ->
              GROUP_KEYS.add(
                  inheriting(
                      type + ".session.timeout.ms",
                      ModernGroupKeys.GROUP_SESSION_TIMEOUT_MS.get(type)),
                  "Time without a heartbeat after which a member is removed from the group."));

  public static final Map<GroupType, ConfigKey<Integer>> HEARTBEAT_INTERVAL_MS =
      perType(
          type ->
              GROUP_KEYS.add(
                  inheriting(
                      type + ".heartbeat.interval.ms",
                      ModernGroupKeys.GROUP_HEARTBEAT_INTERVAL_MS.get(type)),
                  "Time between two heartbeats of a member."));

  public static final Map<GroupType, ConfigKey<Integer>> ASSIGNMENT_INTERVAL_MS =
      perType(
          type ->
              GROUP_KEYS.add(
                  inheriting(
                      type + ".assignment.interval.ms",
                      ModernGroupKeys.GROUP_ASSIGNMENT_INTERVAL_MS.get(type)),
                  "Minimum time between two assignments."));

  public static final ConfigKey<Integer> SHARE_DELIVERY_COUNT_LIMIT =
      GROUP_KEYS.add(
          ofInt("share.delivery.count.limit", 5, atLeast(2))
              .from(ModernGroupKeys.GROUP_SHARE_DELIVERY_COUNT_LIMIT),
          "Number of deliveries after which a record is given up.");

  public static final ConfigKey<Integer> SHARE_RECORD_LOCK_DURATION_MS =
      GROUP_KEYS.add(
          ofInt("share.record.lock.duration.ms", 30_000, atLeast(1000))
              .from(ModernGroupKeys.GROUP_SHARE_RECORD_LOCK_DURATION_MS),
          "Time for which a delivered record is locked for other members.");

  public static final ConfigKey<Integer> SHARE_PARTITION_MAX_RECORD_LOCKS =
      GROUP_KEYS.add(
          ofInt("share.partition.max.record.locks", 2000, atLeast(100))
              .from(ModernGroupKeys.GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS),
          "Maximum number of locked records in a partition.");

  public static final ConfigKey<Integer> GOFKA_SHARE_RETRY_BACKOFF_MS =
      GROUP_KEYS.add(
          ofInt("gofka.share.retry.backoff.ms", 0, atLeast(0)),
          "Pause before a share group gets a record for the second time. It doubles with each further delivery; 0 for no pause.");

  public static final ConfigKey<Integer> GOFKA_SHARE_RETRY_BACKOFF_MAX_MS =
      GROUP_KEYS.add(
          ofInt("gofka.share.retry.backoff.max.ms", 900_000, atLeast(1)),
          "Longest pause between two deliveries of a record.");

  public static final ConfigKey<Boolean> GOFKA_SHARE_KEY_ORDER =
      GROUP_KEYS.add(
          ofBoolean("gofka.share.key.order", false),
          "Whether a share group gets a record only when all earlier records with its key in the partition are finished.");

  public static final ConfigKey<String> SHARE_AUTO_OFFSET_RESET =
      GROUP_KEYS.add(
          ofText(
              "share.auto.offset.reset",
              "latest",
              new ValueRule(
                  "earliest, latest or by_duration:PnDTnHnMn.nS",
                  value -> offsetReset((String) value))),
          "Where a share group starts in a topic that it hasn't read: earliest, latest,"
              + " or by_duration: followed by an ISO 8601 duration, which starts that long"
              + " ago. Unless it is set, Gofka's client and command start at earliest.");

  public static final ConfigKey<String> SHARE_ISOLATION_LEVEL =
      GROUP_KEYS.add(
          ofText(
              "share.isolation.level",
              "read_committed",
              oneOf("read_committed", "read_uncommitted")),
          "Whether a share group also reads records of transactions that were not committed.");

  public static final ConfigKey<Boolean> SHARE_RENEW_ACKNOWLEDGE_ENABLE =
      GROUP_KEYS.add(
          ofBoolean("share.renew.acknowledge.enable", true),
          "Whether members of a share group may extend the lock of a record.");

  public static final ConfigKey<String> ERRORS_DEADLETTERQUEUE_TOPIC_NAME =
      GROUP_KEYS.add(
          ofText(
              "errors.deadletterqueue.topic.name",
              "",
              new ValueRule(
                  "empty, or the name of a topic that doesn't begin with __",
                  value -> ((String) value).matches("(?!__)[a-zA-Z0-9._-]{0,249}"))),
          "The topic for records that a share group rejects or gives up; set it to an empty value for none. Unless it is set, the records that are given up go to dlq.GROUP.");

  public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE =
      GROUP_KEYS.add(
          ofBoolean("errors.deadletterqueue.copy.record.enable", false),
          "Whether a dead letter has the key, value and headers of its record. In a topic that the group hasn't named, it has them by default without ACLs, and never with ACLs.");

  public static final ConfigKey<Integer> STREAMS_NUM_STANDBY_REPLICAS =
      GROUP_KEYS.add(
          inheriting(
              "streams.num.standby.replicas", ModernGroupKeys.GROUP_STREAMS_NUM_STANDBY_REPLICAS),
          "Number of standby replicas of each task.");

  public static final ConfigKey<Integer> STREAMS_INITIAL_REBALANCE_DELAY_MS =
      GROUP_KEYS.add(
          inheriting(
              "streams.initial.rebalance.delay.ms",
              ModernGroupKeys.GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS),
          "Time that an empty group waits for more members before its first rebalance.");

  public static final ConfigKey<Integer> STREAMS_TASK_OFFSET_INTERVAL_MS =
      GROUP_KEYS.add(
          inheriting(
                  "streams.task.offset.interval.ms",
                  ModernGroupKeys.GROUP_STREAMS_TASK_OFFSET_INTERVAL_MS)
              .hidden(),
          "Time between a member's reports of how far its tasks have restored their state.");

  public static final ConfigKey<Long> STREAMS_ACCEPTABLE_RECOVERY_LAG =
      GROUP_KEYS.add(
          inheriting(
                  "streams.acceptable.recovery.lag",
                  ModernGroupKeys.GROUP_STREAMS_ACCEPTABLE_RECOVERY_LAG)
              .hidden(),
          "Lag at which a member takes a warm-up task for caught up. No warm-up tasks are assigned.");

  public static final ConfigKey<Integer> STREAMS_NUM_WARMUP_REPLICAS =
      GROUP_KEYS.add(
          inheriting(
                  "streams.num.warmup.replicas", ModernGroupKeys.GROUP_STREAMS_NUM_WARMUP_REPLICAS)
              .hidden()
              .withoutEffect(ModernGroupKeys.NO_WARMUP),
          "Maximum number of warm-up tasks.");

  public static final ConfigKey<String> STREAMS_ASSIGNOR_NAME =
      GROUP_KEYS.add(
          ofText("streams.assignor.name", null, ValueRule.ANY)
              .from(ModernGroupKeys.GROUP_STREAMS_ASSIGNORS)
              .withoutEffect("sticky is the only assignor"),
          "The assignor of a streams group.");

  public static final ConfigKey<List<String>> STREAMS_RACK_AWARE_ASSIGNMENT_TAGS =
      GROUP_KEYS.add(
          inheriting(
              "streams.rack.aware.assignment.tags",
              ModernGroupKeys.GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS),
          "Client tags that each member should have; a member that lacks any logs a warning. The assignor doesn't consider them.");

  /** It must follow the declarations. */
  public static final ConfigSet KEYS =
      new ConfigSet("group", List.of(GROUP_KEYS, KeysWithoutEffect.of("group", Map.of())));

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
    deadLetterConflict(overrides, broker).ifPresent(errors::add);
    backoffConflict(new GroupConfig(overrides, broker)).ifPresent(errors::add);
    repeatedTag(overrides).ifPresent(errors::add);
    STREAMS_ASSIGNOR_NAME
        .overrideIn(overrides)
        .filter(name -> !name.equals(ModernGroupKeys.STREAMS_ASSIGNOR))
        .map(
            name ->
                ConfigError.of(
                    STREAMS_ASSIGNOR_NAME.name(), name, ModernGroupKeys.STREAMS_ASSIGNOR))
        .ifPresent(errors::add);
    for (GroupType type : ModernGroupKeys.TYPES) {
      ConfigKey<Integer> heartbeat = HEARTBEAT_INTERVAL_MS.get(type);
      ConfigKey<Integer> session = SESSION_TIMEOUT_MS.get(type);
      long heartbeatMs = number(heartbeat, overrides, broker);
      long sessionMs = number(session, overrides, broker);
      if (heartbeatMs >= sessionMs) {
        errors.add(
            ConfigError.of(
                heartbeat.name(),
                Long.toString(heartbeatMs),
                "less than " + session.name() + ", which is " + sessionMs));
      }
    }
    return errors;
  }

  private static Optional<ConfigError> backoffConflict(GroupConfig config) {
    int firstMs = config.get(GOFKA_SHARE_RETRY_BACKOFF_MS);
    int maxMs = config.get(GOFKA_SHARE_RETRY_BACKOFF_MAX_MS);
    return firstMs <= maxMs
        ? Optional.empty()
        : Optional.of(
            ConfigError.of(
                GOFKA_SHARE_RETRY_BACKOFF_MS.name(),
                Integer.toString(firstMs),
                "at most " + GOFKA_SHARE_RETRY_BACKOFF_MAX_MS.name() + ", which is " + maxMs));
  }

  /** A group's dead-letter topic whose name the broker doesn't allow. */
  private static Optional<ConfigError> deadLetterConflict(
      Map<String, String> overrides, BrokerConfig broker) {
    String name = ERRORS_DEADLETTERQUEUE_TOPIC_NAME.name();
    String topic = overrides.getOrDefault(name, "").trim();
    String prefix = broker.get(ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX);
    return topic.isEmpty() || topic.startsWith(prefix)
        ? Optional.empty()
        : Optional.of(
            ConfigError.of(
                name,
                topic,
                "a name that begins with '"
                    + prefix
                    + "', the broker's "
                    + ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX.name()));
  }

  private static void checkBounds(
      ConfigKey<?> key, String text, BrokerConfig broker, List<ConfigError> errors) {
    long value = ((Number) key.parse(text)).longValue();
    bound("min.", key.name())
        .filter(min -> value < number(min, broker))
        .ifPresent(min -> errors.add(outside(key, text, "at least", min, broker)));
    bound("max.", key.name())
        .filter(max -> value > number(max, broker))
        .ifPresent(max -> errors.add(outside(key, text, "at most", max, broker)));
  }

  /** The value nearest to this one that the broker's limits allow for a setting. */
  static int withinBounds(ConfigKey<?> key, int value, BrokerConfig broker) {
    String name = key.name();
    long least = bound("min.", name).map(min -> number(min, broker)).orElse((long) value);
    long most = bound("max.", name).map(max -> number(max, broker)).orElse((long) value);
    return (int) (value < least ? least : Math.min(value, most));
  }

  /** Reads the text, because a parsed list has each item once. */
  private static Optional<ConfigError> repeatedTag(Map<String, String> overrides) {
    String name = STREAMS_RACK_AWARE_ASSIGNMENT_TAGS.name();
    String text = overrides.getOrDefault(name, "");
    List<String> tags = ConfigAlterations.items(text);
    return Set.copyOf(tags).size() == tags.size()
        ? Optional.empty()
        : Optional.of(ConfigError.of(name, text, "a list without duplicate tag keys"));
  }

  /** The broker setting that limits a group's setting, if there is one. */
  static Optional<ConfigKey<?>> bound(String which, String name) {
    int dot = name.indexOf('.') + 1;
    String what = name.substring(dot);
    // The names of the limits for standby and warm-up replicas don't contain "num".
    String bounded = what.startsWith("num.") ? what.substring("num.".length()) : what;
    return BrokerConfigs.KEYS.find("group." + name.substring(0, dot) + which + bounded);
  }

  private static ConfigError outside(
      ConfigKey<?> key, String text, String relation, ConfigKey<?> bound, BrokerConfig broker) {
    return ConfigError.of(
        key.name(),
        text,
        relation + " the broker's " + bound.name() + ", which is " + number(bound, broker));
  }

  private static long number(ConfigKey<?> brokerKey, BrokerConfig broker) {
    return ((Number) broker.get(brokerKey)).longValue();
  }

  private static long number(ConfigKey<?> key, Map<String, String> overrides, BrokerConfig broker) {
    String override = overrides.get(key.name());
    String text = override == null ? broker.inheritedText(key).orElseThrow() : override;
    return ((Number) key.type().parse(text)).longValue();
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
