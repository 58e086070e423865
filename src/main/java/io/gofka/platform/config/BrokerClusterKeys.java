package io.gofka.platform.config;

import static io.gofka.platform.config.ConfigKey.ofBoolean;
import static io.gofka.platform.config.ConfigKey.ofInt;
import static io.gofka.platform.config.ConfigKey.ofLong;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;

import java.util.List;

/** Broker settings for its identity, topics in general, and other brokers. */
final class BrokerClusterKeys {
  private BrokerClusterKeys() {}

  static List<ConfigKey> identity() {
    return List.of(
        ofInt(
            "node.id",
            1,
            atLeast(0),
            "Number by which clients know this node. The same as server.id."),
        ofInt("broker.id", 1, atLeast(0), "Older name of node.id."),
        ConfigKey.of(
            ConfigType.STRING,
            "broker.rack",
            null,
            "Rack (or availability zone) of this broker, for clients that read from the nearest"
                + " replica."));
  }

  static List<ConfigKey> controllers() {
    return List.of(
        ofInt(
            "broker.heartbeat.interval.ms",
            250,
            atLeast(1),
            "Time between two heartbeats that a broker sends to the active controller. The same as"
                + " broker.heartbeat_interval."),
        ofInt(
            "broker.session.timeout.ms",
            5000,
            atLeast(1),
            "Time without a heartbeat after which a broker is fenced. The same as kraft.timeout."),
        ofInt(
            "controller.quorum.election.timeout.ms",
            1000,
            atLeast(0),
            "Time without a message from the active controller after which another controller"
                + " starts an election; a random time of up to the same length is added. If the"
                + " process of the active controller has ended, the others notice earlier."
                + " Less than 100 counts as 100."),
        ofInt(
                "controller.quorum.fetch.timeout.ms",
                2000,
                atLeast(0),
                "Time without a fetch by a majority after which the active controller resigns, and"
                    + " without an answer from it after which the others start an election.")
            .withoutEffect("controller.quorum.election.timeout.ms is used for both"),
        ofInt(
                "controller.quorum.election.backoff.max.ms",
                1000,
                atLeast(0),
                "Maximum time that a candidate waits after an election without a winner.")
            .withoutEffect(
                "candidates wait for votes between half and all of"
                    + " controller.quorum.election.timeout.ms, then ask again immediately"),
        ofInt(
                "controller.quorum.request.timeout.ms",
                2000,
                atLeast(0),
                "Time after which a controller's request to another controller counts as failed.")
            .withoutEffect(
                "a request without an answer is repeated with the next heartbeat, after a fifth of"
                    + " controller.quorum.election.timeout.ms"),
        ofLong(
            "metadata.log.max.record.bytes.between.snapshots",
            20L << 20,
            atLeast(1),
            "Size of new metadata records after which a controller writes a snapshot."),
        ofLong(
            "metadata.log.max.snapshot.interval.ms",
            3_600_000,
            atLeast(0),
            "Time after which a controller writes a snapshot if there are new metadata records; 0"
                + " turns this off."));
  }

  static List<ConfigKey> topics() {
    return List.of(
        ofInt(
            "num.partitions",
            1,
            atLeast(1),
            "Number of partitions of topics that are created without one."),
        ConfigKey.ofInt(
            "default.replication.factor",
            1,
            atLeast(1),
            "Number of replicas of topics that are created without one."),
        ofBoolean(
            "auto.create.topics.enable",
            true,
            "Whether a topic that doesn't exist is created when a client asks for it. The client"
                + " must allow it, too."),
        ofBoolean("delete.topic.enable", true, "Whether topics can be deleted."),
        ofInt(
                "min.insync.replicas",
                1,
                atLeast(1),
                "Default of the topic setting min.insync.replicas.")
            .clusterWide());
  }

  static List<ConfigKey> elections() {
    return List.of(
        ofBoolean(
                "unclean.leader.election.enable",
                false,
                "Default of the topic setting unclean.leader.election.enable.")
            .clusterWide(),
        ofLong(
                "unclean.leader.election.interval.ms",
                300_000,
                atLeast(1),
                "Time between checks for partitions that need an unclean election.")
            .hidden()
            .withoutEffect("the election takes place as soon as it is needed and allowed"),
        ofBoolean(
            "controlled.shutdown.enable",
            true,
            "Whether a broker hands over the leadership of its partitions before it stops."),
        ofBoolean(
            "auto.leader.rebalance.enable",
            true,
            "Whether partitions are given back to their preferred leaders automatically."),
        ofLong(
            "leader.imbalance.check.interval.seconds",
            300,
            atLeast(1),
            "Time between checks for partitions that are not led by their preferred leader."));
  }

  static List<ConfigKey> replication() {
    List<ConfigKey> keys =
        List.of(
            ofInt(
                    "num.replica.fetchers",
                    1,
                    atLeast(1),
                    "Number of fetcher threads for each leader.")
                .clusterWide(),
            ofLong(
                "replica.lag.time.max.ms",
                30_000,
                atLeast(1),
                "Time that a follower may lag behind its leader before it leaves the in-sync"
                    + " replicas. The same as broker.max_lag_timeout."),
            ofInt(
                "replica.fetch.max.bytes",
                1 << 20,
                atLeast(0),
                "Number of bytes that a follower fetches from one partition at a time."),
            ofInt("replica.fetch.min.bytes", 1, ANY, "Number of bytes that a follower waits for."),
            ofInt(
                "replica.fetch.response.max.bytes",
                10 << 20,
                atLeast(0),
                "Maximum size of the response to a follower's fetch."),
            ofInt(
                "replica.fetch.wait.max.ms",
                500,
                ANY,
                "Maximum time that a follower's fetch waits for data."),
            ofInt(
                "replica.fetch.backoff.ms",
                1000,
                atLeast(0),
                "Time that a follower waits after a failed fetch."),
            ofInt(
                "replica.socket.timeout.ms",
                30_000,
                ANY,
                "Time that a follower waits for a response."),
            ofInt(
                "replica.socket.receive.buffer.bytes",
                64 << 10,
                ANY,
                "Size of the socket receive buffer of a follower."),
            ofLong(
                "replica.high.watermark.checkpoint.interval.ms",
                5000,
                ANY,
                "Time between two writes of the high watermarks to disk."
                    + " With 0 or less, the default applies."),
            ofLong(
                    "leader.replication.throttled.rate",
                    Long.MAX_VALUE,
                    atLeast(0),
                    "Maximum rate at which this broker, as leader, sends data to throttled replicas"
                        + " that are not in sync. leader.replication.throttled.replicas of a topic"
                        + " says which ones are throttled.")
                .clusterWide()
                .hidden(),
            ofLong(
                    "follower.replication.throttled.rate",
                    Long.MAX_VALUE,
                    atLeast(0),
                    "Maximum rate at which this broker, as follower, receives data for throttled"
                        + " replicas that are not in sync. follower.replication.throttled.replicas"
                        + " of a topic says which ones are throttled.")
                .clusterWide()
                .hidden(),
            ofLong(
                    "replica.alter.log.dirs.io.max.bytes.per.second",
                    Long.MAX_VALUE,
                    atLeast(0),
                    "Maximum rate at which this broker copies partitions from one of its log"
                        + " directories to another.")
                .clusterWide()
                .hidden());
    return keys.stream().map(BrokerClusterKeys::markUnused).toList();
  }

  private static ConfigKey markUnused(ConfigKey key) {
    return key.name().startsWith("num.")
            || key.name().startsWith("replica.fetch.")
            || key.name().startsWith("replica.socket.")
        ? key.withoutEffect(NoEffect.PUSHED)
        : key;
  }
}
