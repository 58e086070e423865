package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.inheriting;
import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.KeyBuilder.ofLong;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;

import io.gofka.platform.config.TopicConfig.CompressionType;
import io.gofka.platform.config.TopicConfig.Durability;
import io.gofka.platform.config.TopicConfig.TimestampType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The settings of a topic, with the names, defaults and limits of Kafka 4.4. The broker provides
 * the defaults.
 */
public final class TopicConfigs {
  private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
  private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);

  private static final Pattern REPLICAS = Pattern.compile("\\d+:\\d+");

  /** Throttled replicas: all of them, or each as partition and broker. */
  private static final ValueRule THROTTLED_REPLICAS =
      new ValueRule(
          "of partition:broker pairs, or *",
          value ->
              value.equals(List.of("*"))
                  || ((List<?>) value)
                      .stream().allMatch(item -> REPLICAS.matcher((String) item).matches()));

  /** A local retention of -2 means the total retention. */
  static final long SAME_AS_TOTAL = -2;

  private static final KeySection TOPIC_KEYS = new KeySection("Topics");

  public static final ConfigKey<Integer> SEGMENT_BYTES =
      TOPIC_KEYS.add(
          inheriting("segment.bytes", BrokerLogKeys.LOG_SEGMENT_BYTES),
          "Size at which the log continues in a new segment file. Retention and compaction"
              + " work on whole segments, never on the one being written.");

  public static final ConfigKey<Integer> INTERNAL_SEGMENT_BYTES =
      TOPIC_KEYS.add(
          ofInt("internal.segment.bytes", ANY).hidden(),
          "Segment size in place of segment.bytes and without its lower limit. For tests.");

  public static final ConfigKey<Long> SEGMENT_MS =
      TOPIC_KEYS.add(
          ofLong("segment.ms", TimeUnit.DAYS.toMillis(7), atLeast(1))
              .from(BrokerLogKeys.LOG_ROLL_MS)
              .from(BrokerLogKeys.LOG_ROLL_HOURS, HOUR_MS),
          "Time after which the log continues in a new segment file even if the last one"
              + " isn't full, so that retention can delete old records.");

  public static final ConfigKey<Long> SEGMENT_JITTER_MS =
      TOPIC_KEYS.add(
          ofLong("segment.jitter.ms", 0, atLeast(0))
              .from(BrokerLogKeys.LOG_ROLL_JITTER_MS)
              .from(BrokerLogKeys.LOG_ROLL_JITTER_HOURS, HOUR_MS),
          "Upper limit of a random time that is subtracted from segment.ms, so that many logs"
              + " don't start new segments at the same moment.");

  public static final ConfigKey<Integer> INDEX_INTERVAL_BYTES =
      TOPIC_KEYS.add(
          inheriting("index.interval.bytes", BrokerLogKeys.LOG_INDEX_INTERVAL_BYTES),
          "Number of bytes between two entries of the offset index. A smaller value makes"
              + " lookups read less and indexes larger.");

  public static final ConfigKey<Long> FLUSH_MESSAGES =
      TOPIC_KEYS.add(
          inheriting("flush.messages", BrokerLogKeys.LOG_FLUSH_INTERVAL_MESSAGES),
          "With gofka.durability=os, the number of records after which the log is synced to disk"
              + " (fsync). By default the operating system decides when to write.");

  public static final ConfigKey<Long> FLUSH_MS =
      TOPIC_KEYS.add(
          ofLong("flush.ms", Long.MAX_VALUE, atLeast(0))
              .from(BrokerLogKeys.LOG_FLUSH_INTERVAL_MS)
              .from(BrokerLogKeys.LOG_FLUSH_SCHEDULER_INTERVAL_MS),
          "With gofka.durability=os, the time after which appended records are synced to disk"
              + " (fsync). By default the operating system decides when to write.");

  public static final ConfigKey<Durability> GOFKA_DURABILITY =
      TOPIC_KEYS.add(
          inheriting("gofka.durability", BrokerLogKeys.GOFKA_DURABILITY),
          "What an acknowledgement guarantees. fsync: the records are on disk, so they survive a"
              + " power failure. The partitions of a log directory share their syncs. os: the"
              + " operating system has the records, so they survive only a crash of the broker"
              + " process. Not a setting of Apache Kafka.");

  public static final ConfigKey<Long> FILE_DELETE_DELAY_MS =
      TOPIC_KEYS.add(
          inheriting("file.delete.delay.ms", BrokerLogKeys.LOG_SEGMENT_DELETE_DELAY_MS),
          "Time between the removal of a segment from the log and the deletion of its files.");

  public static final ConfigKey<List<String>> CLEANUP_POLICY =
      TOPIC_KEYS.add(
          inheriting("cleanup.policy", BrokerLogKeys.LOG_CLEANUP_POLICY),
          "What happens to old segments. delete: they are deleted by age and size. compact:"
              + " only the last record of each key is kept. Both can be combined; an empty"
              + " value keeps everything.");

  public static final ConfigKey<Long> RETENTION_MS =
      TOPIC_KEYS.add(
          ofLong("retention.ms", TimeUnit.DAYS.toMillis(7), atLeast(-1))
              .from(BrokerLogKeys.LOG_RETENTION_MS)
              .from(BrokerLogKeys.LOG_RETENTION_MINUTES, MINUTE_MS)
              .from(BrokerLogKeys.LOG_RETENTION_HOURS, HOUR_MS),
          "Age at which segments are deleted, if cleanup.policy contains delete; -1 keeps"
              + " them forever.");

  public static final ConfigKey<Long> RETENTION_BYTES =
      TOPIC_KEYS.add(
          inheriting("retention.bytes", BrokerLogKeys.LOG_RETENTION_BYTES),
          "Size of a partition above which its oldest segments are deleted, if cleanup.policy"
              + " contains delete; a negative value means no limit. It applies to each"
              + " partition separately.");

  public static final ConfigKey<Boolean> REMOTE_STORAGE_ENABLE =
      TOPIC_KEYS.add(
          ofBoolean("remote.storage.enable", false),
          "Whether records are uploaded to the brokers' bucket (tiered storage). Not for"
              + " compacted and internal topics.");

  public static final ConfigKey<Long> LOCAL_RETENTION_MS =
      TOPIC_KEYS.add(
          inheriting("local.retention.ms", BrokerLogKeys.LOG_LOCAL_RETENTION_MS),
          "Age up to which uploaded segments also stay on disk; -2 uses retention.ms.");

  public static final ConfigKey<Long> LOCAL_RETENTION_BYTES =
      TOPIC_KEYS.add(
          inheriting("local.retention.bytes", BrokerLogKeys.LOG_LOCAL_RETENTION_BYTES),
          "Size up to which uploaded segments also stay on disk; -2 uses retention.bytes.");

  public static final ConfigKey<Long> GOFKA_REMOTE_UPLOAD_MS =
      TOPIC_KEYS.add(
          ofLong("gofka.remote.upload.ms", HOUR_MS, atLeast(1)),
          "Time after which records are uploaded even if their segment isn't complete and less"
              + " than 128 MiB are waiting. Not a setting of Apache Kafka.");

  public static final ConfigKey<Boolean> REMOTE_LOG_COPY_DISABLE =
      TOPIC_KEYS.add(
          ofBoolean("remote.log.copy.disable", false),
          "Whether uploads are stopped. The records in the bucket stay readable.");

  public static final ConfigKey<Boolean> REMOTE_LOG_DELETE_ON_DISABLE =
      TOPIC_KEYS.add(
          ofBoolean("remote.log.delete.on.disable", false),
          "Whether remote.storage.enable may be set to false, which deletes the topic's records"
              + " in the bucket.");

  public static final ConfigKey<Long> DELETE_RETENTION_MS =
      TOPIC_KEYS.add(
          inheriting("delete.retention.ms", BrokerLogKeys.LOG_CLEANER_DELETE_RETENTION_MS),
          "Time for which compaction keeps tombstones (records without a value), so that"
              + " consumers that started earlier see the deletion.");

  public static final ConfigKey<Long> MIN_COMPACTION_LAG_MS =
      TOPIC_KEYS.add(
          inheriting("min.compaction.lag.ms", BrokerLogKeys.LOG_CLEANER_MIN_COMPACTION_LAG_MS),
          "Minimum age of a record before compaction may remove it.");

  public static final ConfigKey<Long> MAX_COMPACTION_LAG_MS =
      TOPIC_KEYS.add(
          inheriting("max.compaction.lag.ms", BrokerLogKeys.LOG_CLEANER_MAX_COMPACTION_LAG_MS),
          "Maximum age of a record before its log becomes due for compaction.");

  public static final ConfigKey<Double> MIN_CLEANABLE_DIRTY_RATIO =
      TOPIC_KEYS.add(
          inheriting("min.cleanable.dirty.ratio", BrokerLogKeys.LOG_CLEANER_MIN_CLEANABLE_RATIO),
          "Share of a log that is not compacted yet, from 0 to 1, above which it is"
              + " compacted. A smaller value wastes less space and compacts more often.");

  public static final ConfigKey<Integer> MAX_MESSAGE_BYTES =
      TOPIC_KEYS.add(
          inheriting("max.message.bytes", BrokerLogKeys.MESSAGE_MAX_BYTES),
          "Maximum size of a record batch as it is stored, after compression.");

  public static final ConfigKey<Integer> MAX_DECOMPRESSED_MESSAGE_BYTES =
      TOPIC_KEYS.add(
          inheriting(
              "max.decompressed.message.bytes", BrokerLogKeys.MAX_DECOMPRESSED_MESSAGE_BYTES),
          "Maximum size of a single record in a producer's compressed batch, after decompression."
              + " Records that are already stored aren't checked.");

  public static final ConfigKey<TimestampType> MESSAGE_TIMESTAMP_TYPE =
      TOPIC_KEYS.add(
          inheriting("message.timestamp.type", BrokerLogKeys.LOG_MESSAGE_TIMESTAMP_TYPE),
          "Timestamp that records carry. CreateTime: the producer's. LogAppendTime: the"
              + " broker's time at the append.");

  public static final ConfigKey<Long> MESSAGE_TIMESTAMP_BEFORE_MAX_MS =
      TOPIC_KEYS.add(
          inheriting(
              "message.timestamp.before.max.ms", BrokerLogKeys.LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
          "How far a record's timestamp may lie before the broker's clock; older records are"
              + " refused. Ignored with LogAppendTime.");

  public static final ConfigKey<Long> MESSAGE_TIMESTAMP_AFTER_MAX_MS =
      TOPIC_KEYS.add(
          inheriting(
              "message.timestamp.after.max.ms", BrokerLogKeys.LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS),
          "How far a record's timestamp may lie after the broker's clock; later records are"
              + " refused. Ignored with LogAppendTime.");

  public static final ConfigKey<CompressionType> COMPRESSION_TYPE =
      TOPIC_KEYS.add(
          inheriting("compression.type", BrokerLogKeys.COMPRESSION_TYPE),
          "How batches are stored. producer: as the producer sent them. A codec: compressed"
              + " with it. uncompressed: without compression.");

  public static final ConfigKey<Integer> COMPRESSION_GZIP_LEVEL =
      TOPIC_KEYS.add(
          inheriting("compression.gzip.level", BrokerLogKeys.COMPRESSION_GZIP_LEVEL),
          "Compression level when compression.type is gzip.");

  public static final ConfigKey<Integer> COMPRESSION_LZ4_LEVEL =
      TOPIC_KEYS.add(
          inheriting("compression.lz4.level", BrokerLogKeys.COMPRESSION_LZ4_LEVEL),
          "Compression level when compression.type is lz4.");

  public static final ConfigKey<Integer> COMPRESSION_ZSTD_LEVEL =
      TOPIC_KEYS.add(
          inheriting("compression.zstd.level", BrokerLogKeys.COMPRESSION_ZSTD_LEVEL),
          "Compression level when compression.type is zstd.");

  public static final ConfigKey<Integer> MIN_INSYNC_REPLICAS =
      TOPIC_KEYS.add(
          inheriting("min.insync.replicas", BrokerClusterKeys.MIN_INSYNC_REPLICAS),
          "Number of replicas, the leader included, that must have a record before a producer"
              + " with acks=all gets its acknowledgement. With fewer in-sync replicas its"
              + " records are refused. Never more than the partition has replicas.");

  public static final ConfigKey<Boolean> UNCLEAN_LEADER_ELECTION_ENABLE =
      TOPIC_KEYS.add(
          inheriting(
              "unclean.leader.election.enable", BrokerClusterKeys.UNCLEAN_LEADER_ELECTION_ENABLE),
          "Whether a replica that is not in sync may become leader when no other is left."
              + " This loses records.");

  public static final ConfigKey<ThrottledReplicas> LEADER_REPLICATION_THROTTLED_REPLICAS =
      TOPIC_KEYS.add(
          ofList("leader.replication.throttled.replicas", "", THROTTLED_REPLICAS)
              .as(ThrottledReplicas::of),
          "Replicas to which leader.replication.throttled.rate applies, as partition:broker"
              + " pairs; * stands for all.");

  public static final ConfigKey<ThrottledReplicas> FOLLOWER_REPLICATION_THROTTLED_REPLICAS =
      TOPIC_KEYS.add(
          ofList("follower.replication.throttled.replicas", "", THROTTLED_REPLICAS)
              .as(ThrottledReplicas::of),
          "Replicas to which follower.replication.throttled.rate applies, as partition:broker"
              + " pairs; * stands for all.");

  public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_GROUP_ENABLE =
      TOPIC_KEYS.add(
          ofBoolean("errors.deadletterqueue.group.enable", false),
          "Whether share groups may write dead letters to the topic.");

  /** It must follow the declarations. */
  public static final ConfigSet KEYS =
      new ConfigSet(
          "topic",
          List.of(
              TOPIC_KEYS,
              ValidationKeys.SECTION,
              KeysWithoutEffect.of("topic", BrokerRemoteKeys.COPY_LAG_RULES)));

  private TopicConfigs() {}

  /**
   * All mistakes in the overrides of one topic, including conflicts between them; empty when there
   * are none.
   *
   * @param broker provides the settings that the topic doesn't override
   */
  public static List<ConfigError> validate(Map<String, String> overrides, BrokerConfig broker) {
    List<ConfigError> errors = KEYS.validate(overrides);
    return errors.isEmpty() ? conflicts(overrides, broker) : errors;
  }

  /** Conflicts between settings that are allowed one by one. */
  static List<ConfigError> conflicts(Map<String, String> overrides, BrokerConfig broker) {
    List<ConfigError> errors = new ArrayList<>();
    TopicConfig config = TopicConfig.of(broker, overrides);
    if (config.get(MIN_COMPACTION_LAG_MS) > config.get(MAX_COMPACTION_LAG_MS)) {
      errors.add(
          ConfigError.of(
              MIN_COMPACTION_LAG_MS.name(),
              Long.toString(config.get(MIN_COMPACTION_LAG_MS)),
              "at most max.compaction.lag.ms, which is " + config.get(MAX_COMPACTION_LAG_MS)));
    }
    ValidationKeys.addConflicts(overrides, errors);
    if (config.tiered()) {
      List<String> policy = config.get(CLEANUP_POLICY);
      if (policy.contains("compact")) {
        errors.add(
            ConfigError.of(
                CLEANUP_POLICY.name(),
                String.join(",", policy),
                "delete or empty with remote.storage.enable=true, because remote log storage is unsupported for compacted topics"));
      }
      localConflict(config, LOCAL_RETENTION_MS, RETENTION_MS).ifPresent(errors::add);
      localConflict(config, LOCAL_RETENTION_BYTES, RETENTION_BYTES).ifPresent(errors::add);
    }
    return errors;
  }

  private static Optional<ConfigError> localConflict(
      TopicConfig config, ConfigKey<Long> localKey, ConfigKey<Long> totalKey) {
    long local = config.get(localKey);
    long total = config.get(totalKey);
    if (local == SAME_AS_TOTAL || local == total) {
      return Optional.empty();
    }
    boolean paused = config.get(REMOTE_LOG_COPY_DISABLE);
    if (!paused && (total < 0 || (local >= 0 && local < total))) {
      return Optional.empty();
    }
    String name = localKey.name();
    String value = Long.toString(local);
    String limit = totalKey.name() + ", which is " + total;
    if (!paused) {
      return Optional.of(ConfigError.of(name, value, "-2, or from 0 to " + limit));
    }
    String remedy = "while remote.log.copy.disable is true, unset it, or make it equal to " + limit;
    String message = "Invalid value " + value + " for configuration " + name + ": " + remedy;
    return Optional.of(new ConfigError(name, value, remedy, message));
  }
}
