package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofDurationMs;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.KeyBuilder.ofShort;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.between;
import static io.gofka.platform.config.ValueRule.someOf;

import java.util.List;

/** Broker settings for classic groups, committed offsets, transactions and quotas. */
public final class BrokerGroupKeys {
  static final KeySection CLASSIC_GROUP_KEYS = new KeySection("Consumer groups, classic protocol");

  public static final ConfigKey<Integer> GROUP_MIN_SESSION_TIMEOUT_MS =
      CLASSIC_GROUP_KEYS.add(
          ofInt("group.min.session.timeout.ms", 6000, ANY),
          "Shortest session timeout that a member may ask for.");

  public static final ConfigKey<Integer> GROUP_MAX_SESSION_TIMEOUT_MS =
      CLASSIC_GROUP_KEYS.add(
          ofInt("group.max.session.timeout.ms", 1_800_000, atLeast(1)),
          "Longest session timeout that a member may ask for.");

  public static final ConfigKey<Integer> GROUP_INITIAL_REBALANCE_DELAY_MS =
      CLASSIC_GROUP_KEYS.add(
          ofInt("group.initial.rebalance.delay.ms", 3000, ANY).as(ms -> Math.max(0, ms)),
          "Time that an empty group waits for more members before its first rebalance. The same"
              + " as broker.consumer_group.joining_duration.");

  public static final ConfigKey<Integer> GROUP_MAX_SIZE =
      CLASSIC_GROUP_KEYS.add(
          ofInt("group.max.size", Integer.MAX_VALUE, atLeast(1)),
          "Maximum number of members of a group. Further members are refused.");

  static final KeySection OFFSET_KEYS = new KeySection("Committed offsets");

  public static final ConfigKey<Integer> OFFSET_METADATA_MAX_BYTES =
      OFFSET_KEYS.add(
          ofInt("offset.metadata.max.bytes", 4096, ANY),
          "Maximum size of the metadata that a client may store with a committed offset.");

  public static final ConfigKey<Integer> OFFSETS_RETENTION_MINUTES =
      OFFSET_KEYS.add(
          ofInt("offsets.retention.minutes", 10_080, atLeast(1)),
          "Time for which the committed offsets of a group are kept after its last member has"
              + " left, or after the commit if the group has no members. Unless this is set, an"
              + " offset is also kept until its record is deleted, or its memory is needed.");

  public static final ConfigKey<Long> OFFSETS_RETENTION_CHECK_INTERVAL_MS =
      OFFSET_KEYS.add(
          ofDurationMs("offsets.retention.check.interval.ms", 600_000, atLeast(1)),
          "Time between checks for expired offsets.");

  public static final ConfigKey<Integer> OFFSETS_TOPIC_NUM_PARTITIONS =
      OFFSET_KEYS.add(
          ofInt("offsets.topic.num.partitions", 50, atLeast(1)),
          "Number of partitions of __consumer_offsets. Don't change it once there are groups:"
              + " their offsets would no longer be found.");

  public static final ConfigKey<Short> OFFSETS_TOPIC_REPLICATION_FACTOR =
      OFFSET_KEYS.add(
          ofShort("offsets.topic.replication.factor", 3, atLeast(1)),
          "Number of replicas of __consumer_offsets. The topic starts with one replica per"
              + " broker and gets more, up to this number, as brokers join. A single node"
              + " uses 1 unless this is set.");

  public static final ConfigKey<Integer> OFFSETS_TOPIC_SEGMENT_BYTES =
      OFFSET_KEYS.add(
          ofInt("offsets.topic.segment.bytes", 100 << 20, atLeast(1)),
          "Segment size of __consumer_offsets. Smaller segments load faster.");

  public static final ConfigKey<Integer> OFFSETS_TOPIC_COMPRESSION_CODEC =
      OFFSET_KEYS.add(
          ofInt("offsets.topic.compression.codec", 0, between(0, 4)),
          "Compression of the records in __consumer_offsets: 0 none, 1 gzip, 2 snappy, 3 lz4,"
              + " 4 zstd.");

  public static final ConfigKey<Integer> OFFSETS_LOAD_BUFFER_SIZE =
      OFFSET_KEYS.add(
          ofInt("offsets.load.buffer.size", 5 << 20, atLeast(1)),
          "Number of bytes read at a time when the offsets of a partition are loaded.");

  public static final ConfigKey<Integer> OFFSETS_COMMIT_TIMEOUT_MS =
      OFFSET_KEYS.add(
          ofInt("offsets.commit.timeout.ms", 5000, atLeast(1)),
          "Time that an offset commit waits for its replicas.");

  static final KeySection COORDINATOR_KEYS = new KeySection("Group coordinator");

  public static final ConfigKey<List<String>> GROUP_COORDINATOR_REBALANCE_PROTOCOLS =
      COORDINATOR_KEYS.add(
          ofList(
              "group.coordinator.rebalance.protocols",
              "classic,consumer,streams",
              someOf("consumer", "classic", "share", "streams").nonEmpty()),
          "Group protocols that the broker supports.");

  public static final ConfigKey<Integer> GOFKA_GROUP_REBALANCE_HEARTBEAT_INTERVAL_MS =
      COORDINATOR_KEYS.add(
          ofInt("gofka.group.rebalance.heartbeat.interval.ms", 100, atLeast(0)),
          "Time between two heartbeats of a member of a consumer, share or streams group while the group rebalances; longer in groups of more than 50 members. 0 keeps the usual interval.");

  static final KeySection TRANSACTION_KEYS = new KeySection("Transactions");

  public static final ConfigKey<Integer> TRANSACTION_MAX_TIMEOUT_MS =
      TRANSACTION_KEYS.add(
          ofInt("transaction.max.timeout.ms", 900_000, atLeast(1)),
          "Longest transaction timeout that a producer may ask for.");

  public static final ConfigKey<Integer> TRANSACTIONAL_ID_EXPIRATION_MS =
      TRANSACTION_KEYS.add(
          ofInt("transactional.id.expiration.ms", 604_800_000, atLeast(1)),
          "Time after its last transaction for which a transactional id is remembered.");

  public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_NUM_PARTITIONS =
      TRANSACTION_KEYS.add(
          ofInt("transaction.state.log.num.partitions", 50, atLeast(1)),
          "Number of partitions of __transaction_state.");

  public static final ConfigKey<Short> TRANSACTION_STATE_LOG_REPLICATION_FACTOR =
      TRANSACTION_KEYS.add(
          ofShort("transaction.state.log.replication.factor", 3, atLeast(1)),
          "Number of replicas of __transaction_state. A single node uses 1 unless this is"
              + " set.");

  public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_MIN_ISR =
      TRANSACTION_KEYS.add(
          ofInt("transaction.state.log.min.isr", 2, atLeast(1)),
          "min.insync.replicas of __transaction_state. Unless this is set, a topic that starts with"
              + " fewer than three replicas has the cluster's default.");

  public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_SEGMENT_BYTES =
      TRANSACTION_KEYS.add(
          ofInt("transaction.state.log.segment.bytes", 100 << 20, atLeast(1)),
          "Segment size of __transaction_state.");

  public static final ConfigKey<Integer> TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE =
      TRANSACTION_KEYS.add(
          ofInt("transaction.state.log.load.buffer.size", 5 << 20, atLeast(1)),
          "Number of bytes read at a time when transactional ids are loaded.");

  public static final ConfigKey<Integer>
      TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS =
          TRANSACTION_KEYS.add(
              ofInt(
                  "transaction.remove.expired.transaction.cleanup.interval.ms",
                  3_600_000,
                  atLeast(1)),
              "Time between checks for expired transactional ids.");

  public static final ConfigKey<Boolean> TRANSACTION_PARTITION_VERIFICATION_ENABLE =
      TRANSACTION_KEYS.add(
          ofBoolean("transaction.partition.verification.enable", true).clusterWide(),
          "Whether a partition verifies with the transaction coordinator that it is part"
              + " of a transaction before it accepts the first batch.");

  static final KeySection QUOTA_KEYS = new KeySection("Quotas");

  public static final ConfigKey<Integer> QUOTA_WINDOW_NUM =
      QUOTA_KEYS.add(
          ofInt("quota.window.num", 11, atLeast(1)),
          "Number of samples that client quotas are computed from.");

  public static final ConfigKey<Integer> QUOTA_WINDOW_SIZE_SECONDS =
      QUOTA_KEYS.add(
          ofInt("quota.window.size.seconds", 1, atLeast(1)),
          "Length of a sample for client quotas.");

  public static final ConfigKey<Integer> CONTROLLER_QUOTA_WINDOW_NUM =
      QUOTA_KEYS.add(
          ofInt("controller.quota.window.num", 11, atLeast(1)),
          "Number of samples that controller mutation quotas are computed from.");

  public static final ConfigKey<Integer> CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS =
      QUOTA_KEYS.add(
          ofInt("controller.quota.window.size.seconds", 1, atLeast(1)),
          "Length of a sample for controller mutation quotas.");

  private BrokerGroupKeys() {}
}
