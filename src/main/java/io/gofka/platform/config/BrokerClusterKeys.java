package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofDurationMs;
import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofLong;
import static io.gofka.platform.config.KeyBuilder.ofPauseMs;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;

/** Broker settings for its identity, topics in general, and other brokers. */
public final class BrokerClusterKeys {
  static final KeySection IDENTITY_KEYS = new KeySection("Identity");

  public static final ConfigKey<Integer> NODE_ID =
      IDENTITY_KEYS.add(
          ofInt("node.id", 1, atLeast(0)),
          "Number by which clients know this node. The same as server.id.");

  public static final ConfigKey<Integer> BROKER_ID =
      IDENTITY_KEYS.add(ofInt("broker.id", 1, atLeast(0)), "Older name of node.id.");

  public static final ConfigKey<String> BROKER_RACK =
      IDENTITY_KEYS.add(
          ofText("broker.rack", null, ANY),
          "Rack (or availability zone) of this broker, for clients that read from the nearest"
              + " replica.");

  static final KeySection CONTROLLER_KEYS = new KeySection("Controllers");

  public static final ConfigKey<Integer> BROKER_HEARTBEAT_INTERVAL_MS =
      CONTROLLER_KEYS.add(
          ofInt("broker.heartbeat.interval.ms", 250, atLeast(1)),
          "Time between two heartbeats that a broker sends to the active controller. The same as"
              + " broker.heartbeat_interval.");

  public static final ConfigKey<Integer> BROKER_SESSION_TIMEOUT_MS =
      CONTROLLER_KEYS.add(
          ofInt("broker.session.timeout.ms", 5000, atLeast(1)),
          "Time without a heartbeat after which a broker is fenced. The same as kraft.timeout.");

  public static final ConfigKey<Integer> CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS =
      CONTROLLER_KEYS.add(
          ofInt("controller.quorum.election.timeout.ms", 1000, atLeast(0)),
          "Time without a message from the active controller after which another controller"
              + " starts an election; a random time of up to the same length is added. If the"
              + " process of the active controller has ended, the others notice earlier."
              + " Less than 100 counts as 100.");

  public static final ConfigKey<Long> METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS =
      CONTROLLER_KEYS.add(
          ofLong("metadata.log.max.record.bytes.between.snapshots", 20L << 20, atLeast(1)),
          "Size of new metadata records after which a controller writes a snapshot.");

  public static final ConfigKey<Long> METADATA_LOG_MAX_SNAPSHOT_INTERVAL_MS =
      CONTROLLER_KEYS.add(
          ofDurationMs("metadata.log.max.snapshot.interval.ms", 3_600_000, atLeast(0)),
          "Time after which a controller writes a snapshot if there are new metadata records; 0"
              + " turns this off.");

  static final KeySection TOPIC_KEYS = new KeySection("Topics");

  public static final ConfigKey<Integer> NUM_PARTITIONS =
      TOPIC_KEYS.add(
          ofInt("num.partitions", 1, atLeast(1)),
          "Number of partitions of topics that are created without one.");

  public static final ConfigKey<Integer> DEFAULT_REPLICATION_FACTOR =
      TOPIC_KEYS.add(
          ofInt("default.replication.factor", 1, atLeast(1)),
          "Number of replicas of topics that are created without one. Unless it is set: 3, or as"
              + " many as there are brokers.");

  public static final ConfigKey<Boolean> AUTO_CREATE_TOPICS_ENABLE =
      TOPIC_KEYS.add(
          ofBoolean("auto.create.topics.enable", true),
          "Whether a topic that doesn't exist is created when a client asks for it. The client"
              + " must allow it, too.");

  public static final ConfigKey<Boolean> DELETE_TOPIC_ENABLE =
      TOPIC_KEYS.add(ofBoolean("delete.topic.enable", true), "Whether topics can be deleted.");

  public static final ConfigKey<Integer> MIN_INSYNC_REPLICAS =
      TOPIC_KEYS.add(
          ofInt("min.insync.replicas", 1, atLeast(1)).clusterWide(),
          "Default of the topic setting min.insync.replicas. Unless it is set: 2 for topics with"
              + " three replicas or more, and 1 for other topics.");

  static final KeySection ELECTION_KEYS = new KeySection("Elections");

  public static final ConfigKey<Boolean> UNCLEAN_LEADER_ELECTION_ENABLE =
      ELECTION_KEYS.add(
          ofBoolean("unclean.leader.election.enable", false).clusterWide(),
          "Default of the topic setting unclean.leader.election.enable.");

  public static final ConfigKey<Boolean> CONTROLLED_SHUTDOWN_ENABLE =
      ELECTION_KEYS.add(
          ofBoolean("controlled.shutdown.enable", true),
          "Whether a broker hands over the leadership of its partitions before it stops.");

  public static final ConfigKey<Boolean> AUTO_LEADER_REBALANCE_ENABLE =
      ELECTION_KEYS.add(
          ofBoolean("auto.leader.rebalance.enable", true),
          "Whether partitions are given back to their preferred leaders automatically: as soon as"
              + " a broker that was away is in sync, and at each periodic check.");

  public static final ConfigKey<Long> LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS =
      ELECTION_KEYS.add(
          ofLong("leader.imbalance.check.interval.seconds", 300, atLeast(1))
              .as(seconds -> Math.min(seconds, Integer.MAX_VALUE)),
          "Time between checks for partitions that are not led by their preferred leader. If it"
              + " is set, a broker that is back waits for the next check, as in Kafka.");

  static final KeySection REPLICATION_KEYS = new KeySection("Replication");

  public static final ConfigKey<Long> REPLICA_LAG_TIME_MAX_MS =
      REPLICATION_KEYS.add(
          ofDurationMs("replica.lag.time.max.ms", 30_000, atLeast(1)),
          "Time that a follower may lag behind its leader before it leaves the in-sync"
              + " replicas. The same as broker.max_lag_timeout.");

  public static final ConfigKey<Long> REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS =
      REPLICATION_KEYS.add(
          ofPauseMs("replica.high.watermark.checkpoint.interval.ms", 5000),
          "Time between two writes of the high watermarks to disk."
              + " With 0 or less, the default applies.");

  public static final ConfigKey<Long> LEADER_REPLICATION_THROTTLED_RATE =
      REPLICATION_KEYS.add(
          ofLong("leader.replication.throttled.rate", Long.MAX_VALUE, atLeast(0))
              .clusterWide()
              .hidden(),
          "Maximum rate at which this broker, as leader, sends data to throttled replicas"
              + " that are not in sync. leader.replication.throttled.replicas of a topic"
              + " says which ones are throttled.");

  public static final ConfigKey<Long> FOLLOWER_REPLICATION_THROTTLED_RATE =
      REPLICATION_KEYS.add(
          ofLong("follower.replication.throttled.rate", Long.MAX_VALUE, atLeast(0))
              .clusterWide()
              .hidden(),
          "Maximum rate at which this broker, as follower, receives data for throttled"
              + " replicas that are not in sync. follower.replication.throttled.replicas"
              + " of a topic says which ones are throttled.");

  public static final ConfigKey<Long> REPLICA_ALTER_LOG_DIRS_IO_MAX_BYTES_PER_SECOND =
      REPLICATION_KEYS.add(
          ofLong("replica.alter.log.dirs.io.max.bytes.per.second", Long.MAX_VALUE, atLeast(0))
              .clusterWide()
              .hidden(),
          "Maximum rate at which this broker copies partitions from one of its log"
              + " directories to another.");

  private BrokerClusterKeys() {}
}
