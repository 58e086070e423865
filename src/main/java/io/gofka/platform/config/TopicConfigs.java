package io.gofka.platform.config;

import static io.gofka.platform.config.ConfigKey.ofBoolean;
import static io.gofka.platform.config.ConfigKey.ofInt;
import static io.gofka.platform.config.ConfigKey.ofLong;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.between;
import static io.gofka.platform.config.ValueRule.fraction;
import static io.gofka.platform.config.ValueRule.oneOf;
import static io.gofka.platform.config.ValueRule.someOf;

import io.gofka.platform.config.ConfigKey.Inherited;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The settings of a topic, with the names, defaults and limits of Kafka 4.3. The broker provides
 * the defaults.
 */
public final class TopicConfigs {
  public static final int MIN_SEGMENT_BYTES = 1 << 20;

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

  public static final ConfigSet KEYS = new ConfigSet("topic", definitions());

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
    if (config.minCompactionLagMs() > config.maxCompactionLagMs()) {
      errors.add(
          ConfigError.of(
              "min.compaction.lag.ms",
              Long.toString(config.minCompactionLagMs()),
              "at most max.compaction.lag.ms, which is " + config.maxCompactionLagMs()));
    }
    if (Boolean.parseBoolean(overrides.getOrDefault("remote.storage.enable", "false").trim())) {
      errors.add(
          ConfigError.of(
              "remote.storage.enable",
              "true",
              "false, because this release has no tiered storage"));
    }
    return errors;
  }

  private static List<ConfigKey> definitions() {
    List<ConfigKey> keys = new ArrayList<>();
    keys.addAll(segments());
    keys.addAll(cleanup());
    keys.addAll(records());
    keys.addAll(replication());
    keys.addAll(tieredStorage());
    return keys;
  }

  private static List<ConfigKey> segments() {
    return List.of(
        ofInt(
                "segment.bytes",
                1 << 30,
                atLeast(MIN_SEGMENT_BYTES),
                "Size at which the log continues in a new segment file. Retention and compaction"
                    + " work on whole segments, never on the one being written.")
            .from("log.segment.bytes"),
        ConfigKey.of(
                ConfigType.INT,
                "internal.segment.bytes",
                null,
                "Segment size in place of segment.bytes and without its lower limit. For tests.")
            .hidden(),
        ofLong(
                "segment.ms",
                TimeUnit.DAYS.toMillis(7),
                atLeast(1),
                "Time after which the log continues in a new segment file even if the last one"
                    + " isn't full, so that retention can delete old records.")
            .from(
                List.of(new Inherited("log.roll.ms", 1), new Inherited("log.roll.hours", HOUR_MS))),
        ofLong(
                "segment.jitter.ms",
                0,
                atLeast(0),
                "Upper limit of a random time that is subtracted from segment.ms, so that many logs"
                    + " don't start new segments at the same moment.")
            .from(
                List.of(
                    new Inherited("log.roll.jitter.ms", 1),
                    new Inherited("log.roll.jitter.hours", HOUR_MS))),
        ofInt(
                "segment.index.bytes",
                10 << 20,
                atLeast(4),
                "Maximum size of the index of a segment. A full index starts a new segment.")
            .from("log.index.size.max.bytes")
            .withoutEffect(NoEffect.GROWING_FILES),
        ofInt(
                "index.interval.bytes",
                4096,
                atLeast(0),
                "Number of bytes between two entries of the offset index. A smaller value makes"
                    + " lookups read less and indexes larger.")
            .from("log.index.interval.bytes"),
        ofBoolean("preallocate", false, "Whether a new segment file is created at its full size.")
            .from("log.preallocate")
            .withoutEffect(NoEffect.GROWING_FILES),
        ofLong(
                "flush.messages",
                Long.MAX_VALUE,
                atLeast(1),
                "Number of records after which the log is synced to disk (fsync). By default the"
                    + " operating system decides when to write.")
            .from("log.flush.interval.messages"),
        ofLong(
                "flush.ms",
                Long.MAX_VALUE,
                atLeast(0),
                "Time after which appended records are synced to disk (fsync). By default the"
                    + " operating system decides when to write.")
            .from("log.flush.interval.ms", "log.flush.scheduler.interval.ms"),
        ConfigKey.of(
                ConfigType.STRING,
                GofkaKeys.DURABILITY,
                "os",
                "What an acknowledgement guarantees. os: the operating system has the records, so"
                    + " they survive a crash of the broker process. fsync: the records are on disk,"
                    + " so they survive a power failure. Appends that arrive at the same time share"
                    + " one fsync. Not a setting of Apache Kafka.")
            .allowing(oneOf("os", "fsync"))
            .from(GofkaKeys.DURABILITY),
        DeadLetterKeys.ofTopics(),
        ofLong(
                "file.delete.delay.ms",
                60_000,
                atLeast(0),
                "Time between the removal of a segment from the log and the deletion of its files.")
            .from("log.segment.delete.delay.ms"));
  }

  private static List<ConfigKey> cleanup() {
    return List.of(
        ConfigKey.of(
                ConfigType.LIST,
                "cleanup.policy",
                "delete",
                "What happens to old segments. delete: they are deleted by age and size. compact:"
                    + " only the last record of each key is kept. Both can be combined; an empty"
                    + " value keeps everything.")
            .allowing(someOf("compact", "delete"))
            .from("log.cleanup.policy"),
        ofLong(
                "retention.ms",
                TimeUnit.DAYS.toMillis(7),
                atLeast(-1),
                "Age at which segments are deleted, if cleanup.policy contains delete; -1 keeps"
                    + " them forever.")
            .from(
                List.of(
                    new Inherited("log.retention.ms", 1),
                    new Inherited("log.retention.minutes", MINUTE_MS),
                    new Inherited("log.retention.hours", HOUR_MS))),
        ofLong(
                "retention.bytes",
                -1,
                ANY,
                "Size of a partition above which its oldest segments are deleted, if cleanup.policy"
                    + " contains delete; a negative value means no limit. It applies to each"
                    + " partition separately.")
            .from("log.retention.bytes"),
        ofLong(
                "delete.retention.ms",
                TimeUnit.DAYS.toMillis(1),
                atLeast(0),
                "Time for which compaction keeps tombstones (records without a value), so that"
                    + " consumers that started earlier see the deletion.")
            .from("log.cleaner.delete.retention.ms"),
        ofLong(
                "min.compaction.lag.ms",
                0,
                atLeast(0),
                "Minimum age of a record before compaction may remove it.")
            .from("log.cleaner.min.compaction.lag.ms"),
        ofLong(
                "max.compaction.lag.ms",
                Long.MAX_VALUE,
                atLeast(1),
                "Maximum age of a record before its log becomes due for compaction.")
            .from("log.cleaner.max.compaction.lag.ms"),
        ConfigKey.of(
                ConfigType.DOUBLE,
                "min.cleanable.dirty.ratio",
                "0.5",
                "Share of a log that is not compacted yet, from 0 to 1, above which it is"
                    + " compacted. A smaller value wastes less space and compacts more often.")
            .allowing(fraction(0, 1))
            .from("log.cleaner.min.cleanable.ratio"));
  }

  private static List<ConfigKey> records() {
    return List.of(
        ofInt(
                "max.message.bytes",
                1024 * 1024 + 12,
                atLeast(0),
                "Maximum size of a record batch as it is stored, after compression.")
            .from("message.max.bytes"),
        ConfigKey.of(
                ConfigType.STRING,
                "message.timestamp.type",
                "CreateTime",
                "Timestamp that records carry. CreateTime: the producer's. LogAppendTime: the"
                    + " broker's time at the append.")
            .allowing(oneOf("CreateTime", "LogAppendTime"))
            .from("log.message.timestamp.type"),
        ofLong(
                "message.timestamp.before.max.ms",
                Long.MAX_VALUE,
                atLeast(0),
                "How far a record's timestamp may lie before the broker's clock; older records are"
                    + " refused. Ignored with LogAppendTime.")
            .from("log.message.timestamp.before.max.ms"),
        ofLong(
                "message.timestamp.after.max.ms",
                HOUR_MS,
                atLeast(0),
                "How far a record's timestamp may lie after the broker's clock; later records are"
                    + " refused. Ignored with LogAppendTime.")
            .from("log.message.timestamp.after.max.ms"),
        ConfigKey.of(
                ConfigType.STRING,
                "compression.type",
                "producer",
                "How batches are stored. producer: as the producer sent them. A codec: compressed"
                    + " with it. uncompressed: without compression.")
            .allowing(oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"))
            .from("compression.type"),
        ofInt(
                "compression.gzip.level",
                -1,
                between(1, 9).or(-1, "for zlib's own default"),
                "Compression level when compression.type is gzip.")
            .from("compression.gzip.level"),
        ofInt(
                "compression.lz4.level",
                9,
                between(1, 17),
                "Compression level when compression.type is lz4.")
            .from("compression.lz4.level"),
        ofInt(
                "compression.zstd.level",
                3,
                between(-131072, 22),
                "Compression level when compression.type is zstd.")
            .from("compression.zstd.level"));
  }

  private static List<ConfigKey> replication() {
    return List.of(
        ofInt(
                "min.insync.replicas",
                1,
                atLeast(1),
                "Number of replicas, the leader included, that must have a record before a producer"
                    + " with acks=all gets its acknowledgement. With fewer in-sync replicas its"
                    + " records are refused. Never more than the partition has replicas.")
            .from("min.insync.replicas"),
        ofBoolean(
                "unclean.leader.election.enable",
                false,
                "Whether a replica that is not in sync may become leader when no other is left."
                    + " This loses records.")
            .from("unclean.leader.election.enable"),
        ConfigKey.of(
                ConfigType.LIST,
                "leader.replication.throttled.replicas",
                "",
                "Replicas to which leader.replication.throttled.rate applies, as partition:broker"
                    + " pairs; * stands for all.")
            .allowing(THROTTLED_REPLICAS),
        ConfigKey.of(
                ConfigType.LIST,
                "follower.replication.throttled.replicas",
                "",
                "Replicas to which follower.replication.throttled.rate applies, as partition:broker"
                    + " pairs; * stands for all.")
            .allowing(THROTTLED_REPLICAS));
  }

  private static List<ConfigKey> tieredStorage() {
    return List.of(
        ofBoolean(
                "remote.storage.enable",
                false,
                "Whether old segments are moved to remote storage. This release accepts only"
                    + " false.")
            .withoutEffect(NoEffect.TIERED_STORAGE),
        ofBoolean(
                "remote.log.copy.disable",
                false,
                "Whether copying segments to remote storage is turned off.")
            .withoutEffect(NoEffect.TIERED_STORAGE),
        ofBoolean(
                "remote.log.delete.on.disable",
                false,
                "Whether turning off remote storage deletes the segments that are there.")
            .withoutEffect(NoEffect.TIERED_STORAGE),
        ofLong(
                "local.retention.ms",
                -2,
                atLeast(-2),
                "Age up to which segments in remote storage are also kept on the broker; -2 uses"
                    + " retention.ms.")
            .from("log.local.retention.ms")
            .withoutEffect(NoEffect.TIERED_STORAGE),
        ofLong(
                "local.retention.bytes",
                -2,
                atLeast(-2),
                "Size up to which segments in remote storage are also kept on the broker; -2 uses"
                    + " retention.bytes.")
            .from("log.local.retention.bytes")
            .withoutEffect(NoEffect.TIERED_STORAGE));
  }
}
