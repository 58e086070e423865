package io.gofka.platform.config;

import static io.gofka.platform.config.ConfigKey.ofInt;
import static io.gofka.platform.config.ConfigKey.ofLong;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.oneOfIgnoringCase;
import static io.gofka.platform.config.ValueRule.someOf;

import java.util.List;

/** Broker settings for consumer groups of the classic protocol and committed offsets. */
final class BrokerGroupKeys {
  private BrokerGroupKeys() {}

  static List<ConfigKey> classicGroups() {
    return List.of(
        ofInt(
            "group.min.session.timeout.ms",
            6000,
            ANY,
            "Shortest session timeout that a member may ask for."),
        ofInt(
            "group.max.session.timeout.ms",
            1_800_000,
            atLeast(1),
            "Longest session timeout that a member may ask for."),
        ofInt(
            "group.initial.rebalance.delay.ms",
            3000,
            ANY,
            "Time that an empty group waits for more members before its first rebalance. The same"
                + " as broker.consumer_group.joining_duration."),
        ofInt(
            "group.max.size",
            Integer.MAX_VALUE,
            atLeast(1),
            "Maximum number of members of a group. Further members are refused."));
  }

  static List<ConfigKey> offsets() {
    return List.of(
        ofInt(
            "offset.metadata.max.bytes",
            4096,
            ANY,
            "Maximum size of the metadata that a client may store with a committed offset."),
        ofInt(
            "offsets.retention.minutes",
            10_080,
            atLeast(1),
            "Time for which the committed offsets of a group are kept after its last member has"
                + " left, or after the commit if the group has no members."),
        ofLong(
            "offsets.retention.check.interval.ms",
            600_000,
            atLeast(1),
            "Time between checks for expired offsets."),
        ofInt(
            "offsets.topic.num.partitions",
            50,
            atLeast(1),
            "Number of partitions of __consumer_offsets. Don't change it once there are groups:"
                + " their offsets would no longer be found."),
        ConfigKey.of(
                ConfigType.SHORT,
                "offsets.topic.replication.factor",
                "3",
                "Number of replicas of __consumer_offsets. The topic starts with one replica per"
                    + " broker and gets more, up to this number, as brokers join. A single node"
                    + " uses 1 unless this is set.")
            .allowing(atLeast(1)),
        ofInt(
            "offsets.topic.segment.bytes",
            100 << 20,
            atLeast(1),
            "Segment size of __consumer_offsets. Smaller segments load faster."),
        ofInt(
            "offsets.topic.compression.codec",
            0,
            ValueRule.between(0, 4),
            "Compression of the records in __consumer_offsets: 0 none, 1 gzip, 2 snappy, 3 lz4,"
                + " 4 zstd."),
        ofInt(
            "offsets.load.buffer.size",
            5 << 20,
            atLeast(1),
            "Number of bytes read at a time when the offsets of a partition are loaded."),
        ofInt(
            "offsets.commit.timeout.ms",
            5000,
            atLeast(1),
            "Time that an offset commit waits for its replicas."));
  }

  static List<ConfigKey> coordinator() {
    return List.of(
        ConfigKey.of(
                ConfigType.LIST,
                "group.coordinator.rebalance.protocols",
                "classic,consumer,streams",
                "Group protocols that the broker supports.")
            .allowing(someOf("consumer", "classic", "share", "streams").nonEmpty()),
        ofInt(
            GofkaKeys.REBALANCE_HEARTBEAT_INTERVAL,
            100,
            atLeast(0),
            "Time between two heartbeats of a member of a consumer, share or streams group while the group rebalances; longer in groups of more than 50 members. 0 keeps the usual interval."),
        ofInt(
                "group.coordinator.threads",
                4,
                atLeast(1),
                "Number of threads for the group coordinator.")
            .withoutEffect(NoEffect.THREADS),
        ofInt(
                "group.coordinator.background.threads",
                2,
                atLeast(1),
                "Number of threads that compute assignments.")
            .withoutEffect(NoEffect.THREADS),
        ofInt(
                "group.coordinator.append.linger.ms",
                -1,
                atLeast(-1),
                "Time for which the group coordinator collects records before it writes them; -1"
                    + " lets it choose.")
            .withoutEffect(NoEffect.NOT_NEEDED),
        ofInt(
                "group.coordinator.cached.buffer.max.bytes",
                1_048_588,
                atLeast(512 << 10),
                "Size of the largest buffer that the group coordinator keeps for reuse.")
            .clusterWide()
            .withoutEffect(NoEffect.NOT_NEEDED));
  }

  /** KIP-848 groups. */
  static List<ConfigKey> consumerGroups() {
    return ModernGroupKeys.of(
        "consumer",
        Integer.MAX_VALUE,
        ConfigKey.of(
                ConfigType.LIST,
                "group.consumer.assignors",
                "uniform,range",
                "Server-side assignors for consumer groups. The first one is the default.")
            .allowing(ModernGroupKeys.assignors("uniform", "range")),
        ConfigKey.of(
                ConfigType.STRING,
                "group.consumer.migration.policy",
                "bidirectional",
                "Which groups may be converted between the classic and the consumer protocol.")
            .allowing(oneOfIgnoringCase("disabled", "downgrade", "upgrade", "bidirectional")),
        ofInt(
                "group.consumer.regex.refresh.interval.ms",
                600_000,
                atLeast(10_000),
                "Time between checks for topics that match a subscription by regular expression.")
            .hidden());
  }

  /** KIP-1071 groups. */
  static List<ConfigKey> streamsGroups() {
    return ModernGroupKeys.of(
        "streams",
        Integer.MAX_VALUE,
        ofInt(
            "group.streams.initial.rebalance.delay.ms",
            3000,
            atLeast(0),
            "Time that an empty streams group waits for more members before its first rebalance."),
        ofInt(
            "group.streams.num.standby.replicas",
            0,
            atLeast(0),
            "Number of standby replicas of each task."),
        ofInt(
            "group.streams.max.standby.replicas",
            2,
            atLeast(0),
            "Upper limit for a group's num.standby.replicas."));
  }

  static List<ConfigKey> transactions() {
    return List.of(
        ofInt(
            "transaction.max.timeout.ms",
            900_000,
            atLeast(1),
            "Longest transaction timeout that a producer may ask for."),
        ofInt(
            "transactional.id.expiration.ms",
            604_800_000,
            atLeast(1),
            "Time after its last transaction for which a transactional id is remembered."),
        ofInt(
            "transaction.state.log.num.partitions",
            50,
            atLeast(1),
            "Number of partitions of __transaction_state."),
        ConfigKey.of(
                ConfigType.SHORT,
                "transaction.state.log.replication.factor",
                "3",
                "Number of replicas of __transaction_state. A single node uses 1 unless this is"
                    + " set.")
            .allowing(atLeast(1)),
        ofInt(
            "transaction.state.log.min.isr",
            2,
            atLeast(1),
            "min.insync.replicas of __transaction_state. A single node uses 1 unless this is"
                + " set."),
        ofInt(
            "transaction.state.log.segment.bytes",
            100 << 20,
            atLeast(1),
            "Segment size of __transaction_state."),
        ofInt(
            "transaction.state.log.load.buffer.size",
            5 << 20,
            atLeast(1),
            "Number of bytes read at a time when transactional ids are loaded."),
        ofInt(
                "transaction.abort.timed.out.transaction.cleanup.interval.ms",
                10_000,
                atLeast(1),
                "Time between checks for transactions that have timed out.")
            .withoutEffect(NoEffect.OWN_TIMERS),
        ofInt(
            "transaction.remove.expired.transaction.cleanup.interval.ms",
            3_600_000,
            atLeast(1),
            "Time between checks for expired transactional ids."),
        ConfigKey.ofBoolean(
                "transaction.partition.verification.enable",
                true,
                "Whether a partition verifies with the transaction coordinator that it is part"
                    + " of a transaction before it accepts the first batch.")
            .clusterWide(),
        ConfigKey.ofBoolean(
                "transaction.two.phase.commit.enable",
                false,
                "Whether a transaction may stay prepared without a timeout (two-phase commit).")
            .withoutEffect(NoEffect.TWO_PHASE),
        ofInt(
                "add.partitions.to.txn.retry.backoff.ms",
                20,
                atLeast(1),
                "Time until a failed verification of a transaction is repeated.")
            .withoutEffect(NoEffect.WAITS_FOR_MARKERS),
        ofInt(
                "add.partitions.to.txn.retry.backoff.max.ms",
                100,
                atLeast(0),
                "Upper limit of that time, which grows after failures.")
            .withoutEffect(NoEffect.WAITS_FOR_MARKERS));
  }

  static List<ConfigKey> quotas() {
    return List.of(
        ofInt(
            "quota.window.num",
            11,
            atLeast(1),
            "Number of samples that client quotas are computed from."),
        ofInt("quota.window.size.seconds", 1, atLeast(1), "Length of a sample for client quotas."),
        ofInt(
            "controller.quota.window.num",
            11,
            atLeast(1),
            "Number of samples that controller mutation quotas are computed from."),
        ofInt(
            "controller.quota.window.size.seconds",
            1,
            atLeast(1),
            "Length of a sample for controller mutation quotas."),
        ofInt(
                "replication.quota.window.num",
                11,
                atLeast(1),
                "Number of samples that replication quotas are computed from.")
            .withoutEffect(NoEffect.PACED_COPIES),
        ofInt(
                "replication.quota.window.size.seconds",
                1,
                atLeast(1),
                "Length of a sample for replication quotas.")
            .withoutEffect(NoEffect.PACED_COPIES));
  }
}
