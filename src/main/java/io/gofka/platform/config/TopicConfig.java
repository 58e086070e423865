package io.gofka.platform.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * The effective settings of one topic: its overrides, and its broker's settings for all others.
 * Names and meanings are those of the keys in {@link TopicConfigs}.
 *
 * @param segmentBytes size at which a new segment is started
 * @param retentionMs age at which segments are deleted, -1 for never
 * @param retentionBytes size of a partition above which segments are deleted, negative for no limit
 * @param compacts whether the cleanup policy contains compact
 * @param deletes whether the cleanup policy contains delete; it may contain neither
 * @param maxMessageBytes largest record batch as it is stored
 */
public record TopicConfig(
    int segmentBytes,
    long segmentMs,
    long segmentJitterMs,
    int segmentIndexBytes,
    int indexIntervalBytes,
    boolean preallocate,
    long flushMessages,
    long flushMs,
    Durability durability,
    long fileDeleteDelayMs,
    boolean compacts,
    boolean deletes,
    long retentionMs,
    long retentionBytes,
    long deleteRetentionMs,
    long minCompactionLagMs,
    long maxCompactionLagMs,
    double minCleanableDirtyRatio,
    int maxMessageBytes,
    TimestampType timestampType,
    long timestampBeforeMaxMs,
    long timestampAfterMaxMs,
    CompressionType compressionType,
    int gzipLevel,
    int lz4Level,
    int zstdLevel,
    int minInsyncReplicas,
    boolean uncleanLeaderElectionEnable,
    ThrottledReplicas leaderReplicationThrottledReplicas,
    ThrottledReplicas followerReplicationThrottledReplicas,
    boolean errorsDeadletterqueueGroupEnable) {

  /** Where the timestamp of a record comes from. */
  public enum TimestampType {
    CREATE_TIME,
    LOG_APPEND_TIME
  }

  /** What an acknowledgement guarantees. */
  public enum Durability {
    /** The operating system has the records: they survive a crash of the process. */
    OS,
    /** The records are on disk: they survive a power failure. */
    FSYNC
  }

  /** How batches are stored; {@link #PRODUCER} keeps the producer's compression. */
  public enum CompressionType {
    PRODUCER,
    UNCOMPRESSED,
    GZIP,
    SNAPPY,
    LZ4,
    ZSTD
  }

  /** The settings of a topic without overrides, with Kafka's defaults. */
  public static final TopicConfig DEFAULTS = of(BrokerConfig.DEFAULTS, Map.of());

  /**
   * @param overrides of the topic. One that isn't allowed is ignored: a stored value must not
   *     prevent a broker from starting.
   */
  public static TopicConfig of(BrokerConfig broker, Map<String, String> overrides) {
    return of(name -> value(TopicConfigs.KEYS.get(name), broker, overrides));
  }

  private static TopicConfig of(Function<String, Object> value) {
    List<?> cleanupPolicy = (List<?>) value.apply("cleanup.policy");
    Object internalSegmentBytes = value.apply("internal.segment.bytes");
    return new TopicConfig(
        (Integer)
            (internalSegmentBytes == null ? value.apply("segment.bytes") : internalSegmentBytes),
        (Long) value.apply("segment.ms"),
        (Long) value.apply("segment.jitter.ms"),
        (Integer) value.apply("segment.index.bytes"),
        (Integer) value.apply("index.interval.bytes"),
        (Boolean) value.apply("preallocate"),
        (Long) value.apply("flush.messages"),
        (Long) value.apply("flush.ms"),
        Durability.valueOf(((String) value.apply(GofkaKeys.DURABILITY)).toUpperCase(Locale.ROOT)),
        (Long) value.apply("file.delete.delay.ms"),
        cleanupPolicy.contains("compact"),
        cleanupPolicy.contains("delete"),
        (Long) value.apply("retention.ms"),
        (Long) value.apply("retention.bytes"),
        (Long) value.apply("delete.retention.ms"),
        (Long) value.apply("min.compaction.lag.ms"),
        (Long) value.apply("max.compaction.lag.ms"),
        (Double) value.apply("min.cleanable.dirty.ratio"),
        (Integer) value.apply("max.message.bytes"),
        value.apply("message.timestamp.type").equals("CreateTime")
            ? TimestampType.CREATE_TIME
            : TimestampType.LOG_APPEND_TIME,
        (Long) value.apply("message.timestamp.before.max.ms"),
        (Long) value.apply("message.timestamp.after.max.ms"),
        CompressionType.valueOf(
            ((String) value.apply("compression.type")).toUpperCase(Locale.ROOT)),
        (Integer) value.apply("compression.gzip.level"),
        (Integer) value.apply("compression.lz4.level"),
        (Integer) value.apply("compression.zstd.level"),
        (Integer) value.apply("min.insync.replicas"),
        (Boolean) value.apply("unclean.leader.election.enable"),
        ThrottledReplicas.of((List<?>) value.apply("leader.replication.throttled.replicas")),
        ThrottledReplicas.of((List<?>) value.apply("follower.replication.throttled.replicas")),
        (Boolean) value.apply(DeadLetterKeys.TOPIC_ENABLE));
  }

  /** The effective value, null when there is none. */
  private static Object value(ConfigKey key, BrokerConfig broker, Map<String, String> overrides) {
    String override = overrides.get(key.name());
    if (override != null && key.check(override).isEmpty()) {
      return key.parse(override);
    }
    return broker.inheritedText(key).map(key.type()::parse).orElse(null);
  }
}
