package io.gofka.platform.config;

import static io.gofka.platform.config.ConfigKey.ofInt;
import static io.gofka.platform.config.ConfigKey.ofLong;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.oneOf;
import static io.gofka.platform.config.ValueRule.readableBy;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Broker settings for connections and requests. */
final class BrokerNetworkKeys {
  private static final Pattern LISTENER_CONNECTIONS =
      Pattern.compile("listener\\.name\\.[a-z0-9_.-]+\\.max\\.connections");

  private BrokerNetworkKeys() {}

  static List<ConfigKey> listeners() {
    return List.of(
        ConfigKey.of(
                ConfigType.LIST,
                "listeners",
                "PLAINTEXT://127.0.0.1:9092",
                "Addresses at which clients connect. By default only programs on this machine can;"
                    + " PLAINTEXT://0.0.0.0:9092 accepts connections from the network. Port 0 takes"
                    + " any free port. The name of a listener stands for its security protocol.")
            .allowing(
                readableBy(Listener.TEXT, value -> !Listener.parse((List<?>) value).isEmpty()))
            .perBroker(),
        ConfigKey.of(
                ConfigType.LIST,
                "advertised.listeners",
                null,
                "Addresses that this node gives to clients for their connections. Default: the host in"
                    + " listeners or, if that stands for all interfaces, the address at which the"
                    + " client reached this node. Needed only behind address translation (NAT, port"
                    + " mapping). An empty host stands for the name of this machine, port 0 for that of"
                    + " the listener.")
            .allowing(
                readableBy(
                        Listener.ADVERTISED_TEXT,
                        value ->
                            Listener.parseAdvertised((List<?>) value).stream()
                                .noneMatch(Listener::anyInterface))
                    .nonEmpty()),
        ConfigKey.of(
                ConfigType.STRING,
                "listener.security.protocol.map",
                "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "Security protocol of each listener name, as NAME:PROTOCOL: PLAINTEXT, SSL,"
                    + " SASL_PLAINTEXT or SASL_SSL. That of an open listener can't be altered.")
            .allowing(
                readableBy("of NAME:PROTOCOL", value -> !Pairs.parse((String) value).isEmpty()))
            .perBroker(),
        ConfigKey.of(
                ConfigType.LIST,
                "controller.listener.names",
                null,
                "Names of the listeners that belong to this node's controller instead of its"
                    + " broker. Kafka's tools connect there with --bootstrap-controller. A node"
                    + " that is not a broker has no other listeners. These names stand for"
                    + " PLAINTEXT unless listener.security.protocol.map says otherwise.")
            .allowing(ANY.nonEmpty()),
        ConfigKey.of(
            ConfigType.STRING,
            "inter.broker.listener.name",
            null,
            "Name of the listener that stays reachable when max.connections is reached: a new"
                + " connection to it closes the one of another listener that has been idle longest."
                + " Default: PLAINTEXT. Brokers don't use this listener between each other; that is"
                + " server.port."),
        ofInt(
            "socket.listen.backlog.size",
            50,
            atLeast(1),
            "Number of connections that may wait to be accepted."),
        ofInt(
            "socket.send.buffer.bytes",
            -1,
            atLeast(1).or(-1, "for the operating system's choice"),
            "Size of the socket send buffer. A fixed size turns off the tuning by the operating"
                + " system, which costs throughput."),
        ofInt(
            "socket.receive.buffer.bytes",
            -1,
            atLeast(1).or(-1, "for the operating system's choice"),
            "Size of the socket receive buffer. A fixed size turns off the tuning by the operating"
                + " system, which costs throughput."),
        ofInt(
            "socket.request.max.bytes",
            100 << 20,
            atLeast(1),
            "Maximum size of a request. A larger one closes the connection."));
  }

  /**
   * The connection limit or the threads of a single listener, whose name is part of the key; empty
   * for any other name.
   */
  static Optional<ConfigKey> ofListener(String name) {
    if (name.startsWith(ListenerKey.PREFIX) && name.endsWith(".num.network.threads")) {
      return Optional.of(BrokerConfigs.KEYS.get("num.network.threads").named(name));
    }
    return LISTENER_CONNECTIONS.matcher(name).matches()
        ? Optional.of(
            ofInt(
                    name,
                    Integer.MAX_VALUE,
                    atLeast(0),
                    "Maximum number of connections to this listener. Further connections wait until"
                        + " others close.")
                .clusterWide())
        : Optional.empty();
  }

  /** The name of that limit. */
  static String maxConnectionsOf(String listener) {
    return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".max.connections";
  }

  static List<ConfigKey> connections() {
    return List.of(
        ofInt(
                "max.connections",
                Integer.MAX_VALUE,
                atLeast(0),
                "Maximum number of connections. Further connections wait until others close. For a"
                    + " single listener: listener.name.<name in lower case>.max.connections.")
            .clusterWide(),
        ofInt(
                "max.connections.per.ip",
                Integer.MAX_VALUE,
                atLeast(0),
                "Maximum number of connections from one IP address. Further ones are closed"
                    + " immediately.")
            .clusterWide(),
        ConfigKey.of(
                ConfigType.STRING,
                "max.connections.per.ip.overrides",
                "",
                "Exceptions from max.connections.per.ip, as a comma-separated list of"
                    + " address:number or hostname:number. Host names are resolved when the setting"
                    + " is made and when the node starts.")
            .allowing(
                readableBy(
                    "of host:number",
                    value ->
                        Pairs.parse((String) value).values().stream()
                            .allMatch(number -> Integer.parseInt(number) >= 0)))
            .clusterWide(),
        ofInt(
                "max.connection.creation.rate",
                Integer.MAX_VALUE,
                atLeast(0),
                "Maximum number of new connections per second.")
            .clusterWide(),
        ofLong(
            "connections.max.idle.ms",
            TimeUnit.MINUTES.toMillis(10),
            ANY,
            "Time without a request after which a connection is closed; a negative value turns this"
                + " off."),
        ofInt(
            "connection.failed.authentication.delay.ms",
            100,
            atLeast(0),
            "Time until a failed login is answered and its connection is closed."));
  }

  static List<ConfigKey> requests() {
    return List.of(
        ofLong(
            "queued.max.request.bytes",
            -1,
            ANY,
            "Memory for requests in progress. When it is used up, the node reads no further"
                + " requests until some have been answered. With 0 or less, Gofka chooses a limit"
                + " that fits the available memory."),
        ofInt(
                "queued.max.requests",
                500,
                atLeast(1),
                "Number of requests that may wait for a thread.")
            .withoutEffect("requests don't wait for threads; queued.max.request.bytes limits them"),
        ofInt(
                "request.timeout.ms",
                30_000,
                ANY,
                "Time that a node waits for an answer from another node.")
            .withoutEffect(NoEffect.OTHER_NODES),
        ofInt(
            "fetch.max.bytes",
            55 << 20,
            atLeast(1024),
            "Maximum size of the records in one fetch response, whatever the client asks for."),
        ConfigKey.of(
                ConfigType.STRING,
                "replica.selector.class",
                null,
                "Which replica a consumer with client.rack reads from: the leader (LeaderSelector,"
                    + " the default), or an in-sync replica in its own rack"
                    + " (RackAwareReplicaSelector). Other classes are not loaded.")
            .allowing(
                oneOf(
                    BrokerConfig.LEADER_REPLICA_SELECTOR,
                    BrokerConfig.RACK_AWARE_REPLICA_SELECTOR)),
        ofInt(
            "max.incremental.fetch.session.cache.slots",
            1000,
            atLeast(0),
            "Number of incremental fetch sessions that the broker keeps."),
        ofInt(
            "max.request.partition.size.limit",
            2000,
            atLeast(1),
            "Maximum number of partitions in one DescribeTopicPartitions response."),
        ofInt("num.network.threads", 3, atLeast(1), "Number of threads for network connections.")
            .clusterWide()
            .withoutEffect(NoEffect.THREADS),
        ofInt("num.io.threads", 8, atLeast(1), "Number of threads that process requests.")
            .clusterWide()
            .withoutEffect(NoEffect.THREADS),
        ofInt("background.threads", 10, atLeast(1), "Number of threads for background tasks.")
            .clusterWide()
            .withoutEffect(NoEffect.THREADS),
        ofInt(
                "num.recovery.threads.per.data.dir",
                2,
                atLeast(1),
                "Number of threads that recover logs after an unclean stop.")
            .clusterWide()
            .withoutEffect(NoEffect.THREADS),
        purge("fetch", 1000),
        purge("producer", 1000),
        purge("delete.records", 1),
        purge("share.fetch", 1000),
        ofLong(
                "socket.connection.setup.timeout.ms",
                10_000,
                ANY,
                "Time that a node waits for a connection to another node.")
            .withoutEffect(NoEffect.OTHER_NODES),
        ofLong(
                "socket.connection.setup.timeout.max.ms",
                30_000,
                ANY,
                "Upper limit of that time, which grows after failures.")
            .withoutEffect(NoEffect.OTHER_NODES),
        ofInt(
            "telemetry.max.bytes",
            1 << 20,
            atLeast(1),
            "Maximum size of the metrics that a client sends at once."),
        ofInt(
                "metrics.num.samples",
                2,
                atLeast(1),
                "Number of samples that a metric is computed from.")
            .withoutEffect(NoEffect.OTHER_METRICS),
        ofLong("metrics.sample.window.ms", 30_000, atLeast(1), "Length of a metrics sample.")
            .withoutEffect(NoEffect.OTHER_METRICS),
        ConfigKey.of(
                ConfigType.STRING, "metrics.recording.level", "INFO", "Which metrics are recorded.")
            .allowing(ValueRule.oneOfIgnoringCase("INFO", "DEBUG", "TRACE").orEmpty())
            .withoutEffect(NoEffect.OTHER_METRICS));
  }

  private static ConfigKey purge(String what, int byDefault) {
    return ofInt(
            what + ".purgatory.purge.interval.requests",
            byDefault,
            ANY,
            "Number of requests between two clean-ups of the purgatory.")
        .withoutEffect(NoEffect.PURGATORY);
  }
}
