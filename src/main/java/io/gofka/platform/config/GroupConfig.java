package io.gofka.platform.config;

import io.gofka.common.GroupType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that apply to one consumer, share or streams group: its own, or else the broker's.
 * An own value is brought within the broker's limits, which may have changed since it was set; one
 * that can't be read is ignored. Times are in ms.
 */
public final class GroupConfig {
  /** In which directions a group with members may change between the two protocols of consumers. */
  public enum MigrationPolicy {
    DISABLED,
    UPGRADE,
    DOWNGRADE,
    BIDIRECTIONAL;

    /** From the classic protocol to the consumer protocol. */
    public boolean allowsUpgrade() {
      return this == UPGRADE || this == BIDIRECTIONAL;
    }

    public boolean allowsDowngrade() {
      return this == DOWNGRADE || this == BIDIRECTIONAL;
    }
  }

  private final Map<String, String> overrides;
  private final BrokerConfig broker;

  public GroupConfig(Map<String, String> overrides, BrokerConfig broker) {
    this.overrides = overrides;
    this.broker = broker;
  }

  /** Whether {@code group.coordinator.rebalance.protocols} allows this kind of group. */
  public static boolean isEnabled(GroupType type, BrokerConfig broker) {
    // As in Kafka, only share.version decides about share groups.
    return type == GroupType.SHARE
        || broker.listValue("group.coordinator.rebalance.protocols").contains(type.toString());
  }

  // ---- all three kinds

  public int sessionTimeoutMs(GroupType type) {
    return number(type + ".session.timeout.ms");
  }

  public int heartbeatIntervalMs(GroupType type) {
    return number(type + ".heartbeat.interval.ms");
  }

  /** The heartbeat interval during a rebalance; 0 for the usual one. */
  public int rebalanceHeartbeatIntervalMs() {
    return broker.intValue(GofkaKeys.REBALANCE_HEARTBEAT_INTERVAL);
  }

  public int assignmentIntervalMs(GroupType type) {
    return number(type + ".assignment.interval.ms");
  }

  public int maxSize(GroupType type) {
    return broker.intValue("group." + type + ".max.size");
  }

  // ---- consumer groups

  /** Names; the first one is the default. */
  public List<String> consumerAssignors() {
    return ModernGroupKeys.assignorNames(broker.listValue("group.consumer.assignors"));
  }

  public MigrationPolicy migrationPolicy() {
    return MigrationPolicy.valueOf(
        broker.stringValue("group.consumer.migration.policy").toUpperCase(Locale.ROOT));
  }

  public int regexRefreshIntervalMs() {
    return broker.intValue("group.consumer.regex.refresh.interval.ms");
  }

  // ---- share groups

  public int deliveryCountLimit() {
    return number("share.delivery.count.limit");
  }

  public int recordLockDurationMs() {
    return number("share.record.lock.duration.ms");
  }

  public int partitionMaxRecordLocks() {
    return number("share.partition.max.record.locks");
  }

  /** {@code earliest}, {@code latest}, or {@code by_duration:} and an ISO 8601 duration. */
  public String autoOffsetReset() {
    return (String) value("share.auto.offset.reset");
  }

  public boolean readsCommitted() {
    return value("share.isolation.level").equals("read_committed");
  }

  public boolean renewAcknowledgeEnable() {
    return (Boolean) value("share.renew.acknowledge.enable");
  }

  /** Empty when records that are given up go nowhere. */
  public Optional<String> deadLetterTopic() {
    return Optional.of((String) value(DeadLetterKeys.GROUP_TOPIC)).filter(name -> !name.isEmpty());
  }

  public boolean copiesDeadLetters() {
    return (Boolean) value(DeadLetterKeys.GROUP_COPY);
  }

  // ---- streams groups

  public int numStandbyReplicas() {
    return number("streams.num.standby.replicas");
  }

  public int initialRebalanceDelayMs() {
    return number("streams.initial.rebalance.delay.ms");
  }

  private int number(String name) {
    Optional<Object> own = own(name);
    return own.isPresent()
        ? GroupConfigs.withinBounds(name, (Integer) own.get(), broker)
        : broker.intValue("group." + name);
  }

  private Object value(String name) {
    ConfigKey key = GroupConfigs.KEYS.get(name);
    return own(name).orElseGet(() -> key.parse(broker.inheritedText(key).orElseThrow()));
  }

  private Optional<Object> own(String name) {
    String text = overrides.get(name);
    return text == null || !GroupConfigs.KEYS.validate(Map.of(name, text)).isEmpty()
        ? Optional.empty()
        : Optional.of(GroupConfigs.KEYS.get(name).parse(text));
  }
}
