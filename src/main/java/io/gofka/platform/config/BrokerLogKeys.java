package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofDouble;
import static io.gofka.platform.config.KeyBuilder.ofDurationMs;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.KeyBuilder.ofLong;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.between;
import static io.gofka.platform.config.ValueRule.fraction;
import static io.gofka.platform.config.ValueRule.oneOf;
import static io.gofka.platform.config.ValueRule.someOf;

import io.gofka.platform.config.TopicConfig.CompressionType;
import io.gofka.platform.config.TopicConfig.Durability;
import io.gofka.platform.config.TopicConfig.TimestampType;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Broker settings for logs: defaults of topic settings, and disk settings. */
public final class BrokerLogKeys {
  private static final int LARGEST_ARRAY_BYTES = Integer.MAX_VALUE - 8;

  public static final int MIN_SEGMENT_BYTES = 1 << 20;

  /** As in Kafka, every negative value means -1. */
  private static final ValueRule LIMITED_OR_NOT =
      new ValueRule("at least 1, or -1 for no limit", value -> ((Number) value).longValue() != 0);

  static final KeySection SEGMENT_KEYS = new KeySection("Log: segments and disk");

  public static final ConfigKey<List<String>> LOG_DIR =
      SEGMENT_KEYS.add(
          ofList("log.dir", "./data", ANY.nonEmpty()),
          "Directories of the partitions when log.dirs is not set.");

  public static final ConfigKey<List<String>> LOG_DIRS =
      SEGMENT_KEYS.add(
          ofList("log.dirs", null, ANY.nonEmpty()),
          "Directories of the partitions, separated by commas. A new partition is placed in"
              + " the one with the fewest partitions. Default: server.data_dir.");

  public static final ConfigKey<CordonedDirs> CORDONED_LOG_DIRS =
      SEGMENT_KEYS.add(
          ofList("cordoned.log.dirs", "", CordonedDirs.RULE).as(CordonedDirs::new).perBroker(),
          "Absolute paths of log directories that get no new partitions; * for all. A broker whose"
              + " directories are all cordoned gets no new replicas.");

  public static final ConfigKey<Integer> LOG_SEGMENT_BYTES =
      SEGMENT_KEYS.add(
          ofInt("log.segment.bytes", 1 << 30, atLeast(MIN_SEGMENT_BYTES)).clusterWide(),
          "Default of the topic setting segment.bytes.");

  public static final ConfigKey<Long> LOG_ROLL_MS =
      SEGMENT_KEYS.add(
          ofLong("log.roll.ms", atLeast(1)).clusterWide(),
          "Default of the topic setting segment.ms. It takes precedence over log.roll.hours.");

  public static final ConfigKey<Integer> LOG_ROLL_HOURS =
      SEGMENT_KEYS.add(
          ofInt("log.roll.hours", 168, atLeast(1)),
          "Default of the topic setting segment.ms, when log.roll.ms is not set.");

  public static final ConfigKey<Long> LOG_ROLL_JITTER_MS =
      SEGMENT_KEYS.add(
          ofLong("log.roll.jitter.ms", atLeast(0)).clusterWide(),
          "Default of the topic setting segment.jitter.ms. It takes precedence over"
              + " log.roll.jitter.hours.");

  public static final ConfigKey<Integer> LOG_ROLL_JITTER_HOURS =
      SEGMENT_KEYS.add(
          ofInt("log.roll.jitter.hours", 0, atLeast(0)),
          "Default of the topic setting segment.jitter.ms, when log.roll.jitter.ms is not set.");

  public static final ConfigKey<Integer> LOG_INDEX_INTERVAL_BYTES =
      SEGMENT_KEYS.add(
          ofInt("log.index.interval.bytes", 4096, atLeast(0)).clusterWide(),
          "Default of the topic setting index.interval.bytes.");

  public static final ConfigKey<Long> LOG_SEGMENT_DELETE_DELAY_MS =
      SEGMENT_KEYS.add(
          ofLong("log.segment.delete.delay.ms", 60_000, atLeast(0)).clusterWide(),
          "Default of the topic setting file.delete.delay.ms.");

  public static final ConfigKey<Long> LOG_FLUSH_INTERVAL_MESSAGES =
      SEGMENT_KEYS.add(
          ofLong("log.flush.interval.messages", Long.MAX_VALUE, atLeast(1)).clusterWide(),
          "Default of the topic setting flush.messages.");

  public static final ConfigKey<Long> LOG_FLUSH_INTERVAL_MS =
      SEGMENT_KEYS.add(
          ofLong("log.flush.interval.ms", atLeast(0)).clusterWide(),
          "Default of the topic setting flush.ms. If it is not set,"
              + " log.flush.scheduler.interval.ms is used.");

  public static final ConfigKey<Durability> GOFKA_DURABILITY =
      SEGMENT_KEYS.add(
          ofText("gofka.durability", "fsync", oneOf("os", "fsync"))
              .as(text -> Durability.valueOf(text.toUpperCase(Locale.ROOT)))
              .clusterWide(),
          "Default of the topic setting gofka.durability; also for committed offsets. Not a"
              + " setting of Apache Kafka.");

  public static final ConfigKey<Long> LOG_SCRUB_INTERVAL_MS =
      SEGMENT_KEYS.add(
          ofDurationMs("gofka.log.scrub.interval.ms", TimeUnit.DAYS.toMillis(7), atLeast(1_000)),
          "Time after which each replica is read from the disk again, to find and repair damage."
              + " Not a setting of Apache Kafka.");

  public static final ConfigKey<Long> LOG_SCRUB_BYTES_PER_SECOND =
      SEGMENT_KEYS.add(
          ofLong("gofka.log.scrub.bytes.per.second", 16 << 20, atLeast(1 << 16)),
          "Maximum rate at which a broker reads for that. The default covers 10 TB in a week. Not"
              + " a setting of Apache Kafka.");

  public static final ConfigKey<Long> LOG_FLUSH_SCHEDULER_INTERVAL_MS =
      SEGMENT_KEYS.add(
          ofLong("log.flush.scheduler.interval.ms", Long.MAX_VALUE, atLeast(0)),
          "Time between checks for logs that are due for an fsync.");

  static final KeySection CLEANUP_KEYS = new KeySection("Log: retention and cleanup");

  public static final ConfigKey<List<String>> LOG_CLEANUP_POLICY =
      CLEANUP_KEYS.add(
          ofList("log.cleanup.policy", "delete", someOf("compact", "delete")).clusterWide(),
          "Default of the topic setting cleanup.policy.");

  public static final ConfigKey<Boolean> GOFKA_RECOVERY_HOLD =
      CLEANUP_KEYS.add(
          ofBoolean("gofka.recovery.hold", false).clusterWide(),
          "Pauses retention, compaction, mirrors and automatic unclean elections. A recovery of the"
              + " metadata sets it for all brokers, since the recovered settings may be outdated. Not a"
              + " setting of Apache Kafka.");

  public static final ConfigKey<Long> LOG_RETENTION_MS =
      CLEANUP_KEYS.add(
          ofLong("log.retention.ms", LIMITED_OR_NOT).clusterWide(),
          "Default of the topic setting retention.ms. It takes precedence over"
              + " log.retention.minutes.");

  public static final ConfigKey<Integer> LOG_RETENTION_MINUTES =
      CLEANUP_KEYS.add(
          ofInt("log.retention.minutes", LIMITED_OR_NOT),
          "Default of the topic setting retention.ms, when log.retention.ms is not set. It"
              + " takes precedence over log.retention.hours.");

  public static final ConfigKey<Integer> LOG_RETENTION_HOURS =
      CLEANUP_KEYS.add(
          ofInt("log.retention.hours", 168, LIMITED_OR_NOT),
          "Default of the topic setting retention.ms, when neither log.retention.ms nor"
              + " log.retention.minutes is set.");

  public static final ConfigKey<Long> LOG_RETENTION_BYTES =
      CLEANUP_KEYS.add(
          ofLong("log.retention.bytes", -1, ANY).clusterWide(),
          "Default of the topic setting retention.bytes.");

  public static final ConfigKey<Long> LOG_LOCAL_RETENTION_MS =
      CLEANUP_KEYS.add(
          ofLong("log.local.retention.ms", -2, atLeast(-2)).clusterWide(),
          "Default of the topic setting local.retention.ms.");

  public static final ConfigKey<Long> LOG_LOCAL_RETENTION_BYTES =
      CLEANUP_KEYS.add(
          ofLong("log.local.retention.bytes", -2, atLeast(-2)).clusterWide(),
          "Default of the topic setting local.retention.bytes.");

  public static final ConfigKey<Long> LOG_RETENTION_CHECK_INTERVAL_MS =
      CLEANUP_KEYS.add(
          ofDurationMs("log.retention.check.interval.ms", TimeUnit.MINUTES.toMillis(5), atLeast(1)),
          "Time between checks for segments that are due for deletion.");

  static final KeySection CLEANER_KEYS = new KeySection("Log: compaction");

  public static final ConfigKey<Boolean> LOG_CLEANER_ENABLE =
      CLEANER_KEYS.add(ofBoolean("log.cleaner.enable", true), "Whether logs are compacted at all.");

  public static final ConfigKey<Integer> LOG_CLEANER_THREADS =
      CLEANER_KEYS.add(
          ofInt("log.cleaner.threads", 1, atLeast(0)).clusterWide(),
          "Number of logs that are compacted at the same time.");

  public static final ConfigKey<Long> LOG_CLEANER_BACKOFF_MS =
      CLEANER_KEYS.add(
          ofDurationMs("log.cleaner.backoff.ms", 15_000, atLeast(0)).clusterWide(),
          "Time until the next check when there was no log to compact.");

  public static final ConfigKey<Long> LOG_CLEANER_DEDUPE_BUFFER_SIZE =
      CLEANER_KEYS.add(
          ofLong("log.cleaner.dedupe.buffer.size", 128 << 20, atLeast(1)).clusterWide(),
          "Memory, in bytes, for the keys of the logs under compaction, for all threads"
              + " together. Gofka uses at most a quarter of the heap for it.");

  public static final ConfigKey<Double> LOG_CLEANER_IO_BUFFER_LOAD_FACTOR =
      CLEANER_KEYS.add(
          ofDouble("log.cleaner.io.buffer.load.factor", 0.9, ANY)
              .as(factor -> Math.max(0, Math.min(1, factor)))
              .clusterWide(),
          "How full the memory for keys may get, from 0 to 1.");

  public static final ConfigKey<Integer> LOG_CLEANER_IO_BUFFER_SIZE =
      CLEANER_KEYS.add(
          ofInt("log.cleaner.io.buffer.size", 512 << 10, atLeast(0)).clusterWide(),
          "Memory, in bytes, for reading and writing during compaction, for all threads"
              + " together.");

  public static final ConfigKey<Double> LOG_CLEANER_IO_MAX_BYTES_PER_SECOND =
      CLEANER_KEYS.add(
          ofDouble("log.cleaner.io.max.bytes.per.second", Double.MAX_VALUE, ANY).clusterWide(),
          "Maximum rate at which compaction reads and writes.");

  public static final ConfigKey<Long> LOG_CLEANER_DELETE_RETENTION_MS =
      CLEANER_KEYS.add(
          ofLong("log.cleaner.delete.retention.ms", TimeUnit.DAYS.toMillis(1), atLeast(0))
              .clusterWide(),
          "Default of the topic setting delete.retention.ms.");

  public static final ConfigKey<Long> LOG_CLEANER_MIN_COMPACTION_LAG_MS =
      CLEANER_KEYS.add(
          ofLong("log.cleaner.min.compaction.lag.ms", 0, atLeast(0)).clusterWide(),
          "Default of the topic setting min.compaction.lag.ms.");

  public static final ConfigKey<Long> LOG_CLEANER_MAX_COMPACTION_LAG_MS =
      CLEANER_KEYS.add(
          ofLong("log.cleaner.max.compaction.lag.ms", Long.MAX_VALUE, atLeast(1)).clusterWide(),
          "Default of the topic setting max.compaction.lag.ms.");

  public static final ConfigKey<Double> LOG_CLEANER_MIN_CLEANABLE_RATIO =
      CLEANER_KEYS.add(
          ofDouble("log.cleaner.min.cleanable.ratio", 0.5, fraction(0, 1)).clusterWide(),
          "Default of the topic setting min.cleanable.dirty.ratio.");

  static final KeySection RECORD_KEYS = new KeySection("Log: records");

  public static final ConfigKey<Integer> MESSAGE_MAX_BYTES =
      RECORD_KEYS.add(
          ofInt("message.max.bytes", 1024 * 1024 + 12, atLeast(0)).clusterWide(),
          "Default of the topic setting max.message.bytes.");

  static final ConfigKey<Integer> MAX_DECOMPRESSED_MESSAGE_BYTES =
      RECORD_KEYS.add(
          ofInt(
                  "max.decompressed.message.bytes",
                  LARGEST_ARRAY_BYTES,
                  between(1, LARGEST_ARRAY_BYTES))
              .clusterWide(),
          "Default of the topic setting max.decompressed.message.bytes.");

  public static final ConfigKey<TimestampType> LOG_MESSAGE_TIMESTAMP_TYPE =
      RECORD_KEYS.add(
          ofText("log.message.timestamp.type", "CreateTime", oneOf("CreateTime", "LogAppendTime"))
              .as(
                  text ->
                      text.equals("CreateTime")
                          ? TimestampType.CREATE_TIME
                          : TimestampType.LOG_APPEND_TIME)
              .clusterWide(),
          "Default of the topic setting message.timestamp.type.");

  public static final ConfigKey<Long> LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS =
      RECORD_KEYS.add(
          ofLong("log.message.timestamp.before.max.ms", Long.MAX_VALUE, atLeast(0)).clusterWide(),
          "Default of the topic setting message.timestamp.before.max.ms.");

  public static final ConfigKey<Long> LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS =
      RECORD_KEYS.add(
          ofLong("log.message.timestamp.after.max.ms", TimeUnit.HOURS.toMillis(1), atLeast(0))
              .clusterWide(),
          "Default of the topic setting message.timestamp.after.max.ms.");

  public static final ConfigKey<CompressionType> COMPRESSION_TYPE =
      RECORD_KEYS.add(
          ofText(
                  "compression.type",
                  "producer",
                  oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"))
              .as(text -> CompressionType.valueOf(text.toUpperCase(Locale.ROOT)))
              .clusterWide(),
          "Default of the topic setting compression.type.");

  public static final ConfigKey<Integer> COMPRESSION_GZIP_LEVEL =
      RECORD_KEYS.add(
          ofInt("compression.gzip.level", -1, between(1, 9).or(-1, "for zlib's own default"))
              .clusterWide(),
          "Default of the topic setting compression.gzip.level.");

  public static final ConfigKey<Integer> COMPRESSION_LZ4_LEVEL =
      RECORD_KEYS.add(
          ofInt("compression.lz4.level", 9, between(1, 17)).clusterWide(),
          "Default of the topic setting compression.lz4.level.");

  public static final ConfigKey<Integer> COMPRESSION_ZSTD_LEVEL =
      RECORD_KEYS.add(
          ofInt("compression.zstd.level", 3, between(-131072, 22)).clusterWide(),
          "Default of the topic setting compression.zstd.level.");

  public static final ConfigKey<Integer> PRODUCER_ID_EXPIRATION_MS =
      RECORD_KEYS.add(
          ofInt("producer.id.expiration.ms", 86_400_000, atLeast(1)).clusterWide(),
          "Time after its last batch for which a partition remembers the sequence numbers of"
              + " an idempotent producer.");

  private BrokerLogKeys() {}
}
