package io.gofka.log.partition;

import static io.gofka.platform.config.BrokerLogKeys.PRODUCER_ID_EXPIRATION_MS;

import io.gofka.common.ClockMoves;
import io.gofka.log.compact.CleaningRules;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.SchemaValidation;
import io.gofka.platform.config.ThrottledReplicas;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.record.RecordRules;
import io.gofka.protocol.record.TimestampType;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import java.util.Optional;

/**
 * The settings of a topic's logs, under Kafka's names. Sizes in bytes, times in ms; -1 means "no
 * limit" as in Kafka, {@link Long#MAX_VALUE} means "never".
 *
 * @param segmentJitterMs {@code segmentMs} is reduced by up to this time, differently for each log,
 *     so that they don't all roll at once
 * @param localRetentionBytes with {@code localRetentionMs}, replaces the retention on the disks of
 *     a tiered topic
 * @param uploadMs how long records of a tiered topic wait for their upload, at most
 * @param delete whether old segments are deleted by age and size
 * @param compact whether only the last record of each key is kept
 * @param cleaning settings for compaction
 * @param rules requirements for the topic's batches
 * @param flushMessages once this many records are not synced, an append is answered only after a
 *     sync
 * @param fsync whether records have to be synced before their append is answered and before they
 *     can be read
 * @param producerIdExpirationMs how long the sequence numbers of an inactive producer are
 *     remembered
 * @param leaderThrottled replicas for which the leader's replication quota applies while they are
 *     not in sync
 * @param followerThrottled the same for the followers' quota
 * @param moves of the broker's clock: records are as much older as it was moved after their write
 */
public record LogConfig(
    int segmentBytes,
    long segmentMs,
    long segmentJitterMs,
    int indexIntervalBytes,
    long retentionBytes,
    long retentionMs,
    long localRetentionBytes,
    long localRetentionMs,
    long uploadMs,
    boolean copyDisabled,
    boolean delete,
    boolean compact,
    CleaningRules cleaning,
    RecordRules rules,
    Optional<SchemaValidation> validation,
    int minInsyncReplicas,
    long flushMessages,
    long flushMs,
    boolean fsync,
    long fileDeleteDelayMs,
    long producerIdExpirationMs,
    ThrottledReplicas leaderThrottled,
    ThrottledReplicas followerThrottled,
    ClockMoves moves) {

  /** The defaults of all settings. */
  public static final LogConfig DEFAULT =
      of(TopicConfig.DEFAULTS, BrokerConfig.DEFAULTS.get(PRODUCER_ID_EXPIRATION_MS));

  public static LogConfig of(TopicConfig topic, long producerIdExpirationMs) {
    return of(topic, producerIdExpirationMs, ClockMoves.NONE);
  }

  public static LogConfig of(TopicConfig topic, long producerIdExpirationMs, ClockMoves moves) {
    return new LogConfig(
        topic.segmentBytes(),
        topic.get(TopicConfigs.SEGMENT_MS),
        topic.get(TopicConfigs.SEGMENT_JITTER_MS),
        topic.get(TopicConfigs.INDEX_INTERVAL_BYTES),
        topic.get(TopicConfigs.RETENTION_BYTES),
        topic.get(TopicConfigs.RETENTION_MS),
        topic.localRetentionBytes(),
        topic.localRetentionMs(),
        topic.get(TopicConfigs.GOFKA_REMOTE_UPLOAD_MS),
        topic.get(TopicConfigs.REMOTE_LOG_COPY_DISABLE),
        topic.deletes(),
        topic.compacts(),
        new CleaningRules(
            topic.get(TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO),
            topic.get(TopicConfigs.MIN_COMPACTION_LAG_MS),
            topic.get(TopicConfigs.MAX_COMPACTION_LAG_MS),
            topic.get(TopicConfigs.DELETE_RETENTION_MS)),
        new RecordRules(
            topic.get(TopicConfigs.MAX_MESSAGE_BYTES),
            topic.get(TopicConfigs.MAX_DECOMPRESSED_MESSAGE_BYTES),
            topic.compacts(),
            topic.get(TopicConfigs.MESSAGE_TIMESTAMP_TYPE) == TopicConfig.TimestampType.CREATE_TIME
                ? TimestampType.CREATE_TIME
                : TimestampType.LOG_APPEND_TIME,
            topic.get(TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
            topic.get(TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS),
            compression(topic)),
        topic.validation(),
        topic.get(TopicConfigs.MIN_INSYNC_REPLICAS),
        topic.get(TopicConfigs.FLUSH_MESSAGES),
        topic.get(TopicConfigs.FLUSH_MS),
        topic.get(TopicConfigs.GOFKA_DURABILITY) == TopicConfig.Durability.FSYNC,
        topic.get(TopicConfigs.FILE_DELETE_DELAY_MS),
        producerIdExpirationMs,
        topic.get(TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS),
        topic.get(TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS),
        moves);
  }

  private static Optional<Compression> compression(TopicConfig topic) {
    return switch (topic.get(TopicConfigs.COMPRESSION_TYPE)) {
      case PRODUCER -> Optional.empty();
      case UNCOMPRESSED -> Optional.of(Compression.NONE);
      case GZIP ->
          Optional.of(new Compression(Codec.GZIP, topic.get(TopicConfigs.COMPRESSION_GZIP_LEVEL)));
      case SNAPPY -> Optional.of(Compression.of(Codec.SNAPPY));
      case LZ4 ->
          Optional.of(new Compression(Codec.LZ4, topic.get(TopicConfigs.COMPRESSION_LZ4_LEVEL)));
      case ZSTD ->
          Optional.of(new Compression(Codec.ZSTD, topic.get(TopicConfigs.COMPRESSION_ZSTD_LEVEL)));
    };
  }

  /** Whether no record is acknowledged before it is durable. */
  public boolean syncsEachRecord() {
    return fsync || flushMessages == 1;
  }

  public LogConfig withFsync() {
    return new LogConfig(
        segmentBytes,
        segmentMs,
        segmentJitterMs,
        indexIntervalBytes,
        retentionBytes,
        retentionMs,
        localRetentionBytes,
        localRetentionMs,
        uploadMs,
        copyDisabled,
        delete,
        compact,
        cleaning,
        rules,
        validation,
        minInsyncReplicas,
        flushMessages,
        flushMs,
        true,
        fileDeleteDelayMs,
        producerIdExpirationMs,
        leaderThrottled,
        followerThrottled,
        moves);
  }

  /** Whether records are synced because of the topic's settings. */
  public boolean asksForSyncs() {
    return fsync || flushMessages != Long.MAX_VALUE || flushMs != Long.MAX_VALUE;
  }
}
