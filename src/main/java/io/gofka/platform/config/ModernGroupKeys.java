package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.KeyBuilder.ofLong;
import static io.gofka.platform.config.KeyBuilder.ofShort;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.between;
import static io.gofka.platform.config.ValueRule.oneOfIgnoringCase;
import static io.gofka.platform.config.ValueRule.someOf;

import io.gofka.common.GroupType;
import io.gofka.platform.config.GroupConfig.MigrationPolicy;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Broker settings for the group protocols after the classic one. */
public final class ModernGroupKeys {
  static final List<GroupType> TYPES =
      List.of(GroupType.CONSUMER, GroupType.SHARE, GroupType.STREAMS);

  private static final String ASSIGNORS = "org.apache.kafka.coordinator.group.assignor.";

  static final KeySection CONSUMER_GROUP_KEYS = new KeySection("Consumer groups, new protocol");
  static final KeySection SHARE_GROUP_KEYS = new KeySection("Share groups");
  static final KeySection STREAMS_GROUP_KEYS = new KeySection("Streams groups");

  public static final ConfigKey<List<String>> GROUP_CONSUMER_ASSIGNORS =
      CONSUMER_GROUP_KEYS.add(
          ofList("group.consumer.assignors", "uniform,range", assignors("uniform", "range"))
              .as(ModernGroupKeys::assignorNames),
          "Server-side assignors for consumer groups. The first one is the default.");

  public static final ConfigKey<MigrationPolicy> GROUP_CONSUMER_MIGRATION_POLICY =
      CONSUMER_GROUP_KEYS.add(
          ofText(
                  "group.consumer.migration.policy",
                  "bidirectional",
                  oneOfIgnoringCase("disabled", "downgrade", "upgrade", "bidirectional"))
              .as(text -> MigrationPolicy.valueOf(text.toUpperCase(Locale.ROOT))),
          "Which groups may be converted between the classic and the consumer protocol.");

  public static final ConfigKey<Integer> GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS =
      CONSUMER_GROUP_KEYS.add(
          ofInt("group.consumer.regex.refresh.interval.ms", 600_000, atLeast(10_000)).hidden(),
          "Time between checks for topics that match a subscription by regular expression.");

  public static final ConfigKey<Integer> GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS =
      STREAMS_GROUP_KEYS.add(
          ofInt("group.streams.initial.rebalance.delay.ms", 3000, atLeast(0)),
          "Time that an empty streams group waits for more members before its first rebalance.");

  public static final ConfigKey<Integer> GROUP_STREAMS_NUM_STANDBY_REPLICAS =
      STREAMS_GROUP_KEYS.add(
          ofInt("group.streams.num.standby.replicas", 0, atLeast(0)),
          "Number of standby replicas of each task.");

  public static final ConfigKey<Integer> GROUP_STREAMS_MAX_STANDBY_REPLICAS =
      STREAMS_GROUP_KEYS.add(
          ofInt("group.streams.max.standby.replicas", 2, atLeast(0)),
          "Upper limit for a group's num.standby.replicas.");

  static final String NO_WARMUP = "no warm-up tasks are assigned, as in Kafka 4.4";

  /** The name of the only assignor of streams groups. */
  public static final String STREAMS_ASSIGNOR = "sticky";

  public static final ConfigKey<List<String>> GROUP_STREAMS_ASSIGNORS =
      STREAMS_GROUP_KEYS.add(
          ofList(
              "group.streams.assignors",
              STREAMS_ASSIGNOR,
              someOf(
                      STREAMS_ASSIGNOR,
                      "org.apache.kafka.coordinator.group.streams.assignor.StickyTaskAssignor")
                  .nonEmpty()),
          "Server-side assignors for streams groups.");

  public static final ConfigKey<Integer> GROUP_STREAMS_TASK_OFFSET_INTERVAL_MS =
      STREAMS_GROUP_KEYS.add(
          ofInt("group.streams.task.offset.interval.ms", 60_000, atLeast(1)).hidden(),
          "Time between a member's reports of how far its tasks have restored their state.");

  public static final ConfigKey<Integer> GROUP_STREAMS_MIN_TASK_OFFSET_INTERVAL_MS =
      STREAMS_GROUP_KEYS.add(
          ofInt("group.streams.min.task.offset.interval.ms", 15_000, atLeast(1)).hidden(),
          "Lower limit for a group's task.offset.interval.ms.");

  public static final ConfigKey<Long> GROUP_STREAMS_ACCEPTABLE_RECOVERY_LAG =
      STREAMS_GROUP_KEYS.add(
          ofLong("group.streams.acceptable.recovery.lag", 10_000, atLeast(0)).hidden(),
          "Lag at which a member takes a warm-up task for caught up. No warm-up tasks are assigned.");

  public static final ConfigKey<Integer> GROUP_STREAMS_NUM_WARMUP_REPLICAS =
      STREAMS_GROUP_KEYS.add(
          ofInt("group.streams.num.warmup.replicas", 2, atLeast(0))
              .hidden()
              .withoutEffect(NO_WARMUP),
          "Maximum number of warm-up tasks.");

  public static final ConfigKey<Integer> GROUP_STREAMS_MAX_WARMUP_REPLICAS =
      STREAMS_GROUP_KEYS.add(
          ofInt("group.streams.max.warmup.replicas", 20, atLeast(0)).hidden(),
          "Upper limit for a group's num.warmup.replicas.");

  public static final ConfigKey<List<String>> GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS =
      STREAMS_GROUP_KEYS.add(
          ofList("group.streams.rack.aware.assignment.tags", "", ANY),
          "Client tags that each member should have; a member that lacks any logs a warning. The assignor doesn't consider them.");

  public static final ConfigKey<List<String>> GROUP_SHARE_ASSIGNORS =
      SHARE_GROUP_KEYS.add(
          ofList("group.share.assignors", "simple", assignors("simple")),
          "Server-side assignors for share groups.");

  // Each of the three types has these under its own prefix.

  public static final Map<GroupType, ConfigKey<Integer>> GROUP_SESSION_TIMEOUT_MS =
      perType(
          type ->
              section(type)
                  .add(
                      ofInt("group." + type + ".session.timeout.ms", 45_000, atLeast(1)),
                      "Time without a heartbeat after which a member is removed from a "
                          + type
                          + " group."));

  static {
    addLimits("session.timeout.ms", 45_000, 60_000, atLeast(1));
  }

  public static final Map<GroupType, ConfigKey<Integer>> GROUP_HEARTBEAT_INTERVAL_MS =
      perType(
          type ->
              section(type)
                  .add(
                      ofInt("group." + type + ".heartbeat.interval.ms", 5000, atLeast(1)),
                      "Time between two heartbeats of a member of a " + type + " group."));

  static {
    addLimits("heartbeat.interval.ms", 5000, 15_000, atLeast(1));
  }

  public static final Map<GroupType, ConfigKey<Integer>> GROUP_ASSIGNMENT_INTERVAL_MS =
      perType(
          type ->
              section(type)
                  .add(
                      ofInt("group." + type + ".assignment.interval.ms", 1000, atLeast(0))
                          .clusterWide(),
                      "Minimum time between two assignments of a " + type + " group."));

  static {
    addLimits("assignment.interval.ms", 0, 15_000, atLeast(0));
  }

  public static final Map<GroupType, ConfigKey<Integer>> GROUP_MAX_SIZE =
      perType(
          type ->
              section(type)
                  .add(
                      type == GroupType.SHARE
                          ? ofInt("group.share.max.size", 200, between(1, 1000))
                          : ofInt("group." + type + ".max.size", Integer.MAX_VALUE, atLeast(1)),
                      "Maximum number of members of a " + type + " group."));

  // Share groups (KIP-932), their dead letters (KIP-1191) and the topic with their state.

  public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE =
      SHARE_GROUP_KEYS.add(
          ofBoolean("errors.deadletterqueue.auto.create.topics.enable", false).clusterWide(),
          "Whether a missing dead-letter topic that a share group names is created.");

  public static final ConfigKey<String> ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX =
      SHARE_GROUP_KEYS.add(
          ofText("errors.deadletterqueue.topic.name.prefix", "dlq.", ANY).clusterWide(),
          "How the names of dead-letter topics must begin; empty allows any name.");

  public static final ConfigKey<Integer> GROUP_SHARE_DELIVERY_COUNT_LIMIT =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.delivery.count.limit", 5, between(2, 10)),
          "Number of deliveries after which a record is given up.");

  public static final ConfigKey<Integer> GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.min.delivery.count.limit", 2, between(2, 5)),
          "Lower limit for a group's share.delivery.count.limit.");

  public static final ConfigKey<Integer> GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.max.delivery.count.limit", 10, between(5, 25)),
          "Upper limit for a group's share.delivery.count.limit.");

  public static final ConfigKey<Integer> GROUP_SHARE_RECORD_LOCK_DURATION_MS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.record.lock.duration.ms", 30_000, between(1000, 3_600_000)),
          "Time for which a delivered record is locked for other members.");

  public static final ConfigKey<Integer> GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.min.record.lock.duration.ms", 15_000, between(1000, 30_000)),
          "Lower limit for a group's share.record.lock.duration.ms.");

  public static final ConfigKey<Integer> GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.max.record.lock.duration.ms", 60_000, between(30_000, 3_600_000)),
          "Upper limit for a group's share.record.lock.duration.ms.");

  public static final ConfigKey<Integer> GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.partition.max.record.locks", 2000, between(100, 10_000)),
          "Maximum number of locked records in a partition.");

  public static final ConfigKey<Integer> GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.min.partition.max.record.locks", 100, between(100, 2000)),
          "Lower limit for a group's share.partition.max.record.locks.");

  public static final ConfigKey<Integer> GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.max.partition.max.record.locks", 4000, between(2000, 10_000)),
          "Upper limit for a group's share.partition.max.record.locks.");

  public static final ConfigKey<Integer> GROUP_SHARE_MAX_SHARE_SESSIONS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.max.share.sessions", 2000, atLeast(1)),
          "Number of share sessions that the broker keeps.");

  public static final ConfigKey<Integer> GROUP_SHARE_INITIALIZE_RETRY_INTERVAL_MS =
      SHARE_GROUP_KEYS.add(
          ofInt("group.share.initialize.retry.interval.ms", 30_000, atLeast(1)).hidden(),
          "Time until a failed initialization of a partition's share-group state is"
              + " repeated.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.state.topic.num.partitions", 50, atLeast(1)),
          "Number of partitions of __share_group_state.");

  public static final ConfigKey<Short> SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR =
      SHARE_GROUP_KEYS.add(
          ofShort("share.coordinator.state.topic.replication.factor", 3, atLeast(1)),
          "Number of replicas of __share_group_state.");

  public static final ConfigKey<Short> SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR =
      SHARE_GROUP_KEYS.add(
          ofShort("share.coordinator.state.topic.min.isr", 2, atLeast(1)),
          "min.insync.replicas of __share_group_state. Unless this is set, a topic that starts with"
              + " fewer than three replicas has the cluster's default.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.state.topic.segment.bytes", 100 << 20, atLeast(1)),
          "Segment size of __share_group_state.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.state.topic.compression.codec", 0, between(0, 4)),
          "Compression of the records in __share_group_state: 0 none, 1 gzip, 2 snappy, 3"
              + " lz4, 4 zstd.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.state.topic.prune.interval.ms", 300_000, atLeast(1)).hidden(),
          "Time between two removals of old records from __share_group_state.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_LOAD_BUFFER_SIZE =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.load.buffer.size", 5 << 20, atLeast(1)),
          "Number of bytes read at a time when share-group state is loaded.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.snapshot.update.records.per.snapshot", 500, between(0, 500)),
          "Number of updates between two snapshots of share-group state.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_COLD_PARTITION_SNAPSHOT_INTERVAL_MS =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.cold.partition.snapshot.interval.ms", 300_000, atLeast(1))
              .hidden(),
          "Time after which unchanged share-group state is written again.");

  public static final ConfigKey<Integer> SHARE_COORDINATOR_WRITE_TIMEOUT_MS =
      SHARE_GROUP_KEYS.add(
          ofInt("share.coordinator.write.timeout.ms", 5000, atLeast(1)),
          "Time that a write of share-group state waits for its replicas.");

  /** For {@link KeysWithoutEffect}: Kafka's own classes ask for nothing that isn't built in. */
  static final ValueRule NO_TOPOLOGY_PLUGIN =
      ValueRule.matching(
          "of Apache Kafka itself; remove the setting, since Gofka keeps topology descriptions without a plug-in",
          "(org\\.apache\\.kafka\\..+)?");

  private ModernGroupKeys() {}

  /** A setting for each of the three types. */
  static Map<GroupType, ConfigKey<Integer>> perType(
      Function<GroupType, ConfigKey<Integer>> declaration) {
    Map<GroupType, ConfigKey<Integer>> keys = new EnumMap<>(GroupType.class);
    for (GroupType type : TYPES) {
      keys.put(type, declaration.apply(type));
    }
    return Collections.unmodifiableMap(keys);
  }

  private static KeySection section(GroupType type) {
    return switch (type) {
      case CONSUMER -> CONSUMER_GROUP_KEYS;
      case SHARE -> SHARE_GROUP_KEYS;
      case STREAMS -> STREAMS_GROUP_KEYS;
      case CLASSIC -> BrokerGroupKeys.CLASSIC_GROUP_KEYS;
    };
  }

  /** Limits need no constants: {@link GroupConfigs#bound} finds them by their names. */
  private static void addLimits(String what, int lower, int upper, ValueRule rule) {
    String limit = " limit for a group's own " + what + ".";
    for (GroupType type : TYPES) {
      section(type).add(ofInt("group." + type + ".min." + what, lower, rule), "Lower" + limit);
      section(type).add(ofInt("group." + type + ".max." + what, upper, rule), "Upper" + limit);
    }
  }

  /** Allows lists of these assignors, by their names or by Kafka's classes for them. */
  private static ValueRule assignors(String... names) {
    ValueRule byName = someOf(names).nonEmpty();
    return new ValueRule(byName.text(), list -> byName.test().test(assignorNames((List<?>) list)));
  }

  private static List<String> assignorNames(List<?> written) {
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
}
