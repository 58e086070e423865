package io.gofka.platform.config;

import static io.gofka.platform.config.TopicConfigs.GOFKA_DURABILITY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.config.TopicConfig.CompressionType;
import io.gofka.platform.config.TopicConfig.Durability;
import io.gofka.platform.config.TopicConfig.TimestampType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;

class TopicConfigTest {
  @Test
  void defaultsAreThoseOfKafka() {
    assertSame(new LogConfig(Map.of()), TopicConfig.DEFAULTS);
  }

  @Test
  void localRetentionWithoutUploadsIsRefusedWithItsRemedy() {
    var settings =
        Map.of(
            "remote.storage.enable", "true",
            "remote.log.copy.disable", "true",
            "local.retention.ms", "5");
    var broker = BrokerConfig.of(Map.of());
    assertEquals(
        List.of(
            "Invalid value 5 for configuration local.retention.ms: while remote.log.copy.disable is"
                + " true, unset it, or make it equal to retention.ms, which is 604800000"),
        TopicConfigs.validate(settings, broker).stream().map(ConfigError::message).toList());
  }

  @Test
  void overridesGoBeforeTheBrokersSettings() {
    Map<String, String> overrides = new HashMap<>();
    overrides.put("segment.bytes", "2097152");
    overrides.put("segment.ms", "1");
    overrides.put("segment.jitter.ms", "2");
    overrides.put("segment.index.bytes", "3000");
    overrides.put("index.interval.bytes", "4");
    overrides.put("preallocate", "true");
    overrides.put("flush.messages", "5");
    overrides.put("flush.ms", "6");
    overrides.put("file.delete.delay.ms", "7");
    overrides.put("cleanup.policy", "compact");
    overrides.put("retention.ms", "8");
    overrides.put("retention.bytes", "9");
    overrides.put("delete.retention.ms", "10");
    overrides.put("min.compaction.lag.ms", "11");
    overrides.put("max.compaction.lag.ms", "12");
    overrides.put("min.cleanable.dirty.ratio", "0.25");
    overrides.put("max.message.bytes", "13");
    overrides.put("message.timestamp.type", "LogAppendTime");
    overrides.put("message.timestamp.before.max.ms", "14");
    overrides.put("message.timestamp.after.max.ms", "15");
    overrides.put("compression.type", "zstd");
    overrides.put("compression.gzip.level", "1");
    overrides.put("compression.lz4.level", "2");
    overrides.put("compression.zstd.level", "-3");
    overrides.put("min.insync.replicas", "2");
    overrides.put("unclean.leader.election.enable", "true");
    TopicConfig ours = TopicConfig.of(BrokerConfig.DEFAULTS, overrides);
    assertSame(new LogConfig(overrides), ours);
    assertEquals(CompressionType.ZSTD, ours.get(TopicConfigs.COMPRESSION_TYPE));
    assertEquals(1, ours.get(TopicConfigs.COMPRESSION_GZIP_LEVEL));
    assertEquals(2, ours.get(TopicConfigs.COMPRESSION_LZ4_LEVEL));
    assertEquals(-3, ours.get(TopicConfigs.COMPRESSION_ZSTD_LEVEL));
  }

  private static void assertSame(LogConfig kafka, TopicConfig ours) {
    assertEquals(kafka.segmentSize(), ours.segmentBytes());
    assertEquals(kafka.segmentMs, ours.get(TopicConfigs.SEGMENT_MS));
    assertEquals(kafka.segmentJitterMs, ours.get(TopicConfigs.SEGMENT_JITTER_MS));
    assertEquals(kafka.maxIndexSize, ours.get(TopicConfigs.KEYS.get("segment.index.bytes")));
    assertEquals(kafka.indexInterval, ours.get(TopicConfigs.INDEX_INTERVAL_BYTES));
    assertEquals(kafka.preallocate, ours.get(TopicConfigs.KEYS.get("preallocate")));
    assertEquals(kafka.flushInterval, ours.get(TopicConfigs.FLUSH_MESSAGES));
    assertEquals(kafka.flushMs, ours.get(TopicConfigs.FLUSH_MS));
    assertEquals(kafka.fileDeleteDelayMs, ours.get(TopicConfigs.FILE_DELETE_DELAY_MS));
    assertEquals(kafka.compact, ours.compacts());
    assertEquals(kafka.delete, ours.deletes());
    assertEquals(kafka.retentionMs, ours.get(TopicConfigs.RETENTION_MS));
    assertEquals(kafka.retentionSize, ours.get(TopicConfigs.RETENTION_BYTES));
    assertEquals(kafka.deleteRetentionMs, ours.get(TopicConfigs.DELETE_RETENTION_MS));
    assertEquals(kafka.compactionLagMs, ours.get(TopicConfigs.MIN_COMPACTION_LAG_MS));
    assertEquals(kafka.maxCompactionLagMs, ours.get(TopicConfigs.MAX_COMPACTION_LAG_MS));
    assertEquals(kafka.minCleanableRatio, ours.get(TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO));
    assertEquals(kafka.maxMessageSize(), ours.get(TopicConfigs.MAX_MESSAGE_BYTES));
    assertEquals(
        kafka.messageTimestampBeforeMaxMs, ours.get(TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS));
    assertEquals(
        kafka.messageTimestampAfterMaxMs, ours.get(TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS));
    assertEquals(kafka.minInSyncReplicas, ours.get(TopicConfigs.MIN_INSYNC_REPLICAS));
    assertEquals(
        kafka.uncleanLeaderElectionEnable, ours.get(TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE));
    assertEquals(
        kafka.messageTimestampType.name.equals("CreateTime")
            ? TimestampType.CREATE_TIME
            : TimestampType.LOG_APPEND_TIME,
        ours.get(TopicConfigs.MESSAGE_TIMESTAMP_TYPE));
  }

  @Test
  void cleanupMayDoBothOrNothing() {
    TopicConfig both = topic("cleanup.policy", "compact, delete");
    assertTrue(both.compacts() && both.deletes());
    TopicConfig nothing = topic("cleanup.policy", "");
    assertFalse(nothing.compacts() || nothing.deletes());
  }

  @Test
  void testsMayHaveSmallSegments() {
    assertEquals(100, topic("internal.segment.bytes", "100").segmentBytes());
    assertEquals(
        0,
        TopicConfigs.validate(Map.of("internal.segment.bytes", "100"), BrokerConfig.DEFAULTS)
            .size());
    assertEquals(
        1, TopicConfigs.validate(Map.of("segment.bytes", "100"), BrokerConfig.DEFAULTS).size());
  }

  @Test
  void overridesThatAreNotAllowedCountAsNotSet() {
    TopicConfig config = topic("retention.ms", "soon");
    assertEquals(values(TopicConfig.DEFAULTS), values(config));
    assertEquals(values(TopicConfig.DEFAULTS), values(topic("unknown", "x")));
  }

  private static List<?> values(TopicConfig config) {
    return TopicConfigs.KEYS.keys().stream().map(config::find).toList();
  }

  @Test
  void durabilityIsThatOfTheBrokerUnlessTheTopicHasItsOwn() {
    BrokerConfig unsynced = BrokerConfig.of(Map.of(GOFKA_DURABILITY.name(), "os"));
    assertEquals(Durability.FSYNC, TopicConfig.DEFAULTS.get(TopicConfigs.GOFKA_DURABILITY));
    assertEquals(
        Durability.OS, TopicConfig.of(unsynced, Map.of()).get(TopicConfigs.GOFKA_DURABILITY));
    assertEquals(
        Durability.FSYNC,
        TopicConfig.of(unsynced, Map.of(GOFKA_DURABILITY.name(), "fsync"))
            .get(TopicConfigs.GOFKA_DURABILITY));
    assertEquals(
        1,
        TopicConfigs.validate(Map.of(GOFKA_DURABILITY.name(), "later"), BrokerConfig.DEFAULTS)
            .size());
  }

  private static TopicConfig topic(String name, String value) {
    return TopicConfig.of(BrokerConfig.DEFAULTS, Map.of(name, value));
  }

  @Test
  void delayOfUploadsIsRefusedWithTheAllowedValues() {
    String time = TopicConfigs.KEYS.validate(Map.of("remote.copy.lag.ms", "1000")).get(0).message();
    assertTrue(time.contains("must be 0, because Gofka doesn't delay"), time);
    String bytes =
        TopicConfigs.KEYS.validate(Map.of("remote.copy.lag.bytes", "1")).get(0).message();
    assertTrue(bytes.contains("must be -1 or 0, because Gofka doesn't delay"), bytes);
  }
}
