package io.gofka.balancing;

import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.BrokerClusterKeys;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.NamePattern;
import java.util.Optional;

/**
 * The values of the {@link BalancingKeys}, and of the other settings that matter here.
 *
 * @param recovering whether the hold of a disaster recovery is in force
 * @param deleteDelayMs how long a replica that was moved away still takes space
 * @param minInsyncReplicas of the topics that don't set it
 */
record BalancerSettings(
    boolean enabled,
    long settleMs,
    long deadBrokerMs,
    int maxDeadBrokers,
    int diskPercent,
    long bytesPerSecond,
    int maxPartitions,
    Optional<NamePattern> excluded,
    boolean recovering,
    long deleteDelayMs,
    int minInsyncReplicas) {
  private static final int MAX_MARGIN_PERCENT = 5;
  private static final long MAX_CHECK_INTERVAL_MS = 30_000;

  static BalancerSettings of(BrokerConfig config) {
    return new BalancerSettings(
        config.get(BalancingKeys.ENABLE),
        config.get(BalancingKeys.SETTLE_MS),
        config.get(BalancingKeys.DEAD_BROKER_MS),
        config.get(BalancingKeys.MAX_DEAD_BROKERS),
        config.get(BalancingKeys.DISK_PERCENT),
        config.get(BalancingKeys.THROTTLE),
        config.get(BalancingKeys.MAX_PARTITIONS),
        config.find(BalancingKeys.EXCLUDE_PATTERN),
        config.get(BrokerLogKeys.GOFKA_RECOVERY_HOLD),
        config.get(BrokerLogKeys.LOG_SEGMENT_DELETE_DELAY_MS),
        config.get(BrokerClusterKeys.MIN_INSYNC_REPLICAS));
  }

  /** Time between two readings of the disks. */
  long checkIntervalMs() {
    return Math.min(settleMs, MAX_CHECK_INTERVAL_MS);
  }

  /** A full disk is freed to this level. A replacement may fill a disk up to it. */
  int freedPercent() {
    return diskPercent - marginPercent();
  }

  /** Other moves fill a disk up to this level, so that they neither cause nor undo its relief. */
  int targetPercent() {
    return diskPercent - 2 * marginPercent();
  }

  /** With a limit of 100%, no disk is ever freed, so no margin is needed. */
  private int marginPercent() {
    return Math.min(MAX_MARGIN_PERCENT, 100 - diskPercent);
  }

  boolean excludes(String topic) {
    return excluded.isPresent() && excluded.get().matches(topic);
  }
}
