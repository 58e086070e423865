package io.gofka.node.config;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.node.config.file.MirrorReferences;
import io.gofka.node.config.file.References;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigValues;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The valid settings of a node, and the values derived from them and the defaults. Some settings
 * have a name of Gofka and one of Kafka; either may be used.
 */
public final class NodeValues implements ConfigValues {
  static final String METADATA_LOG_DIR = "metadata.log.dir";

  /** Gofka's keys for settings that also have a name in Kafka. */
  private static final Map<String, ConfigKey<?>> ALIASES =
      Map.of(
          "node.id", NodeKeys.ID,
          "broker.id", NodeKeys.ID,
          "log.dirs", NodeKeys.DATA_DIR,
          "replica.lag.time.max.ms", NodeKeys.MAX_LAG_TIMEOUT,
          "group.initial.rebalance.delay.ms", NodeKeys.JOINING_DURATION,
          "broker.heartbeat.interval.ms", NodeKeys.HEARTBEAT_INTERVAL,
          "broker.session.timeout.ms", NodeKeys.KRAFT_TIMEOUT);

  /** Kafka's names for settings of Gofka whose values have the same form. */
  private static final Map<String, String> KAFKA_NAMES =
      Map.of(
          NodeKeys.DATA_DIR.name(), METADATA_LOG_DIR,
          NodeKeys.HEARTBEAT_INTERVAL.name(), "broker.heartbeat.interval.ms",
          NodeKeys.KRAFT_TIMEOUT.name(), "broker.session.timeout.ms");

  /** Kafka's settings about the node itself, which its broker doesn't use. */
  public static final Set<String> KAFKA_NODE_SETTINGS =
      Set.of(
          KafkaQuorum.ROLES, KafkaQuorum.VOTERS, KafkaQuorum.BOOTSTRAP_SERVERS, METADATA_LOG_DIR);

  private final Map<String, Setting> settings;

  /** The keys of those that follow from other settings. */
  private final Set<String> derived;

  NodeValues(Map<String, Setting> settings) {
    this(settings, Set.of());
  }

  private NodeValues(Map<String, Setting> settings, Set<String> derived) {
    this.settings = settings;
    this.derived = derived;
  }

  /** The same with settings that follow from these. */
  NodeValues with(List<Setting> more) {
    NodeValues all = new NodeValues(new LinkedHashMap<>(settings), new HashSet<>(derived));
    for (Setting setting : more) {
      all.settings.put(setting.key(), setting);
      all.derived.add(setting.key());
    }
    return all;
  }

  /** Whether the user has made this setting itself. */
  boolean isWritten(ConfigKey<?> key) {
    return isSet(key.name()) && !derived.contains(key.name());
  }

  /** The setting with this name; for messages about a missing one, an empty setting. */
  Setting setting(String key) {
    Setting setting = settings.get(key);
    return setting == null ? new Setting(key, "", Origin.byDefault(), Setting.Form.YAML) : setting;
  }

  /** The setting that the user wrote for a value that is stored under Kafka's name. */
  Setting origin(String kafkaName) {
    ConfigKey<?> alias = aliasOrNull(kafkaName);
    boolean byAlias = alias != null && isSet(alias.name()) && kafka(kafkaName).isEmpty();
    return setting(byAlias ? alias.name() : NodeConfigReader.KAFKA + kafkaName);
  }

  /** The full names under which a user can write a setting of Kafka. */
  static Stream<String> namesOf(String kafkaName) {
    return Stream.concat(
        Stream.of(NodeConfigReader.KAFKA + kafkaName),
        Stream.ofNullable(aliasOrNull(kafkaName)).map(ConfigKey::name));
  }

  private static ConfigKey<?> aliasOrNull(String kafkaName) {
    return ALIASES.getOrDefault(kafkaName, LoginKeys.BY_KAFKA_NAME.get(kafkaName));
  }

  /** With their secrets. */
  public Collection<Setting> all() {
    return settings.values();
  }

  boolean isSet(String key) {
    return settings.containsKey(key);
  }

  /** The name that the user wrote, Gofka's or Kafka's; Gofka's when it isn't set. */
  String nameUsed(ConfigKey<?> key) {
    String kafkaName = NodeConfigReader.KAFKA + KAFKA_NAMES.get(key.name());
    return !isSet(key.name()) && isSet(kafkaName) ? kafkaName : key.name();
  }

  /** The configured value, or the default. */
  @Override
  public <T> Optional<T> find(ConfigKey<T> key) {
    Setting setting = settings.get(nameUsed(key));
    return setting == null
        ? key.defaultText().map(key.parser())
        : Optional.of(key.parser().apply(setting.value()));
  }

  /** The value of a setting with Kafka's name, if it is set. */
  Optional<String> kafka(String name) {
    return Optional.ofNullable(settings.get(NodeConfigReader.KAFKA + name))
        .map(setting -> setting.value().trim());
  }

  /** The configured id; 1 for a node that has neither an id nor a name. */
  Optional<Integer> id() {
    return find(NodeKeys.ID)
        .or(() -> kafka("node.id").map(Integer::parseInt))
        .or(() -> kafka("broker.id").map(Integer::parseInt))
        .or(
            () ->
                isSet(NodeKeys.NODE_ID.name()) || isVisualizer()
                    ? Optional.empty()
                    : Optional.of(1));
  }

  String nodeId() {
    return find(NodeKeys.NODE_ID)
        .orElseGet(() -> id().map(id -> "gofka-" + id).orElse("visualizer"));
  }

  /** The node's roles, configured with Gofka's name or Kafka's. */
  Set<Role> roles() {
    return isSet(NodeKeys.ROLES.name())
        ? get(NodeKeys.ROLES)
        : kafka(KafkaQuorum.ROLES)
            .map(NodeKeys.ROLES.parser())
            .or(() -> find(NodeKeys.ROLES))
            .orElseThrow();
  }

  boolean isController() {
    return roles().contains(Role.CONTROLLER);
  }

  boolean isVisualizer() {
    return roles().contains(Role.VISUALIZER);
  }

  /** The configured controllers; a controller without this setting is the only one. */
  SortedMap<String, HostPort> peers() {
    return new TreeMap<>(
        find(NodeKeys.PEERS)
            .orElseGet(() -> isController() ? Map.of(nodeId(), address()) : Map.of()));
  }

  /** The number of controllers that a new cluster begins with; 0 when nothing says it. */
  int controllers() {
    return find(NodeKeys.CONTROLLERS).or(() -> find(NodeKeys.PEERS).map(Map::size)).orElse(0);
  }

  private Optional<DiscoverySettings> discovery() {
    if (!isSet(NodeKeys.DISCOVERY.name())) {
      return Optional.empty();
    }
    int port = get(HazelcastKeys.PORT);
    return Optional.of(
        new DiscoverySettings(
            controllers(),
            port,
            find(HazelcastKeys.MEMBERS).orElse(List.of()).stream()
                .map(each -> each.port() == HazelcastKeys.SAME_PORT ? each.withPort(port) : each)
                .toList(),
            find(HazelcastKeys.SERVICE),
            get(HazelcastKeys.MULTICAST),
            get(HazelcastKeys.GROUP)));
  }

  boolean isOnlyController() {
    return isController() && peers().keySet().equals(Set.of(nodeId()));
  }

  boolean opensNodePort() {
    return !isOnlyController()
        || isSet(NodeKeys.DISCOVERY.name())
        || !roles().contains(Role.BROKER) // A separate controller needs brokers that connect to it.
        || isSet(NodeKeys.VISUALIZER_ADDRESS.name()) // It will connect to this node.
        || isSet(NodeKeys.PORT.name())
        || isSet(NodeKeys.ADDRESS.name());
  }

  /** Directory for the metadata and the node's own files. */
  Path dataDir() {
    return setLogDirs()
        .filter(directories -> !isSet(nameUsed(NodeKeys.DATA_DIR)))
        .map(directories -> directories.get(0))
        .orElseGet(() -> get(NodeKeys.DATA_DIR));
  }

  /** Directories for partitions. */
  List<Path> logDirs() {
    return setLogDirs().orElseGet(() -> List.of(dataDir()));
  }

  boolean hasLogDirs() {
    return setLogDirs().isPresent();
  }

  private Optional<List<Path>> setLogDirs() {
    return kafka("log.dirs").or(() -> kafka("log.dir")).map(NodeValues::paths);
  }

  /** A list of paths, separated by commas. */
  public static List<Path> paths(String text) {
    return Arrays.stream(text.split(",")).map(String::trim).distinct().map(Path::of).toList();
  }

  HostPort address() {
    return new HostPort(get(NodeKeys.ADDRESS), get(NodeKeys.PORT));
  }

  private OptionalInt httpPort() {
    return find(NodeKeys.HTTP_PORT).map(OptionalInt::of).orElse(OptionalInt.empty());
  }

  /** All settings with Kafka's names, including those derived from Gofka's. */
  Map<String, String> kafka() {
    Map<String, String> kafka = new HashMap<>();
    settings.forEach(
        (key, setting) -> {
          if (key.startsWith(NodeConfigReader.KAFKA)) {
            kafka.put(key.substring(NodeConfigReader.KAFKA.length()), setting.value());
          }
        });
    kafka.keySet().removeAll(KAFKA_NODE_SETTINGS);
    id().ifPresent(id -> kafka.put("node.id", Integer.toString(id)));
    id().ifPresent(id -> kafka.put("broker.id", Integer.toString(id)));
    kafka.put("log.dirs", logDirs().stream().map(Path::toString).collect(Collectors.joining(",")));
    // Ids and directories are there already; the other aliases are durations.
    ALIASES.forEach(
        (name, key) -> {
          if (name.endsWith(".ms") && isSet(key.name())) {
            kafka.put(name, get(key).toString());
          }
        });
    LoginKeys.BY_KAFKA_NAME.forEach(
        (name, key) -> find(key).ifPresent(text -> kafka.put(name, text)));
    return kafka;
  }

  NodeConfig config(
      BrokerConfig kafka,
      List<String> notes,
      List<String> interpretations,
      References references,
      MirrorReferences mirrorReferences) {
    return new NodeConfig(
        this,
        new ServerSettings(
            nodeId(),
            id().map(OptionalInt::of).orElse(OptionalInt.empty()),
            address().host(),
            address().port(),
            find(NodeKeys.BIND_ADDRESS),
            roles(),
            dataDir(),
            logDirs(),
            peers(),
            discovery(),
            ClusterSecurityKeys.secret(this),
            ClusterSecurityKeys.tls(this),
            ClusterSecurityKeys.requiresTls(this)),
        new HttpEndpoint(get(NodeKeys.HTTP_ADDRESS), httpPort(), find(NodeKeys.HTTP_COMMANDS)),
        LoginKeys.settings(settings.values()),
        opensNodePort(),
        kafka,
        notes,
        interpretations,
        references,
        mirrorReferences);
  }
}
