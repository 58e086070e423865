package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofDurationMs;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofLong;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.between;

/** The settings with which a cluster keeps itself balanced. */
public final class BalancingKeys {
  private static final String PREFIX = "gofka.balance.";

  static final KeySection SECTION = new KeySection("Self-balancing");

  public static final ConfigKey<Boolean> ENABLE =
      add(
          ofBoolean(PREFIX + "enable", false),
          "Whether the cluster moves replicas by itself: to new brokers, from full disks, into"
              + " more racks, and away from dead brokers.");
  public static final ConfigKey<Long> SETTLE_MS =
      add(
          ofDurationMs(PREFIX + "settle.ms", 300_000, atLeast(1_000)),
          "How long moves wait after a node has started or stopped, an operator has moved a"
              + " partition, or a cordon has changed. Make it longer than the pauses of a rolling"
              + " restart.");
  public static final ConfigKey<Long> DEAD_BROKER_MS =
      add(
          ofDurationMs(PREFIX + "dead.broker.ms", 1_800_000, atLeast(1_000)),
          "How long a broker must be down before its replicas are replaced.");
  public static final ConfigKey<Integer> MAX_DEAD_BROKERS =
      add(
          ofInt(PREFIX + "max.dead.brokers", 1, atLeast(0)),
          "While more brokers with replicas are down, no move starts. With 0, replicas are never"
              + " replaced.");
  public static final ConfigKey<Integer> DISK_PERCENT =
      add(
          ofInt(PREFIX + "disk.percent", 85, between(20, 100)),
          "Replicas are moved from a log directory whose disk is fuller than this percentage. Commands that move replicas fill no disk beyond it.");
  public static final ConfigKey<Long> THROTTLE =
      add(
          ofLong(PREFIX + "throttle.bytes.per.second", 50L << 20, atLeast(1)),
          "Maximum rate at which each broker sends and receives the replicas that are moved.");
  public static final ConfigKey<Integer> MAX_PARTITIONS =
      add(
          ofInt(PREFIX + "max.partitions", 20, between(1, 200)),
          "Number of partitions that are copied at the same time.");
  public static final ConfigKey<NamePattern> EXCLUDE_PATTERN =
      add(
          TopicPolicyKeys.ofPattern(PREFIX + "exclude.pattern"),
          "A topic whose whole name matches this pattern is never moved, not even from a dead"
              + " broker.");

  private BalancingKeys() {}

  /** Whether a name has the prefix of these settings, even if the rest is misspelled. */
  public static boolean hasPrefix(String name) {
    return name.startsWith(PREFIX);
  }

  private static <T> ConfigKey<T> add(KeyBuilder<T> key, String documentation) {
    return SECTION.add(
        key.clusterWide().hidden(), documentation + " Not a setting of Apache Kafka.");
  }
}
