package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofInt;
import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.KeyBuilder.ofLong;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.oneOf;
import static io.gofka.platform.config.ValueRule.readableBy;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Broker settings for connections and requests. */
public final class BrokerNetworkKeys {
  private static final Pattern LISTENER_CONNECTIONS =
      Pattern.compile("listener\\.name\\.[a-z0-9_.-]+\\.max\\.connections");

  static final KeySection LISTENER_KEYS = new KeySection("Listeners");

  public static final ConfigKey<List<Listener>> LISTENERS =
      LISTENER_KEYS.add(
          ofList(
                  "listeners",
                  "PLAINTEXT://127.0.0.1:9092",
                  readableBy(Listener.TEXT, value -> !Listener.parse((List<?>) value).isEmpty()))
              .as(Listener::parse)
              .perBroker(),
          "Addresses at which clients connect. By default only programs on this machine can;"
              + " PLAINTEXT://0.0.0.0:9092 accepts connections from the network. Port 0 takes"
              + " any free port. The name of a listener stands for its security protocol.");

  public static final ConfigKey<List<Listener>> ADVERTISED_LISTENERS =
      LISTENER_KEYS.add(
          ofList(
                  "advertised.listeners",
                  null,
                  readableBy(
                          Listener.ADVERTISED_TEXT,
                          value ->
                              Listener.parseAdvertised((List<?>) value).stream()
                                  .noneMatch(Listener::anyInterface))
                      .nonEmpty())
              .as(Listener::parseAdvertised),
          "Addresses that this node gives to clients for their connections. Default: the host in"
              + " listeners or, if that stands for all interfaces, the address at which the"
              + " client reached this node. Needed only behind address translation (NAT, port"
              + " mapping). An empty host stands for the name of this machine, port 0 for that of"
              + " the listener.");

  public static final ConfigKey<String> LISTENER_SECURITY_PROTOCOL_MAP =
      LISTENER_KEYS.add(
          ofText(
                  "listener.security.protocol.map",
                  "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
                  readableBy(
                      "text, of NAME:PROTOCOL", value -> !Pairs.parse((String) value).isEmpty()))
              .perBroker(),
          "Security protocol of each listener name, as NAME:PROTOCOL: PLAINTEXT, SSL,"
              + " SASL_PLAINTEXT or SASL_SSL. That of an open listener can't be altered.");

  public static final ConfigKey<List<String>> CONTROLLER_LISTENER_NAMES =
      LISTENER_KEYS.add(
          ofList("controller.listener.names", null, ANY.nonEmpty()),
          "Names of the listeners that belong to this node's controller instead of its"
              + " broker. Kafka's tools connect there with --bootstrap-controller. A node"
              + " that is not a broker has no other listeners. These names stand for"
              + " PLAINTEXT unless listener.security.protocol.map says otherwise.");

  public static final ConfigKey<String> INTER_BROKER_LISTENER_NAME =
      LISTENER_KEYS.add(
          ofText("inter.broker.listener.name", null, ANY),
          "Name of the listener that stays reachable when max.connections is reached: a new"
              + " connection to it closes the one of another listener that has been idle longest."
              + " Default: PLAINTEXT. Brokers don't use this listener between each other; that is"
              + " server.port.");

  public static final ConfigKey<Integer> SOCKET_LISTEN_BACKLOG_SIZE =
      LISTENER_KEYS.add(
          ofInt("socket.listen.backlog.size", 50, atLeast(1)),
          "Number of connections that may wait to be accepted.");

  public static final ConfigKey<Integer> SOCKET_SEND_BUFFER_BYTES =
      LISTENER_KEYS.add(
          ofInt(
              "socket.send.buffer.bytes",
              -1,
              atLeast(1).or(-1, "for the operating system's choice")),
          "Size of the socket send buffer. A fixed size turns off the tuning by the operating"
              + " system, which costs throughput.");

  public static final ConfigKey<Integer> SOCKET_RECEIVE_BUFFER_BYTES =
      LISTENER_KEYS.add(
          ofInt(
              "socket.receive.buffer.bytes",
              -1,
              atLeast(1).or(-1, "for the operating system's choice")),
          "Size of the socket receive buffer. A fixed size turns off the tuning by the operating"
              + " system, which costs throughput.");

  public static final ConfigKey<Integer> SOCKET_REQUEST_MAX_BYTES =
      LISTENER_KEYS.add(
          ofInt("socket.request.max.bytes", 100 << 20, atLeast(1)),
          "Maximum size of a request. A larger one closes the connection.");

  static final KeySection CONNECTION_KEYS = new KeySection("Connections");

  public static final ConfigKey<Integer> MAX_CONNECTIONS =
      CONNECTION_KEYS.add(
          ofInt("max.connections", Integer.MAX_VALUE, atLeast(0)).clusterWide(),
          "Maximum number of connections. Further connections wait until others close. For a"
              + " single listener: listener.name.<name in lower case>.max.connections.");

  public static final ConfigKey<Integer> MAX_CONNECTIONS_PER_IP =
      CONNECTION_KEYS.add(
          ofInt("max.connections.per.ip", Integer.MAX_VALUE, atLeast(0)).clusterWide(),
          "Maximum number of connections from one IP address. Further ones are closed"
              + " immediately.");

  public static final ConfigKey<Map<String, Integer>> MAX_CONNECTIONS_PER_IP_OVERRIDES =
      CONNECTION_KEYS.add(
          ofText(
                  "max.connections.per.ip.overrides",
                  "",
                  readableBy(
                      "text, of host:number",
                      value ->
                          Pairs.parse((String) value).values().stream()
                              .allMatch(number -> Integer.parseInt(number) >= 0)))
              .as(BrokerNetworkKeys::limitsByHost)
              .clusterWide(),
          "Exceptions from max.connections.per.ip, as a comma-separated list of"
              + " address:number or hostname:number. Host names are resolved when the setting"
              + " is made and when the node starts.");

  public static final ConfigKey<Integer> MAX_CONNECTION_CREATION_RATE =
      CONNECTION_KEYS.add(
          ofInt("max.connection.creation.rate", Integer.MAX_VALUE, atLeast(0)).clusterWide(),
          "Maximum number of new connections per second.");

  public static final ConfigKey<Long> CONNECTIONS_MAX_IDLE_MS =
      CONNECTION_KEYS.add(
          ofLong("connections.max.idle.ms", TimeUnit.MINUTES.toMillis(10), ANY),
          "Time without a request after which a connection is closed; a negative value turns this"
              + " off.");

  public static final ConfigKey<Integer> CONNECTION_FAILED_AUTHENTICATION_DELAY_MS =
      CONNECTION_KEYS.add(
          ofInt("connection.failed.authentication.delay.ms", 100, atLeast(0)),
          "Time until a failed login is answered and its connection is closed.");

  static final KeySection REQUEST_KEYS = new KeySection("Requests");

  public static final ConfigKey<Long> QUEUED_MAX_REQUEST_BYTES =
      REQUEST_KEYS.add(
          ofLong("queued.max.request.bytes", -1, ANY),
          "Memory for requests in progress. When it is used up, the node reads no further"
              + " requests until some have been answered. With 0 or less, Gofka chooses a limit"
              + " that fits the available memory.");

  public static final ConfigKey<Integer> FETCH_MAX_BYTES =
      REQUEST_KEYS.add(
          ofInt("fetch.max.bytes", 55 << 20, atLeast(1024)),
          "Maximum size of the records in one fetch response, whatever the client asks for.");

  public static final ConfigKey<String> REPLICA_SELECTOR_CLASS =
      REQUEST_KEYS.add(
          ofText(
              "replica.selector.class",
              null,
              oneOf(
                  BrokerConfig.LEADER_REPLICA_SELECTOR, BrokerConfig.RACK_AWARE_REPLICA_SELECTOR)),
          "Which replica a consumer with client.rack reads from: the leader (LeaderSelector,"
              + " the default), or an in-sync replica in its own rack"
              + " (RackAwareReplicaSelector). Other classes are not loaded.");

  public static final ConfigKey<Integer> MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS =
      REQUEST_KEYS.add(
          ofInt("max.incremental.fetch.session.cache.slots", 1000, atLeast(0)),
          "Number of incremental fetch sessions that the broker keeps.");

  public static final ConfigKey<Integer> MAX_REQUEST_PARTITION_SIZE_LIMIT =
      REQUEST_KEYS.add(
          ofInt("max.request.partition.size.limit", 2000, atLeast(1)),
          "Maximum number of partitions in one DescribeTopicPartitions response.");

  public static final ConfigKey<Integer> TELEMETRY_MAX_BYTES =
      REQUEST_KEYS.add(
          ofInt("telemetry.max.bytes", 1 << 20, atLeast(1)),
          "Maximum size of the metrics that a client sends at once.");

  private BrokerNetworkKeys() {}

  /**
   * The connection limit or the threads of a single listener, whose name is part of the key; empty
   * for any other name.
   */
  static Optional<ConfigKey<?>> ofListener(String name) {
    if (name.startsWith(ListenerKey.PREFIX) && name.endsWith(".num.network.threads")) {
      return Optional.of(BrokerConfigs.KEYS.get("num.network.threads").named(name));
    }
    return LISTENER_CONNECTIONS.matcher(name).matches()
        ? Optional.of(
            ofInt(name, Integer.MAX_VALUE, atLeast(0))
                .clusterWide()
                .build(
                    "Maximum number of connections to this listener. Further connections wait until"
                        + " others close."))
        : Optional.empty();
  }

  private static Map<String, Integer> limitsByHost(String text) {
    Map<String, Integer> limits = new TreeMap<>();
    Pairs.parse(text).forEach((host, limit) -> limits.put(host, Integer.valueOf(limit)));
    return Collections.unmodifiableMap(limits);
  }

  /** The name of the connection limit of a single listener. */
  static String maxConnectionsOf(String listener) {
    return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".max.connections";
  }
}
