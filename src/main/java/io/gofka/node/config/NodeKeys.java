package io.gofka.node.config;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The definitions of the node's own settings: names, defaults, units and meanings. */
public final class NodeKeys {
  private static final String PUSHED = "leaders push to their followers, which don't fetch";
  private static final String METADATA_PUSHED =
      "the active controller sends new metadata immediately";
  private static final String HOST_PORT = "host:port";
  private static final String POSITIVE_DURATION = Durations.TEXT + ", more than 0";

  static final NodeKey<String> NODE_ID =
      key(
          "server.node_id",
          null,
          "a name of up to 249 letters, digits, dots, underscores and dashes",
          NodeKeyForms::name,
          "Name of this node, by which the other nodes know it. Default: gofka- followed by"
              + " server.id; visualizer for a node with that role.");

  static final NodeKey<Integer> ID =
      key(
          "server.id",
          null,
          "a whole number from 0 to 2147483647",
          text -> NodeKeyForms.number(text, 0, Integer.MAX_VALUE),
          "Number by which Kafka clients know this node (Kafka's node.id). Default: the controllers"
              + " assign a number, which the node keeps; a node without server.node_id is 1.");

  static final NodeKey<String> ADDRESS =
      key(
          "server.address",
          "localhost",
          "a host name or an address",
          NodeKeyForms::host,
          "Host name or address at which the other nodes reach this one.");

  static final NodeKey<String> BIND_ADDRESS =
      key(
          "server.bind_address",
          null,
          "a host name or an address",
          NodeKeyForms::host,
          "Address of this machine at which server.port is open, such as that of a private"
              + " network. Default: server.address if that is a loopback address, otherwise all"
              + " addresses.");

  static final NodeKey<Integer> PORT =
      key(
          "server.port",
          "42069",
          "a port, from 0 to 65535",
          text -> NodeKeyForms.number(text, 0, 65535),
          "Port for the connections between nodes. A controller without peers opens it only when"
              + " this setting or server.address is set. Kafka clients connect to kafka.listeners"
              + " instead.");

  static final NodeKey<Set<Role>> ROLES =
      key(
          "server.roles",
          "broker, controller",
          "a list of broker and controller, or visualizer",
          NodeKeyForms::roles,
          "What this node does. A broker keeps partitions and serves clients; a controller is a"
              + " member of the metadata quorum; a visualizer only serves the dashboard, and finds"
              + " the cluster by broker.controller_address, server.cluster.peers, or nodes that"
              + " have its address as visualizer.address.");

  static final NodeKey<Path> DATA_DIR =
      key(
          "server.data_dir",
          "./data",
          "a path without commas",
          NodeKeyForms::path,
          "Directory for everything that this node stores; kafka.log.dirs moves the partitions"
              + " elsewhere. It is created if it doesn't exist. Default when kafka.log.dirs is set:"
              + " the first directory listed there.");

  static final NodeKey<List<Path>> VOLUMES =
      key(
          "server.volumes",
          null,
          "a list of paths",
          text ->
              Arrays.stream(text.split(",", -1)).map(it -> NodeKeyForms.path(it.trim())).toList(),
          "For images of containers: the directories among which the node chooses when neither"
              + " server.data_dir nor kafka.log.dirs is set. It takes the one that has its data,"
              + " else one of the others if a volume is mounted there, else the first.");

  static final NodeKey<Integer> MAX_RECONNECTION_RETRIES =
      key(
          "server.max_reconnection_retries",
          "10",
          "a whole number from 0 to 2147483647",
          text -> NodeKeyForms.number(text, 0, Integer.MAX_VALUE),
          "Number of failed attempts to connect to another node after which it is reported as"
              + " unreachable. The attempts go on after that.");

  static final NodeKey<Long> INITIAL_BACKOFF =
      duration(
          "server.initial_backoff",
          250,
          "Pause before the first new attempt to connect to another node. It doubles with each"
              + " further attempt.");

  static final NodeKey<Map<String, HostPort>> PEERS =
      key(
          "server.cluster.peers",
          null,
          "node ids with their host:port, such as {gofka-1: localhost:42069}",
          NodeKeyForms::peers,
          "All controllers, by server.node_id; the same on each of them. New controllers form a"
              + " quorum once a majority of them is running. Default: this controller is a quorum"
              + " of one. As an environment variable: gofka-1=host:port,gofka-2=host:port.");

  static final NodeKey<String> CLUSTER_ID =
      key(
          "server.cluster.id",
          null,
          "up to 249 letters, digits and signs of ASCII, without spaces",
          NodeKeyForms::clusterId,
          "Id for a new cluster, given when its first controller starts; an existing cluster keeps"
              + " its id. Default: a random id. The variable CLUSTER_ID, which Kafka's image reads,"
              + " is understood too.");

  static final NodeKey<String> DISCOVERY =
      key(
          "server.cluster.discovery",
          null,
          "hazelcast",
          NodeKeyForms::discovery,
          "How the nodes find each other without lists of addresses: hazelcast. The settings below"
              + " hazelcast say where it looks. Default: by server.cluster.peers and"
              + " broker.controller_address.");

  static final NodeKey<Integer> CONTROLLERS =
      key(
          "server.cluster.controllers",
          null,
          "a whole number from 1 to 100",
          text -> NodeKeyForms.number(text, 1, 100),
          "Number of controllers that a new cluster begins with; the same on each of them. More than"
              + " half of them must have found each other before they form a quorum. Required on"
              + " controllers with server.cluster.discovery, unless server.cluster.peers names"
              + " them.");

  static final NodeKey<Long> KRAFT_TIMEOUT =
      duration(
          "kraft.timeout",
          5_000,
          "Time without a heartbeat after which a broker is fenced. If nothing answers at the"
              + " broker's address either, three fifths of this time are enough.");

  static final NodeKey<Long> GRACE_PERIOD =
      duration(
          "kraft.grace_period",
          10_000,
          "Time that a new active controller waits for heartbeats before it fences brokers that it"
              + " hasn't heard from.");

  static final NodeKey<List<HostPort>> CONTROLLER_ADDRESS =
      key(
          "broker.controller_address",
          null,
          "a list of host:port",
          NodeKeyForms::addresses,
          "Addresses of one or more controllers, for a broker that is not a controller itself."
              + " Default: server.cluster.peers.");

  static final NodeKey<Long> HEARTBEAT_INTERVAL =
      duration(
          "broker.heartbeat_interval",
          250,
          "Time between two heartbeats that a broker sends to the active controller.");

  static final NodeKey<Long> METADATA_INTERVAL =
      duration(
          "broker.metadata_interval",
          250,
          "Time without news from the controllers after which a broker asks for new metadata.",
          Optional.of(METADATA_PUSHED));

  static final NodeKey<Long> MAX_LAG_TIMEOUT =
      new NodeKey<>(
          "broker.max_lag_timeout",
          Optional.empty(),
          POSITIVE_DURATION,
          NodeKeyForms::positiveMs,
          "Time that a follower may lag behind its leader before it leaves the in-sync replicas."
              + " The same as kafka.replica.lag.time.max.ms, whose value is the default.",
          Optional.empty());

  static final NodeKey<Long> REPLICA_FETCH_INTERVAL =
      duration(
          "broker.replica.fetch_interval",
          750,
          "Time without data after which a follower asks its leader.",
          Optional.of(PUSHED));

  static final NodeKey<Long> JOINING_DURATION =
      key(
          "broker.consumer_group.joining_duration",
          null,
          Durations.TEXT,
          Durations::parseMs,
          "Time that an empty group waits for more members before its first rebalance. The same as"
              + " kafka.group.initial.rebalance.delay.ms, whose value is the default.");

  static final NodeKey<String> HTTP_ADDRESS =
      key(
          "http.address",
          "127.0.0.1",
          "a host name or an address",
          NodeKeyForms::host,
          "Address of the HTTP server for the dashboard, metrics and health checks. Without"
              + " a login (see http.login), everybody who can connect can read metrics and figures; whether they"
              + " can do more is decided by http.commands.");

  static final NodeKey<Integer> HTTP_PORT =
      key(
          "http.port",
          null,
          "a port, from 0 to 65535, or -1 for no HTTP at all",
          text -> NodeKeyForms.number(text, -1, 65535),
          "Port for the dashboard, /metrics (Prometheus format), /health/live and /health/ready; 0"
              + " takes any free port. Default: 8080, or the next free port if that one is in"
              + " use.");

  static final NodeKey<Boolean> HTTP_COMMANDS =
      key(
          "http.commands",
          null,
          "true or false",
          NodeKeyForms::bool,
          "Whether the dashboard and its HTTP API show the content of records and carry out"
              + " commands, such as deleting a topic; if not, they only show figures. Default: true"
              + " if http.address is an address that only this machine can reach or the page"
              + " needs a login, otherwise"
              + " false.");

  static final NodeKey<List<String>> HTTP_HOSTS =
      key(
          "http.hosts",
          null,
          "a list of host names, without ports",
          NodeKeyForms::hosts,
          "Names by which browsers may open the dashboard, such as that of a proxy in front of it."
              + " Addresses in numbers, localhost, http.address and server.address always work;"
              + " other names are refused, because a foreign page could use them to send"
              + " commands.");

  static final NodeKey<Boolean> HTTP_LOGIN =
      key(
          "http.login",
          null,
          "true or false",
          NodeKeyForms::bool,
          "Whether the dashboard and its HTTP API need a login in any case. They always need one when"
              + " a Kafka listener demands SASL or client certificates, or an authorizer is set."
              + " Without this setting, the page of a controller or visualizer is closed as long as the"
              + " metadata doesn't say what the brokers demand.");

  static final NodeKey<Boolean> HTTP_METRICS_LOGIN =
      key(
          "http.metrics_login",
          "false",
          "true or false",
          NodeKeyForms::bool,
          "Whether /metrics and /health need a login too, by Basic authentication. It implies"
              + " http.login.");

  static final NodeKey<Boolean> HTTP_TLS =
      key(
          "http.tls",
          "false",
          "true or false",
          NodeKeyForms::bool,
          "Whether the HTTP server speaks HTTPS, with the key and the certificate of"
              + " kafka.ssl.keystore.location. They are read again when the file changes.");

  static final NodeKey<Boolean> HTTP_BEHIND_PROXY =
      key(
          "http.behind_proxy",
          "false",
          "true or false",
          NodeKeyForms::bool,
          "Whether logins are taken over plain HTTP from other machines, because a proxy in front of"
              + " the node does TLS. Otherwise they need http.tls, or a loopback address.");

  static final NodeKey<Boolean> VISUALIZER_ENABLED =
      key(
          "visualizer.enabled",
          "true",
          "true or false",
          NodeKeyForms::bool,
          "Whether this node serves the dashboard; if not, its HTTP server has only metrics and"
              + " health checks.");

  static final NodeKey<HostPort> VISUALIZER_ADDRESS =
      key(
          "visualizer.address",
          null,
          HOST_PORT,
          HostPort::parse,
          "Address of a node with the role visualizer (its server.address and server.port), which"
              + " then finds the cluster by this node.");

  static final NodeKey<Boolean> CHAOS_ENABLED =
      key(
          "chaos.enabled",
          "false",
          "true or false",
          NodeKeyForms::bool,
          "Whether faults can be caused in this node on purpose, from the dashboard or the command"
              + " line, to see how the cluster recovers. Not for production.");

  static final NodeKey<List<String>> CHAOS_USERS =
      key(
          "chaos.users",
          null,
          "a list of user names",
          NodeKeyForms::users,
          "Who may cause and end faults when the dashboard needs a login, beside kafka.super.users."
              + " No ACL gives this permission.");

  /** All keys, in the order of docs/settings.md. */
  public static final List<NodeKey<?>> ALL =
      List.of(
          NODE_ID,
          ID,
          ROLES,
          DATA_DIR,
          VOLUMES,
          ADDRESS,
          BIND_ADDRESS,
          PORT,
          MAX_RECONNECTION_RETRIES,
          INITIAL_BACKOFF,
          ContainerDefaults.ROOT,
          PEERS,
          CLUSTER_ID,
          DISCOVERY,
          CONTROLLERS,
          ClusterSecurityKeys.SECRET,
          ClusterSecurityKeys.SECRET_REQUIRED,
          ClusterSecurityKeys.KEYSTORE,
          ClusterSecurityKeys.TRUSTSTORE,
          ClusterSecurityKeys.PASSWORD,
          ClusterSecurityKeys.VERIFY_HOSTS,
          HazelcastKeys.PORT,
          HazelcastKeys.MEMBERS,
          HazelcastKeys.SERVICE,
          HazelcastKeys.MULTICAST,
          HazelcastKeys.GROUP,
          KRAFT_TIMEOUT,
          GRACE_PERIOD,
          CONTROLLER_ADDRESS,
          HEARTBEAT_INTERVAL,
          METADATA_INTERVAL,
          MAX_LAG_TIMEOUT,
          REPLICA_FETCH_INTERVAL,
          JOINING_DURATION,
          LoginKeys.USER,
          LoginKeys.JAAS_FILE,
          LoginKeys.ISSUER,
          LoginKeys.AUDIENCE,
          LoginKeys.CLAIM,
          HTTP_ADDRESS,
          HTTP_PORT,
          HTTP_COMMANDS,
          HTTP_HOSTS,
          HTTP_LOGIN,
          HTTP_METRICS_LOGIN,
          HTTP_TLS,
          HTTP_BEHIND_PROXY,
          VISUALIZER_ENABLED,
          VISUALIZER_ADDRESS,
          CHAOS_ENABLED,
          CHAOS_USERS);

  private NodeKeys() {}

  static Optional<NodeKey<?>> find(String name) {
    return LoginKeys.isUser(name)
        ? Optional.of(LoginKeys.USER)
        : ALL.stream().filter(key -> key.name().equals(name)).findFirst();
  }

  /** Whether there are settings below this name, such as {@code server}. */
  static boolean isSection(String name) {
    return ALL.stream().anyMatch(key -> key.name().startsWith(name + "."));
  }

  /** Whether a name has the form of one of the node's own settings, even if misspelt. */
  static boolean isBelowSection(String name) {
    int dot = name.indexOf('.');
    return dot > 0 && isSection(name.substring(0, dot));
  }

  /** Whether a duration is written as a bare number other than 0. */
  static boolean isDurationWithoutUnit(String key, String text) {
    return find(key).filter(it -> it.allowed().startsWith(Durations.TEXT)).isPresent()
        && Durations.hasNoUnit(text)
        && Durations.parseMs(text) > 0;
  }

  private static <T> NodeKey<T> key(
      String name,
      String defaultText,
      String allowed,
      Function<String, T> parser,
      String documentation) {
    return new NodeKey<>(
        name, Optional.ofNullable(defaultText), allowed, parser, documentation, Optional.empty());
  }

  private static NodeKey<Long> duration(String name, long defaultMs, String documentation) {
    return duration(name, defaultMs, documentation, Optional.empty());
  }

  private static NodeKey<Long> duration(
      String name, long defaultMs, String documentation, Optional<String> noEffect) {
    return new NodeKey<>(
        name,
        Optional.of(Durations.format(defaultMs)),
        POSITIVE_DURATION,
        NodeKeyForms::positiveMs,
        documentation,
        noEffect);
  }
}
