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

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Broker settings for logs: defaults of topic settings, and disk settings. */
final class BrokerLogKeys {
  /** As in Kafka, every negative value means -1. */
  private static final ValueRule LIMITED_OR_NOT =
      new ValueRule("at least 1, or -1 for no limit", value -> ((Number) value).longValue() != 0);

  private BrokerLogKeys() {}

  static List<ConfigKey> segments() {
    return List.of(
        ConfigKey.of(
                ConfigType.LIST,
                "log.dir",
                "./data",
                "Directories of the partitions when log.dirs is not set.")
            .allowing(ANY.nonEmpty()),
        ConfigKey.of(
                ConfigType.LIST,
                "log.dirs",
                null,
                "Directories of the partitions, separated by commas. A new partition is placed in"
                    + " the one with the fewest partitions. Default: server.data_dir.")
            .allowing(ANY.nonEmpty()),
        ofInt(
                "log.segment.bytes",
                1 << 30,
                atLeast(1 << 20),
                "Default of the topic setting segment.bytes.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.LONG,
                "log.roll.ms",
                null,
                "Default of the topic setting segment.ms. It takes precedence over log.roll.hours.")
            .allowing(atLeast(1))
            .clusterWide(),
        ofInt(
            "log.roll.hours",
            168,
            atLeast(1),
            "Default of the topic setting segment.ms, when log.roll.ms is not set."),
        ConfigKey.of(
                ConfigType.LONG,
                "log.roll.jitter.ms",
                null,
                "Default of the topic setting segment.jitter.ms. It takes precedence over"
                    + " log.roll.jitter.hours.")
            .allowing(atLeast(0))
            .clusterWide(),
        ofInt(
            "log.roll.jitter.hours",
            0,
            atLeast(0),
            "Default of the topic setting segment.jitter.ms, when log.roll.jitter.ms is not set."),
        ofInt(
                "log.index.size.max.bytes",
                10 << 20,
                atLeast(4),
                "Default of the topic setting segment.index.bytes.")
            .withoutEffect(NoEffect.GROWING_FILES)
            .clusterWide(),
        ofInt(
                "log.index.interval.bytes",
                4096,
                atLeast(0),
                "Default of the topic setting index.interval.bytes.")
            .clusterWide(),
        ofBoolean("log.preallocate", false, "Default of the topic setting preallocate.")
            .withoutEffect(NoEffect.GROWING_FILES)
            .clusterWide(),
        ofLong(
                "log.segment.delete.delay.ms",
                60_000,
                atLeast(0),
                "Default of the topic setting file.delete.delay.ms.")
            .clusterWide(),
        ofLong(
                "log.flush.interval.messages",
                Long.MAX_VALUE,
                atLeast(1),
                "Default of the topic setting flush.messages.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.LONG,
                "log.flush.interval.ms",
                null,
                "Default of the topic setting flush.ms. If it is not set,"
                    + " log.flush.scheduler.interval.ms is used.")
            .allowing(atLeast(0))
            .clusterWide(),
        ConfigKey.of(
                ConfigType.STRING,
                GofkaKeys.DURABILITY,
                "os",
                "Default of the topic setting gofka.durability; also for committed offsets. Not a"
                    + " setting of Apache Kafka.")
            .allowing(oneOf("os", "fsync"))
            .clusterWide(),
        ofLong(
            "log.flush.scheduler.interval.ms",
            Long.MAX_VALUE,
            atLeast(0),
            "Time between checks for logs that are due for an fsync."),
        ofInt(
                "log.flush.offset.checkpoint.interval.ms",
                60_000,
                atLeast(0),
                "Time between two writes of the recovery points to disk.")
            .withoutEffect(NoEffect.NOT_NEEDED),
        ofInt(
                "log.flush.start.offset.checkpoint.interval.ms",
                60_000,
                atLeast(0),
                "Time between two writes of the log start offsets to disk.")
            .withoutEffect(NoEffect.NOT_NEEDED),
        ofLong(
                "log.initial.task.delay.ms",
                30_000,
                atLeast(0),
                "Time from the start of the broker to the first run of its background tasks.")
            .withoutEffect(NoEffect.NOT_NEEDED)
            .hidden(),
        ofLong(
                "log.dir.failure.timeout.ms",
                30_000,
                atLeast(1),
                "Time within which a broker must report a failed log directory to the controllers.")
            .withoutEffect(NoEffect.AT_ONCE));
  }

  static List<ConfigKey> cleanup() {
    return List.of(
        ConfigKey.of(
                ConfigType.LIST,
                "log.cleanup.policy",
                "delete",
                "Default of the topic setting cleanup.policy.")
            .allowing(someOf("compact", "delete"))
            .clusterWide(),
        ConfigKey.of(
                ConfigType.LONG,
                "log.retention.ms",
                null,
                "Default of the topic setting retention.ms. It takes precedence over"
                    + " log.retention.minutes.")
            .allowing(LIMITED_OR_NOT)
            .clusterWide(),
        ConfigKey.of(
                ConfigType.INT,
                "log.retention.minutes",
                null,
                "Default of the topic setting retention.ms, when log.retention.ms is not set. It"
                    + " takes precedence over log.retention.hours.")
            .allowing(LIMITED_OR_NOT),
        ofInt(
            "log.retention.hours",
            168,
            LIMITED_OR_NOT,
            "Default of the topic setting retention.ms, when neither log.retention.ms nor"
                + " log.retention.minutes is set."),
        ofLong("log.retention.bytes", -1, ANY, "Default of the topic setting retention.bytes.")
            .clusterWide(),
        ofLong(
            "log.retention.check.interval.ms",
            TimeUnit.MINUTES.toMillis(5),
            atLeast(1),
            "Time between checks for segments that are due for deletion."),
        ofLong(
                "log.local.retention.ms",
                -2,
                atLeast(-2),
                "Default of the topic setting local.retention.ms.")
            .clusterWide()
            .withoutEffect(NoEffect.TIERED_STORAGE),
        ofLong(
                "log.local.retention.bytes",
                -2,
                atLeast(-2),
                "Default of the topic setting local.retention.bytes.")
            .clusterWide()
            .withoutEffect(NoEffect.TIERED_STORAGE));
  }

  static List<ConfigKey> cleaner() {
    return List.of(
        ofBoolean("log.cleaner.enable", true, "Whether logs are compacted at all."),
        ofInt(
                "log.cleaner.threads",
                1,
                atLeast(0),
                "Number of logs that are compacted at the same time.")
            .clusterWide(),
        ofLong(
                "log.cleaner.backoff.ms",
                15_000,
                atLeast(0),
                "Time until the next check when there was no log to compact.")
            .clusterWide(),
        ofLong(
                "log.cleaner.dedupe.buffer.size",
                128 << 20,
                atLeast(1),
                "Memory, in bytes, for the keys of the logs under compaction, for all threads"
                    + " together. Gofka uses at most a quarter of the heap for it.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.DOUBLE,
                "log.cleaner.io.buffer.load.factor",
                "0.9",
                "How full the memory for keys may get, from 0 to 1.")
            .clusterWide(),
        ofInt(
                "log.cleaner.io.buffer.size",
                512 << 10,
                atLeast(0),
                "Memory, in bytes, for reading and writing during compaction, for all threads"
                    + " together.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.DOUBLE,
                "log.cleaner.io.max.bytes.per.second",
                Double.toString(Double.MAX_VALUE),
                "Maximum rate at which compaction reads and writes.")
            .clusterWide(),
        ofLong(
                "log.cleaner.delete.retention.ms",
                TimeUnit.DAYS.toMillis(1),
                atLeast(0),
                "Default of the topic setting delete.retention.ms.")
            .clusterWide(),
        ofLong(
                "log.cleaner.min.compaction.lag.ms",
                0,
                atLeast(0),
                "Default of the topic setting min.compaction.lag.ms.")
            .clusterWide(),
        ofLong(
                "log.cleaner.max.compaction.lag.ms",
                Long.MAX_VALUE,
                atLeast(1),
                "Default of the topic setting max.compaction.lag.ms.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.DOUBLE,
                "log.cleaner.min.cleanable.ratio",
                "0.5",
                "Default of the topic setting min.cleanable.dirty.ratio.")
            .allowing(fraction(0, 1))
            .clusterWide());
  }

  static List<ConfigKey> records() {
    return List.of(
        ofInt(
                "message.max.bytes",
                1024 * 1024 + 12,
                atLeast(0),
                "Default of the topic setting max.message.bytes.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.STRING,
                "log.message.timestamp.type",
                "CreateTime",
                "Default of the topic setting message.timestamp.type.")
            .allowing(oneOf("CreateTime", "LogAppendTime"))
            .clusterWide(),
        ofLong(
                "log.message.timestamp.before.max.ms",
                Long.MAX_VALUE,
                atLeast(0),
                "Default of the topic setting message.timestamp.before.max.ms.")
            .clusterWide(),
        ofLong(
                "log.message.timestamp.after.max.ms",
                TimeUnit.HOURS.toMillis(1),
                atLeast(0),
                "Default of the topic setting message.timestamp.after.max.ms.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.STRING,
                "compression.type",
                "producer",
                "Default of the topic setting compression.type.")
            .allowing(oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"))
            .clusterWide(),
        ofInt(
                "compression.gzip.level",
                -1,
                between(1, 9).or(-1, "for zlib's own default"),
                "Default of the topic setting compression.gzip.level.")
            .clusterWide(),
        ofInt(
                "compression.lz4.level",
                9,
                between(1, 17),
                "Default of the topic setting compression.lz4.level.")
            .clusterWide(),
        ofInt(
                "compression.zstd.level",
                3,
                between(-131072, 22),
                "Default of the topic setting compression.zstd.level.")
            .clusterWide(),
        ofInt(
                "producer.id.expiration.ms",
                86_400_000,
                atLeast(1),
                "Time after its last batch for which a partition remembers the sequence numbers of"
                    + " an idempotent producer.")
            .clusterWide(),
        ofInt(
                "producer.id.expiration.check.interval.ms",
                600_000,
                atLeast(1),
                "Time between checks for expired producer ids.")
            .withoutEffect(NoEffect.NOT_NEEDED)
            .hidden());
  }
}
