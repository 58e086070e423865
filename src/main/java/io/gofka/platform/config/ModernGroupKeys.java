package io.gofka.platform.config;

import static io.gofka.platform.config.ConfigKey.ofInt;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.between;

import java.util.ArrayList;
import java.util.List;

/** Broker settings for the group protocols after the classic one. */
final class ModernGroupKeys {
  private static final String ASSIGNORS = "org.apache.kafka.coordinator.group.assignor.";

  private ModernGroupKeys() {}

  static List<ConfigKey> of(String kind, int maxSize, ConfigKey... special) {
    String prefix = "group." + kind + ".";
    List<ConfigKey> keys = new ArrayList<>(List.of(special));
    keys.add(
        ofInt(
            prefix + "session.timeout.ms",
            45_000,
            atLeast(1),
            "Time without a heartbeat after which a member is removed from a " + kind + " group."));
    keys.add(bound(prefix + "min.session.timeout.ms", 45_000, "Lower", "session.timeout.ms"));
    keys.add(bound(prefix + "max.session.timeout.ms", 60_000, "Upper", "session.timeout.ms"));
    keys.add(
        ofInt(
            prefix + "heartbeat.interval.ms",
            5000,
            atLeast(1),
            "Time between two heartbeats of a member of a " + kind + " group."));
    keys.add(bound(prefix + "min.heartbeat.interval.ms", 5000, "Lower", "heartbeat.interval.ms"));
    keys.add(bound(prefix + "max.heartbeat.interval.ms", 15_000, "Upper", "heartbeat.interval.ms"));
    keys.add(
        ofInt(
                prefix + "assignment.interval.ms",
                1000,
                atLeast(0),
                "Minimum time between two assignments of a " + kind + " group.")
            .clusterWide());
    keys.add(bound(prefix + "min.assignment.interval.ms", 0, "Lower", "assignment.interval.ms"));
    keys.add(
        bound(prefix + "max.assignment.interval.ms", 15_000, "Upper", "assignment.interval.ms"));
    ValueRule size = maxSize == Integer.MAX_VALUE ? atLeast(1) : between(1, 1000);
    keys.add(
        ofInt(
            prefix + "max.size",
            maxSize,
            size,
            "Maximum number of members of a " + kind + " group."));
    return keys;
  }

  /** Allows lists of these assignors, by their names or by Kafka's classes for them. */
  static ValueRule assignors(String... names) {
    ValueRule byName = ValueRule.someOf(names).nonEmpty();
    return new ValueRule(byName.text(), list -> byName.test().test(assignorNames((List<?>) list)));
  }

  static List<String> assignorNames(List<?> written) {
    return written.stream()
        .map(
            item ->
                switch ((String) item) {
                  case ASSIGNORS + "UniformAssignor" -> "uniform";
                  case ASSIGNORS + "RangeAssignor" -> "range";
                  case ASSIGNORS + "SimpleAssignor" -> "simple";
                  default -> (String) item;
                })
        .distinct()
        .toList();
  }

  private static ConfigKey bound(String name, int byDefault, String which, String what) {
    boolean mayBeZero = what.startsWith("assignment");
    return ofInt(
        name,
        byDefault,
        atLeast(mayBeZero ? 0 : 1),
        which + " limit for a group's own " + what + ".");
  }

  /** Share groups (KIP-932) and the topic with their state. */
  static List<ConfigKey> shareGroups() {
    List<ConfigKey> keys =
        new ArrayList<>(
            of(
                "share",
                200,
                ConfigKey.of(
                        ConfigType.LIST,
                        "group.share.assignors",
                        "simple",
                        "Server-side assignors for share groups.")
                    .allowing(assignors("simple"))));
    keys.addAll(DeadLetterKeys.ofBrokers());
    List<ConfigKey> special =
        List.of(
            shareLimit(
                "delivery.count.limit",
                5,
                2,
                10,
                "Number of deliveries after which a record is given up."),
            shareLimit(
                "min.delivery.count.limit",
                2,
                2,
                5,
                "Lower limit for a group's share.delivery.count.limit."),
            shareLimit(
                "max.delivery.count.limit",
                10,
                5,
                25,
                "Upper limit for a group's share.delivery.count.limit."),
            shareLimit(
                "record.lock.duration.ms",
                30_000,
                1000,
                3_600_000,
                "Time for which a delivered record is locked for other members."),
            shareLimit(
                "min.record.lock.duration.ms",
                15_000,
                1000,
                30_000,
                "Lower limit for a group's share.record.lock.duration.ms."),
            shareLimit(
                "max.record.lock.duration.ms",
                60_000,
                30_000,
                3_600_000,
                "Upper limit for a group's share.record.lock.duration.ms."),
            shareLimit(
                "partition.max.record.locks",
                2000,
                100,
                10_000,
                "Maximum number of locked records in a partition."),
            shareLimit(
                "min.partition.max.record.locks",
                100,
                100,
                2000,
                "Lower limit for a group's share.partition.max.record.locks."),
            shareLimit(
                "max.partition.max.record.locks",
                4000,
                2000,
                10_000,
                "Upper limit for a group's share.partition.max.record.locks."),
            ofInt(
                "group.share.max.share.sessions",
                2000,
                atLeast(1),
                "Number of share sessions that the broker keeps."),
            ofInt(
                    "group.share.initialize.retry.interval.ms",
                    30_000,
                    atLeast(1),
                    "Time until a failed initialization of a partition's share-group state is"
                        + " repeated.")
                .hidden(),
            stateTopic(
                "num.partitions",
                ConfigType.INT,
                50,
                1,
                "Number of partitions of __share_group_state."),
            stateTopic(
                "replication.factor",
                ConfigType.SHORT,
                3,
                1,
                "Number of replicas of __share_group_state."),
            stateTopic(
                "min.isr", ConfigType.SHORT, 2, 1, "min.insync.replicas of __share_group_state."),
            stateTopic(
                "segment.bytes",
                ConfigType.INT,
                100 << 20,
                1,
                "Segment size of __share_group_state."),
            stateTopic(
                    "compression.codec",
                    ConfigType.INT,
                    0,
                    0,
                    "Compression of the records in __share_group_state: 0 none, 1 gzip, 2 snappy, 3"
                        + " lz4, 4 zstd.")
                .allowing(between(0, 4)),
            stateTopic(
                    "prune.interval.ms",
                    ConfigType.INT,
                    300_000,
                    1,
                    "Time between two removals of old records from __share_group_state.")
                .hidden(),
            ofInt(
                    "share.coordinator.threads",
                    1,
                    atLeast(1),
                    "Number of threads for the share coordinator.")
                .withoutEffect(NoEffect.THREADS),
            ofInt(
                    "share.coordinator.append.linger.ms",
                    -1,
                    atLeast(-1),
                    "Time for which the share coordinator collects records before it writes them; -1"
                        + " lets it choose.")
                .withoutEffect(NoEffect.NOT_NEEDED),
            ofInt(
                    "share.coordinator.cached.buffer.max.bytes",
                    1_048_588,
                    atLeast(512 << 10),
                    "Size of the largest buffer that the share coordinator keeps for reuse.")
                .clusterWide()
                .withoutEffect(NoEffect.NOT_NEEDED),
            ofInt(
                "share.coordinator.load.buffer.size",
                5 << 20,
                atLeast(1),
                "Number of bytes read at a time when share-group state is loaded."),
            ofInt(
                "share.coordinator.snapshot.update.records.per.snapshot",
                500,
                between(0, 500),
                "Number of updates between two snapshots of share-group state."),
            ofInt(
                    "share.coordinator.cold.partition.snapshot.interval.ms",
                    300_000,
                    atLeast(1),
                    "Time after which unchanged share-group state is written again.")
                .hidden(),
            ofInt(
                "share.coordinator.write.timeout.ms",
                5000,
                atLeast(1),
                "Time that a write of share-group state waits for its replicas."));
    keys.addAll(special);
    return keys;
  }

  private static ConfigKey shareLimit(
      String name, int byDefault, int least, int most, String documentation) {
    return ofInt("group.share." + name, byDefault, between(least, most), documentation);
  }

  private static ConfigKey stateTopic(
      String name, ConfigType type, int byDefault, int least, String documentation) {
    return ConfigKey.of(
            type,
            "share.coordinator.state.topic." + name,
            Integer.toString(byDefault),
            documentation)
        .allowing(atLeast(least));
  }
}
