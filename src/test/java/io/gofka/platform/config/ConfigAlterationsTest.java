package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConfigAlterationsTest {
  private static final byte SET = 0;
  private static final byte DELETE = 1;
  private static final byte APPEND = 2;
  private static final byte SUBTRACT = 3;
  private static final ConfigResource TOPIC = ConfigResource.topic("t");
  private static final ConfigResource BROKER = ConfigResource.broker(1);
  private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, "g");

  private BrokerConfig broker = BrokerConfig.DEFAULTS;

  @Test
  void settingsAreMadeChangedAndTakenBack() {
    Map<String, String> before = Map.of("retention.ms", "1", "segment.ms", "2", "flush.ms", "3");
    assertEquals(
        Map.of("retention.ms", "1", "segment.ms", "5", "retention.bytes", "7"),
        altered(
            TOPIC,
            before,
            ConfigOp.of("segment.ms", SET, "5"),
            ConfigOp.of("retention.bytes", SET, "7"),
            ConfigOp.of("flush.ms", DELETE, null),
            ConfigOp.of("preallocate", DELETE, null)));
  }

  @Test
  void listsGainAndLoseItemsOfWhatHolds() {
    ConfigOp compactToo = ConfigOp.of("cleanup.policy", APPEND, "compact");
    assertEquals(Map.of("cleanup.policy", "delete,compact"), altered(TOPIC, Map.of(), compactToo));
    broker = BrokerConfig.of(Map.of("log.cleanup.policy", "compact"));
    assertEquals(Map.of("cleanup.policy", "compact"), altered(TOPIC, Map.of(), compactToo));
    assertEquals(
        Map.of("cleanup.policy", ""),
        altered(TOPIC, Map.of(), ConfigOp.of("cleanup.policy", SUBTRACT, "compact,delete")));
    String throttled = "leader.replication.throttled.replicas";
    assertEquals(
        Map.of(throttled, "0:1,2:3"),
        altered(TOPIC, Map.of(throttled, "0:1, 1:1,2:3"), ConfigOp.of(throttled, SUBTRACT, "1:1")));
  }

  @Test
  void onlyListsGainAndLoseItems() {
    ApiException refused = refused(TOPIC, Map.of(), ConfigOp.of("retention.ms", APPEND, "1"));
    assertEquals(ErrorCode.INVALID_CONFIG, refused.errorCode());
    assertTrue(refused.getMessage().startsWith("Can't APPEND to key retention.ms"));
  }

  @Test
  void resultOfAListOperationMustBeAllowed() {
    ApiException refused = refused(TOPIC, Map.of(), ConfigOp.of("cleanup.policy", APPEND, "x"));
    assertEquals(
        "Invalid value delete,x for configuration cleanup.policy: it must be a comma-separated"
            + " list, of compact and delete",
        refused.getMessage());
  }

  @Test
  void topicsAreRefusedWithInvalidConfigAndAllThatIsWrong() {
    ApiException refused =
        refused(
            TOPIC,
            Map.of(),
            ConfigOp.of("retention.ms", SET, "-7"),
            ConfigOp.of("retention.mss", SET, "1"));
    assertEquals(ErrorCode.INVALID_CONFIG, refused.errorCode());
    assertEquals(
        "Invalid value -7 for configuration retention.ms: it must be a whole number (64 bits), at"
            + " least -1; Unknown topic config name: retention.mss (did you mean retention.ms?)",
        refused.getMessage());
  }

  @Test
  void settingsOfATopicMustFitTogetherWithThoseOfItsBroker() {
    broker = BrokerConfig.of(Map.of("log.cleaner.max.compaction.lag.ms", "5"));
    ApiException refused = refused(TOPIC, Map.of(), ConfigOp.of("min.compaction.lag.ms", SET, "6"));
    assertTrue(refused.getMessage().contains("at most max.compaction.lag.ms, which is 5"));
  }

  @Test
  void ratesOfCopyingAreSetForOneBrokerOrForAll() {
    for (ConfigResource resource : List.of(BROKER, ConfigResource.ALL_BROKERS)) {
      for (String rate :
          List.of(
              "leader.replication.throttled.rate",
              "follower.replication.throttled.rate",
              "replica.alter.log.dirs.io.max.bytes.per.second")) {
        assertEquals(
            Map.of(rate, "1000"), altered(resource, Map.of(), ConfigOp.of(rate, SET, "1000")));
      }
    }
  }

  @Test
  void whatWasStoredOnceDoesNotStandInTheWayOfOtherChanges() {
    Map<String, String> old = Map.of("gone.in.this.release", "x", "retention.ms", "bad");
    Map<String, String> altered = altered(TOPIC, old, ConfigOp.of("segment.ms", SET, "5"));
    assertEquals("x", altered.get("gone.in.this.release"));
    assertEquals("5", altered.get("segment.ms"));
  }

  @Test
  void eachSettingIsNamedOnceWithAValueAndAKnownOperation() {
    ApiException twice =
        refused(
            TOPIC,
            Map.of(),
            ConfigOp.of("segment.ms", SET, "5"),
            ConfigOp.of("segment.ms", DELETE, null));
    assertEquals(ErrorCode.INVALID_REQUEST, twice.errorCode());
    for (byte type : new byte[] {SET, APPEND, SUBTRACT}) {
      ApiException valueless =
          assertThrows(ApiException.class, () -> ConfigOp.of("segment.ms", type, null));
      assertEquals(ErrorCode.INVALID_REQUEST, valueless.errorCode());
    }
    for (byte type : new byte[] {-1, 4}) {
      assertThrows(ApiException.class, () -> ConfigOp.of("segment.ms", type, "1"));
    }
  }

  @Test
  void brokersAreRefusedWithInvalidRequestForWhatIsSetBeforeTheStart() {
    for (ConfigResource resource : List.of(BROKER, ConfigResource.ALL_BROKERS)) {
      ApiException refused = refused(resource, Map.of(), ConfigOp.of("num.partitions", SET, "3"));
      assertEquals(ErrorCode.INVALID_REQUEST, refused.errorCode());
      assertTrue(
          refused
              .getMessage()
              .startsWith("Cannot update these configs dynamically: num.partitions"));
      assertEquals(
          Map.of("log.retention.ms", "5"),
          altered(resource, Map.of(), ConfigOp.of("log.retention.ms", SET, "5")));
    }
    ApiException tls = refused(BROKER, Map.of(), ConfigOp.of("ssl.cipher.suites", APPEND, "x"));
    assertTrue(tls.getMessage().contains("only be set in the broker's"), tls.getMessage());
  }

  @Test
  void brokersKeepWhatNobodyKnowsWithoutEffect() {
    for (ConfigResource resource : List.of(BROKER, ConfigResource.ALL_BROKERS)) {
      Map<String, String> kept =
          altered(
              resource,
              Map.of(),
              ConfigOp.of("nobody.knows.it", SET, "1"),
              ConfigOp.of("retention.ms", SET, "not a number"),
              ConfigOp.of("zookeeper.connect", SET, "z:2181"));
      assertEquals(Set.of("nobody.knows.it", "retention.ms", "zookeeper.connect"), kept.keySet());
      assertEquals(
          Map.of(),
          altered(
              resource,
              kept,
              ConfigOp.of("nobody.knows.it", DELETE, null),
              ConfigOp.of("retention.ms", DELETE, null),
              ConfigOp.of("zookeeper.connect", DELETE, null)));
      BrokerConfig running = broker.withDynamic(kept, kept);
      assertEquals(List.of(), running.refusedDynamicValues());
      assertEquals(
          TopicConfig.of(broker, Map.of()).get(TopicConfigs.RETENTION_MS),
          TopicConfig.of(running, Map.of()).get(TopicConfigs.RETENTION_MS));
      ApiException list = refused(resource, kept, ConfigOp.of("nobody.knows.it", APPEND, "2"));
      assertEquals(ErrorCode.INVALID_CONFIG, list.errorCode());
    }
  }

  @Test
  void brokersKeepOnlySoMuchOfWhatNobodyKnows() {
    int room = ConfigAlterations.MAX_UNKNOWN_LENGTH;
    altered(BROKER, Map.of(), ConfigOp.of("x", SET, "y".repeat(room)));
    ApiException tooLong =
        refused(BROKER, Map.of(), ConfigOp.of("x".repeat(room + 1), SET, "hunter2"));
    assertEquals(ErrorCode.INVALID_REQUEST, tooLong.errorCode());
    assertTrue(tooLong.getMessage().length() < 300, tooLong.getMessage());
    Map<String, String> full = new HashMap<>();
    for (int i = 0; i < ConfigAlterations.MAX_UNKNOWN; i++) {
      full.put("unknown." + i, "1");
    }
    assertEquals(
        ErrorCode.POLICY_VIOLATION,
        refused(BROKER, full, ConfigOp.of("unknown.more", SET, "1")).errorCode());
    altered(BROKER, full, ConfigOp.of("log.retention.ms", SET, "1"));
  }

  @Test
  void groupsKeepWithinTheBoundsOfTheirBroker() {
    assertEquals(
        Map.of("consumer.session.timeout.ms", "50000"),
        altered(GROUP, Map.of(), ConfigOp.of("consumer.session.timeout.ms", SET, "50000")));
    ApiException low =
        refused(GROUP, Map.of(), ConfigOp.of("consumer.session.timeout.ms", SET, "44999"));
    assertEquals(ErrorCode.INVALID_CONFIG, low.errorCode());
    assertTrue(low.getMessage().contains("group.consumer.min.session.timeout.ms, which is 45000"));
    refused(GROUP, Map.of(), ConfigOp.of("consumer.session.timeout.ms", SET, "60001"));
    refused(GROUP, Map.of(), ConfigOp.of("streams.num.standby.replicas", SET, "3"));
    refused(GROUP, Map.of(), ConfigOp.of("share.auto.offset.reset", SET, "by_duration:-PT1S"));
  }

  @Test
  void replacingTakesTheWholePlaceOfWhatWas() {
    assertEquals(
        Map.of("segment.ms", "5"),
        ConfigAlterations.replaced(TOPIC, Map.of("segment.ms", "5"), broker));
    Map<String, String> withNull = new HashMap<>();
    withNull.put("segment.ms", null);
    ApiException refused =
        assertThrows(ApiException.class, () -> ConfigAlterations.replaced(TOPIC, withNull, broker));
    assertEquals("Null value not supported for configs: segment.ms", refused.getMessage());
    assertThrows(
        ApiException.class,
        () -> ConfigAlterations.replaced(TOPIC, Map.of("segment.ms", "0"), broker));
  }

  @Test
  void resourcesWithoutSettingsAreRefused() {
    for (ConfigResource.Type type :
        List.of(ConfigResource.Type.UNKNOWN, ConfigResource.Type.BROKER_LOGGER)) {
      ConfigResource resource = new ConfigResource(type, "x");
      assertEquals(
          ErrorCode.INVALID_REQUEST,
          refused(resource, Map.of(), ConfigOp.of("a", SET, "1")).errorCode());
      assertThrows(
          ApiException.class, () -> ConfigDescriptions.describe(resource, Map.of(), broker));
    }
  }

  private Map<String, String> altered(
      ConfigResource resource, Map<String, String> current, ConfigOp... operations) {
    return ConfigAlterations.altered(resource, current, List.of(operations), broker);
  }

  private ApiException refused(
      ConfigResource resource, Map<String, String> current, ConfigOp... operations) {
    return assertThrows(
        ApiException.class,
        () -> ConfigAlterations.altered(resource, current, List.of(operations), broker));
  }
}
