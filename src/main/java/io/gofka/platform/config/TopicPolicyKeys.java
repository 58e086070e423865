package io.gofka.platform.config;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PatternNames;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings with which a cluster restricts its topics. A rule without a value is off. */
public final class TopicPolicyKeys {
  private static final String PREFIX = "gofka.topic.policy.";

  static final KeySection SECTION = new KeySection("Rules for topics");

  public static final ConfigKey<NamePattern> NAME_PATTERN =
      pattern("name.pattern", "The whole name of a new topic must match this pattern.");
  public static final ConfigKey<Long> MIN_REPLICATION_FACTOR =
      bound("min.replication.factor", "The fewest replicas that a partition may have.");
  public static final ConfigKey<Long> MAX_REPLICATION_FACTOR =
      bound("max.replication.factor", "The most replicas that a partition may have.");
  public static final ConfigKey<Long> MAX_PARTITIONS =
      bound("max.partitions", "The most partitions that a topic may have.");
  public static final ConfigKey<Long> MIN_INSYNC_REPLICAS =
      bound("min.insync.replicas", "The lowest min.insync.replicas that a topic may have.");
  public static final ConfigKey<Long> MAX_RETENTION_MS =
      bound(
          "max.retention.ms",
          "The highest retention.ms that a topic may have, unless it is only compacted.");
  public static final ConfigKey<Long> MAX_RETENTION_BYTES =
      bound(
          "max.retention.bytes",
          "The highest retention.bytes that a topic may have, unless it is only compacted.");
  public static final ConfigKey<NamePattern> EXEMPT_PATTERN =
      pattern(
          "exempt.pattern",
          "No rule applies to a topic whose whole name matches this pattern, except for its protection.");
  public static final ConfigKey<NamePattern> PROTECTED_PATTERN =
      pattern(
          "protected.pattern",
          "A topic whose whole name matches this pattern refuses its deletion, DeleteRecords, and settings that delete more records. Set it for all brokers while the cluster runs, not in a file.");
  public static final ConfigKey<NamePattern> UNPROTECTED_PATTERN =
      pattern(
          "unprotected.pattern",
          "A topic whose whole name matches this pattern isn't protected. Set it for all brokers while the cluster runs, not in a file.");

  private TopicPolicyKeys() {}

  /** Whether a name has the prefix of these settings, even if the rest is misspelled. */
  public static boolean hasPrefix(String name) {
    return name.startsWith(PREFIX);
  }

  /** The names of the rules that have a value. */
  public static List<String> setIn(BrokerConfig config) {
    return SECTION.keys().stream().filter(config::isSet).map(ConfigKey::name).toList();
  }

  /** Nodes whose files differ would protect different topics. */
  static List<ConfigError> mistakesInFile(BrokerConfig file) {
    return Stream.of(PROTECTED_PATTERN, UNPROTECTED_PATTERN)
        .filter(file::isSet)
        .map(
            key ->
                ConfigError.of(
                    key.name(),
                    file.text(key.name()).orElseThrow(),
                    "set for the running cluster, with 'gofka configs set broker all', and not in a file"))
        .toList();
  }

  /**
   * A pattern of the protection after APPEND or SUBTRACT, whose items are names of topics.
   *
   * @param before null if the pattern isn't set
   * @return empty if nothing is left of the pattern
   * @throws ApiException INVALID_CONFIG for an item that is no name
   */
  static Optional<String> edited(String before, ConfigOp operation) {
    String pattern = before == null ? "" : before.trim();
    NamePattern old = new NamePattern(pattern, "topics");
    List<String> topics = ConfigAlterations.items(operation.value().orElseThrow());
    for (String topic : new LinkedHashSet<>(topics)) {
      if (!topic.matches("[\\w.-]{1,249}")) {
        throw new ApiException(
            ErrorCode.INVALID_CONFIG,
            "%s of %s takes names of topics, not patterns"
                .formatted(operation.type(), operation.name()));
      }
      if (pattern.length() > NamePattern.MAX_LENGTH) {
        break; // The check of the value refuses it.
      }
      if (operation.type() == ConfigOp.Type.SUBTRACT) {
        pattern = PatternNames.without(pattern, topic);
      } else if (!old.matches(topic)) {
        pattern = PatternNames.with(pattern, topic);
      }
    }
    return Optional.of(pattern).filter(it -> !it.isEmpty());
  }

  private static ConfigKey<Long> bound(String name, String documentation) {
    return add(KeyBuilder.ofLong(PREFIX + name, ValueRule.atLeast(1)), documentation);
  }

  private static ConfigKey<NamePattern> pattern(String name, String documentation) {
    return add(ofPattern(PREFIX + name), documentation);
  }

  /** A setting that selects topics by their names. */
  static KeyBuilder<NamePattern> ofPattern(String name) {
    var rule =
        new ValueRule("a regular expression (RE2), not empty", text -> isPattern((String) text));
    return KeyBuilder.ofText(name, null, rule).as(text -> new NamePattern(text, "topics"));
  }

  private static boolean isPattern(String text) {
    try {
      NamePattern.check(text, "topics");
      return !text.isEmpty();
    } catch (ApiException invalid) {
      throw new RefusedValueException(
          "a regular expression (RE2: no lookaround, no backreferences); " + invalid.getMessage());
    }
  }

  private static <T> ConfigKey<T> add(KeyBuilder<T> key, String documentation) {
    return SECTION.add(
        key.clusterWide().hidden(), documentation + " Not a setting of Apache Kafka.");
  }
}
