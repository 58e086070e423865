package io.gofka.platform.config;

import static io.gofka.platform.config.GroupConfigs.ASSIGNMENT_INTERVAL_MS;
import static io.gofka.platform.config.GroupConfigs.HEARTBEAT_INTERVAL_MS;
import static io.gofka.platform.config.GroupConfigs.SESSION_TIMEOUT_MS;
import static io.gofka.platform.config.GroupConfigs.SHARE_DELIVERY_COUNT_LIMIT;
import static io.gofka.platform.config.GroupConfigs.SHARE_RECORD_LOCK_DURATION_MS;
import static io.gofka.platform.config.GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS;
import static io.gofka.platform.config.ModernGroupKeys.GROUP_MAX_SIZE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.GroupType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GroupConfigTest {
  private static GroupConfig config(Map<String, String> own, Map<String, String> broker) {
    return new GroupConfig(own, BrokerConfig.of(broker));
  }

  @ParameterizedTest
  @EnumSource(names = {"CONSUMER", "SHARE", "STREAMS"})
  void eachKindHasItsOwnSettingsAndAGroupsOwnValueComesFirst(GroupType type) {
    String prefix = "group." + type;
    Map<String, String> broker =
        Map.of(
            prefix + ".session.timeout.ms",
            "50000",
            prefix + ".heartbeat.interval.ms",
            "6000",
            prefix + ".assignment.interval.ms",
            "7",
            prefix + ".max.size",
            "8");
    GroupConfig config = config(Map.of(type + ".heartbeat.interval.ms", "9000"), broker);
    assertEquals(
        List.of(50_000, 9_000, 7, 8),
        List.of(
            config.get(SESSION_TIMEOUT_MS.get(type)),
            config.get(HEARTBEAT_INTERVAL_MS.get(type)),
            config.get(ASSIGNMENT_INTERVAL_MS.get(type)),
            config.broker().get(GROUP_MAX_SIZE.get(type))));
  }

  private static String mistake(String name, String value) {
    return GroupConfigs.validate(Map.of(name, value), BrokerConfig.DEFAULTS).get(0).allowed();
  }

  @Test
  void wrongOffsetResetIsAnsweredWithTheValuesAlone() {
    assertEquals(
        "earliest, latest or by_duration:PnDTnHnMn.nS",
        mistake("share.auto.offset.reset", "begin"));
  }

  @Test
  void settingWithoutTheKindOfGroupIsAnsweredWithItsWholeNames() {
    assertEquals(
        "no such group configuration (did you mean consumer.session.timeout.ms or"
            + " share.session.timeout.ms or streams.session.timeout.ms?)",
        mistake("session.timeout.ms", "60000"));
    assertTrue(
        mistake("heartbeat.interval.ms", "6000").contains("mean consumer.heartbeat.interval.ms"));
    assertEquals("no such group configuration", mistake("timeout.ms", "1"));
  }

  @Test
  void ownValueIsBroughtWithinLimitsThatHaveChanged() {
    GroupConfig config =
        config(
            Map.of(
                "share.delivery.count.limit",
                "10",
                "share.record.lock.duration.ms",
                "1000",
                "streams.num.standby.replicas",
                "9"),
            Map.of("group.share.max.delivery.count.limit", "6"));
    assertEquals(
        List.of(6, 15_000, 2),
        List.of(
            config.get(SHARE_DELIVERY_COUNT_LIMIT),
            config.get(SHARE_RECORD_LOCK_DURATION_MS),
            config.get(STREAMS_NUM_STANDBY_REPLICAS)));
  }

  @Test
  void storedValueThatCannotBeReadIsIgnored() {
    GroupConfig config =
        config(
            Map.of("consumer.session.timeout.ms", "soon", "share.isolation.level", "strict"),
            Map.of());
    assertEquals(45_000, config.get(SESSION_TIMEOUT_MS.get(GroupType.CONSUMER)));
    assertEquals("read_committed", config.get(GroupConfigs.SHARE_ISOLATION_LEVEL));
  }

  @Test
  void listOfProtocolsSwitchesKindsOffButNotShareGroups() {
    BrokerConfig broker =
        BrokerConfig.of(Map.of("group.coordinator.rebalance.protocols", "classic,streams"));
    assertEquals(
        List.of(GroupType.CLASSIC, GroupType.SHARE, GroupType.STREAMS),
        Stream.of(GroupType.values()).filter(type -> GroupConfig.isEnabled(type, broker)).toList());
  }
}
