package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofDuration;
import static io.gofka.node.config.NodeKeyForms.ofHost;
import static io.gofka.node.config.NodeKeyForms.ofNumber;
import static io.gofka.node.config.NodeKeyForms.ofPort;
import static io.gofka.node.config.NodeKeyForms.ofSwitch;
import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import io.gofka.platform.config.KeysWithoutEffect;
import io.gofka.platform.config.ValueForm;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The definitions of the node's own settings: names, defaults, units and meanings. The node reads
 * them from its {@link NodeConfig}, except for its identity, roles, directories and peers: those
 * also follow from other settings, and are in {@link ServerSettings}.
 */
public final class NodeKeys {
  private static final KeySection SERVER_KEYS = new KeySection("Identity, directories and peers");
  private static final KeySection CLUSTER_KEYS = new KeySection("Controllers and brokers");
  private static final KeySection HTTP_KEYS = new KeySection("HTTP and dashboard");

  static final ConfigKey<String> NODE_ID =
      SERVER_KEYS.add(
          ofForm(
              "server.node_id",
              null,
              "a name of up to 249 letters, digits, dots, underscores and dashes",
              NodeKeyForms::name),
          "Name of this node, by which the other nodes know it. Default: gofka- followed by"
              + " server.id; visualizer for a node with that role.");

  static final ConfigKey<Integer> ID =
      SERVER_KEYS.add(
          ofNumber("server.id", null, 0, Integer.MAX_VALUE),
          "Number by which Kafka clients know this node (Kafka's node.id). Default: the controllers"
              + " assign a number, which the node keeps; a node without server.node_id is 1.");

  static final ConfigKey<Set<Role>> ROLES =
      SERVER_KEYS.add(
          ofForm(
              "server.roles",
              "broker, controller",
              "a list of broker and controller, or visualizer",
              NodeKeyForms::roles),
          "What this node does. A broker keeps partitions and serves clients; a controller is a"
              + " member of the metadata quorum; a visualizer only serves the dashboard, and finds"
              + " the cluster by broker.controller_address, server.cluster.peers, or nodes that"
              + " have its address as visualizer.address.");

  public static final ConfigKey<Path> DATA_DIR =
      SERVER_KEYS.add(
          ofForm("server.data_dir", "./data", "a path without commas", NodeKeyForms::path),
          "Directory for everything that this node stores; kafka.log.dirs moves the partitions"
              + " elsewhere. It is created if it doesn't exist. Default when kafka.log.dirs is set:"
              + " the first directory listed there.");

  public static final ConfigKey<List<Path>> VOLUMES =
      SERVER_KEYS.add(
          ofForm(
              "server.volumes",
              null,
              "a list of paths",
              text ->
                  Arrays.stream(text.split(",", -1))
                      .map(it -> NodeKeyForms.path(it.trim()))
                      .toList()),
          "For images of containers: the directories among which the node chooses when neither"
              + " server.data_dir nor kafka.log.dirs is set. It takes the one that has its data,"
              + " else one of the others if a volume is mounted there, else the first.");

  public static final ConfigKey<Path> CLUSTER_FILE =
      SERVER_KEYS.add(
          NodeKeyForms.ofPath("server.cluster_file"),
          "A cluster file with topics, users, ACLs, quotas and schemas, which a broker applies at its"
              + " start. It deletes nothing. Default in the image: /etc/gofka/cluster-file.yaml, if"
              + " that exists.");

  public static final ConfigKey<Boolean> CLUSTER_FILE_RESTORES =
      SERVER_KEYS.add(
          ofSwitch("server.cluster_file_restores", "false"),
          "Whether each start applies the whole cluster file again. Removed users and ACLs then come"
              + " back, and changed settings get the file's values.");

  static final ConfigKey<String> ADDRESS =
      SERVER_KEYS.add(
          ofHost("server.address", "localhost"),
          "Host name or address at which the other nodes reach this one.");

  static final ConfigKey<String> BIND_ADDRESS =
      SERVER_KEYS.add(
          ofHost("server.bind_address", null),
          "Address of this machine at which server.port is open, such as that of a private"
              + " network. Default: server.address if that is a loopback address, otherwise all"
              + " addresses.");

  static final ConfigKey<Integer> PORT =
      SERVER_KEYS.add(
          ofPort("server.port", "42069", 0),
          "Port for the connections between nodes. A controller without peers opens it only when"
              + " this setting or server.address is set. Kafka clients connect to kafka.listeners"
              + " instead.");

  public static final ConfigKey<Integer> MAX_RECONNECTION_RETRIES =
      SERVER_KEYS.add(
          ofNumber("server.max_reconnection_retries", "10", 0, Integer.MAX_VALUE),
          "Number of failed attempts to connect to another node after which it is reported as"
              + " unreachable. The attempts go on after that.");

  public static final ConfigKey<Long> INITIAL_BACKOFF =
      SERVER_KEYS.add(
          ofDuration("server.initial_backoff", 250),
          "Pause before the first new attempt to connect to another node. It doubles with each"
              + " further attempt.");

  public static final ConfigKey<Boolean> PRIVATE_METADATA =
      SERVER_KEYS.add(
          ofSwitch("server.private_metadata", "true"),
          "Whether only the owner and the group may use the folder metadata, which contains"
              + " credentials. With false, new files follow the umask, and no mode is changed. It has no effect on Windows.");

  public static final ConfigKey<String> LOG_FORMAT =
      SERVER_KEYS.add(
          ofForm("server.log_format", "text", "text or json", NodeKeyForms::logFormat),
          "Form of the log lines of gofka server: text, or json for one JSON object per line. A node"
              + " inside another program logs as that program does.");

  public static final ConfigKey<Path> CONTAINER_ROOT =
      SERVER_KEYS.add(
          NodeKeyForms.ofPath("server.container_root"),
          "The root of a container's files; Gofka's image sets it to `/`. The node then reads a"
              + " server.properties that is mounted where Kafka's images expect one, and derives"
              + " listeners as they do. Default: it does neither.");

  public static final ConfigKey<Map<String, HostPort>> PEERS =
      SERVER_KEYS.add(
          ofForm(
              "server.cluster.peers",
              null,
              "node ids with their host:port, such as {gofka-1: localhost:42069}",
              NodeKeyForms::peers),
          "All controllers, by server.node_id; the same on each of them. New controllers form a"
              + " quorum once a majority of them is running. Default: this controller is a quorum"
              + " of one. As an environment variable: gofka-1=host:port,gofka-2=host:port.");

  public static final ConfigKey<String> CLUSTER_ID =
      SERVER_KEYS.add(
          ofForm(
              "server.cluster.id",
              null,
              "up to 249 letters, digits and signs of ASCII, without spaces",
              NodeKeyForms::clusterId),
          "Id for a new cluster, given when its first controller starts; an existing cluster keeps"
              + " its id. Default: a random id. The variable CLUSTER_ID, which Kafka's image reads,"
              + " is understood too.");

  public static final ConfigKey<String> DISCOVERY =
      SERVER_KEYS.add(
          ofForm("server.cluster.discovery", null, "hazelcast", NodeKeyForms::discovery),
          "How the nodes find each other without lists of addresses: hazelcast. The settings below"
              + " hazelcast say where it looks. Default: by server.cluster.peers and"
              + " broker.controller_address.");

  static final ConfigKey<Integer> CONTROLLERS =
      SERVER_KEYS.add(
          ofNumber("server.cluster.controllers", null, 1, 100),
          "Number of controllers that a new cluster begins with; the same on each of them. More than"
              + " half of them must have found each other before they form a quorum. While the"
              + " quorum has fewer voters than this number, a new controller becomes a voter by"
              + " itself. Required on controllers with server.cluster.discovery, unless"
              + " server.cluster.peers names them.");

  public static final ConfigKey<Long> KRAFT_TIMEOUT =
      CLUSTER_KEYS.add(
          ofDuration("kraft.timeout", 5_000),
          "Time without a heartbeat after which a broker is fenced. If nothing answers at the"
              + " broker's address either, three fifths of this time are enough.");

  public static final ConfigKey<Long> GRACE_PERIOD =
      CLUSTER_KEYS.add(
          ofDuration("kraft.grace_period", 10_000),
          "Time that a new active controller waits for heartbeats before it fences brokers that it"
              + " hasn't heard from.");

  public static final ConfigKey<List<HostPort>> CONTROLLER_ADDRESS =
      CLUSTER_KEYS.add(
          ofForm("broker.controller_address", null, "a list of host:port", NodeKeyForms::addresses),
          "Addresses of one or more controllers, for a broker that is not a controller itself."
              + " Default: server.cluster.peers.");

  public static final ConfigKey<Long> HEARTBEAT_INTERVAL =
      CLUSTER_KEYS.add(
          ofDuration("broker.heartbeat_interval", 250),
          "Time between two heartbeats that a broker sends to the active controller.");

  static final ConfigKey<Long> MAX_LAG_TIMEOUT =
      CLUSTER_KEYS.add(
          ofForm(
                  "broker.max_lag_timeout",
                  null,
                  NodeKeyForms.POSITIVE_DURATION,
                  NodeKeyForms::positiveMs)
              .form(ValueForm.Simple.DURATION),
          "Time that a follower may lag behind its leader before it leaves the in-sync replicas."
              + " The same as kafka.replica.lag.time.max.ms, whose value is the default.");

  static final ConfigKey<Long> JOINING_DURATION =
      CLUSTER_KEYS.add(
          ofForm("broker.consumer_group.joining_duration", null, Durations.TEXT, Durations::parseMs)
              .form(ValueForm.Simple.DURATION),
          "Time that an empty group waits for more members before its first rebalance. The same as"
              + " kafka.group.initial.rebalance.delay.ms, whose value is the default.");

  static final ConfigKey<String> HTTP_ADDRESS =
      HTTP_KEYS.add(
          ofHost("http.address", "127.0.0.1"),
          "Address of the HTTP server for the dashboard, metrics and health checks. Without"
              + " a login (see http.login), everybody who can connect can read metrics and figures; whether they"
              + " can do more is decided by http.commands.");

  static final ConfigKey<Integer> HTTP_PORT =
      HTTP_KEYS.add(
          ofForm(
              "http.port",
              null,
              "a port, from 0 to 65535, or -1 for no HTTP at all",
              text -> NodeKeyForms.number(text, -1, 65535)),
          "Port for the dashboard, /metrics (Prometheus format), /health/live and /health/ready; 0"
              + " takes any free port. Default: 8080, or the next free port if that one is in"
              + " use.");

  static final ConfigKey<Boolean> HTTP_COMMANDS =
      HTTP_KEYS.add(
          ofSwitch("http.commands", null),
          "Whether the dashboard and its HTTP API show the content of records and carry out"
              + " commands, such as deleting a topic; if not,"
              + " they only show figures and schemas. The schema registry follows it, unless"
              + " http.registry_changes is set. Default: true"
              + " if http.address is an address that only this machine can reach or the page"
              + " needs a login, otherwise"
              + " false.");

  public static final ConfigKey<List<String>> HTTP_HOSTS =
      HTTP_KEYS.add(
          ofForm("http.hosts", null, "a list of host names, without ports", NodeKeyForms::hosts),
          "Names by which browsers may open the dashboard, such as that of a proxy in front of it."
              + " Addresses in numbers, localhost, http.address and server.address always work;"
              + " other names are refused, because a foreign page could use them to send"
              + " commands.");

  public static final ConfigKey<String> HTTP_PATH =
      HTTP_KEYS.add(
          ofForm(
              "http.path",
              null,
              "a path such as /kafka, but none that the dashboard has itself, such as /api or"
                  + " /topics",
              NodeKeyForms::httpPath),
          "Path below which the dashboard and its HTTP API are served too, for a proxy that passes"
              + " it on. A proxy that removes its path needs no setting.");

  public static final ConfigKey<Boolean> HTTP_LOGIN =
      HTTP_KEYS.add(
          ofSwitch("http.login", null),
          "Whether the dashboard and its HTTP API need a login in any case. They always need one when"
              + " a Kafka listener demands SASL or client certificates, or an authorizer is set."
              + " Without this setting, the page of a controller or visualizer is closed as long as the"
              + " metadata doesn't say what the brokers demand.");

  public static final ConfigKey<Boolean> HTTP_METRICS_LOGIN =
      HTTP_KEYS.add(
          ofSwitch("http.metrics_login", "false"),
          "Whether /metrics and /health need a login too, by Basic authentication. It implies"
              + " http.login.");

  public static final ConfigKey<Boolean> HTTP_METRICS_BY_PROXY =
      HTTP_KEYS.add(
          ofSwitch("http.metrics_by_proxy", "true"),
          "Whether /metrics and /health answer requests that come through a proxy. Such a request"
              + " has a name of http.hosts, or a header such as X-Forwarded-For.");

  public static final ConfigKey<Boolean> HTTP_TLS =
      HTTP_KEYS.add(
          ofSwitch("http.tls", "false"),
          "Whether the HTTP server speaks HTTPS, with the key and the certificate of"
              + " kafka.ssl.keystore.location. They are read again when the file changes.");

  public static final ConfigKey<Boolean> HTTP_BEHIND_PROXY =
      HTTP_KEYS.add(
          ofSwitch("http.behind_proxy", "false"),
          "Whether logins are taken over plain HTTP from other machines, because a proxy in front of"
              + " the node does TLS. Otherwise they need http.tls, or a loopback address.");

  public static final ConfigKey<Boolean> VISUALIZER_ENABLED =
      HTTP_KEYS.add(
          ofSwitch("visualizer.enabled", "true"),
          "Whether this node serves the dashboard; if not, its HTTP server has only metrics,"
              + " health checks and the schema registry.");

  public static final ConfigKey<HostPort> VISUALIZER_ADDRESS =
      HTTP_KEYS.add(
          ofForm("visualizer.address", null, "host:port", HostPort::parse),
          "Address of a node with the role visualizer (its server.address and server.port), which"
              + " then finds the cluster by this node.");

  public static final ConfigKey<Boolean> CHAOS_ENABLED =
      HTTP_KEYS.add(
          ofSwitch("chaos.enabled", "false"),
          "Whether faults can be caused in this node on purpose, from the dashboard or the command"
              + " line, to see how the cluster recovers. Not for production.");

  public static final ConfigKey<List<String>> CHAOS_USERS =
      HTTP_KEYS.add(
          ofForm("chaos.users", null, "a list of user names", NodeKeyForms::users),
          "Who may cause and end faults when the dashboard needs a login, beside kafka.super.users."
              + " No ACL gives this permission.");

  /** All keys, in the order of docs/settings.md. It must follow the declarations. */
  public static final List<ConfigKey<?>> ALL =
      Stream.of(
              SERVER_KEYS,
              ClusterSecurityKeys.KEYS,
              HazelcastKeys.KEYS,
              CLUSTER_KEYS,
              KeysWithoutEffect.of("node", Map.of("duration", NodeKeyForms.DURATION_RULE)),
              LoginKeys.KEYS,
              PageClientKeys.KEYS,
              HTTP_KEYS,
              RestProxyKeys.KEYS,
              RegistryKeys.KEYS,
              ConnectKeys.KEYS)
          .flatMap(section -> section.keys().stream())
          .toList();

  private NodeKeys() {}

  static Optional<ConfigKey<?>> find(String name) {
    return LoginKeys.isUser(name)
        ? Optional.of(LoginKeys.USER)
        : ALL.stream().filter(key -> key.name().equals(name)).findFirst();
  }

  /** Whether there are settings below this name, such as {@code server}. */
  public static boolean isSection(String name) {
    return ALL.stream().anyMatch(key -> key.name().startsWith(name + "."));
  }

  /** Whether a name has the form of one of the node's own settings, even if misspelt. */
  public static boolean isBelowSection(String name) {
    int dot = name.indexOf('.');
    return dot > 0 && isSection(name.substring(0, dot));
  }

  /** Whether a duration is written as a bare number other than 0. */
  static boolean isDurationWithoutUnit(String key, String text) {
    return find(key).filter(it -> it.form() == ValueForm.Simple.DURATION).isPresent()
        && Durations.hasNoUnit(text)
        && Durations.parseMs(text) > 0;
  }

  /** {@code server.node_id} becomes {@code SERVER_NODE_ID}. */
  public static String environmentVariable(String name) {
    return name.toUpperCase(Locale.ROOT).replace('.', '_');
  }
}
