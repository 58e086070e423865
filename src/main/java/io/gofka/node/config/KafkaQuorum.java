package io.gofka.node.config;

import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.Listener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out Gofka's settings about the cluster from Kafka's list of controllers. Nodes connect to
 * {@code server.port} and not to a Kafka listener, so only the hosts of the list are used: each
 * node derives the same ports from it. When {@code server.cluster.peers}, {@code
 * server.cluster.discovery} or {@code broker.controller_address} is set, Kafka's list has no
 * effect.
 */
public final class KafkaQuorum {
  public static final String ROLES = "process.roles";
  public static final String VOTERS = "controller.quorum.voters";
  public static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

  private static final int FIRST_PORT = Integer.parseInt(NodeKeys.PORT.defaultText().orElseThrow());

  /** A broker on the machine of a controller has this port plus the last three digits of its id. */
  private static final int FIRST_BROKER_PORT = 43_000;

  private static final List<String> ABOUT_LISTENERS =
      List.of(
          "listeners",
          "advertised.listeners",
          "controller.listener.names",
          "inter.broker.listener.name");

  /** A controller in Kafka's form: {@code 1@host:9093}. */
  private record Voter(Optional<Integer> id, HostPort address) {}

  private final NodeValues values;
  private final Setting setting;
  private final List<Voter> voters;
  private final List<Mistake> mistakes;
  private final List<Setting> derived = new ArrayList<>();

  private KafkaQuorum(NodeValues values, Setting setting, List<Mistake> mistakes) {
    this.values = values;
    this.setting = setting;
    this.voters = voters(setting.value());
    this.mistakes = mistakes;
  }

  /** Checks the form of one of these settings. */
  static Optional<Mistake> check(Setting setting, String name) {
    if (name.equals(ROLES)) {
      return NodeKeys.ROLES.allows(setting.value())
          ? Optional.empty()
          : Optional.of(Mistake.badValue(setting, NodeKeys.ROLES.allowed()));
    }
    boolean withIds = name.equals(VOTERS);
    try {
      List<Voter> voters = voters(setting.value());
      long ids = voters.stream().flatMap(voter -> voter.id.stream()).distinct().count();
      if (ids == (withIds ? voters.size() : 0)) {
        return Optional.empty();
      }
    } catch (IllegalArgumentException malformed) {
      // Reported below.
    }
    String form = withIds ? "id@host:port, each id once" : "host:port";
    return Optional.of(Mistake.badValue(setting, "a list of " + form + ", separated by commas"));
  }

  /** In an order that doesn't depend on that of the text. */
  private static List<Voter> voters(String text) {
    return Stream.of(text.split(",", -1))
        .filter(entry -> !entry.isBlank())
        .map(KafkaQuorum::voter)
        .distinct()
        .sorted(
            (a, b) ->
                a.id.isPresent() && b.id.isPresent()
                    ? a.id.get().compareTo(b.id.get())
                    : a.address.toString().compareTo(b.address.toString()))
        .toList();
  }

  /** Kafka skips the name of a listener, and connects to this machine when there is no host. */
  private static Voter voter(String entry) {
    int at = entry.indexOf('@');
    HostPort address =
        HostPort.parse(
            entry
                .substring(at + 1)
                .trim()
                .replaceFirst("^[\\w.-]*://", "")
                .replaceFirst("^(0\\.0\\.0\\.0|\\[::])?:", "localhost:"));
    var _ = NodeKeyForms.host(address.host());
    return new Voter(
        at < 0 ? Optional.empty() : Optional.of(Integer.valueOf(entry.substring(0, at).trim())),
        address);
  }

  /** Whether Gofka's own settings say where the controllers are. */
  static boolean isReplaced(NodeValues values) {
    return values.isWritten(NodeKeys.PEERS)
        || values.isWritten(NodeKeys.DISCOVERY)
        || (!values.isController() && values.isWritten(NodeKeys.CONTROLLER_ADDRESS));
  }

  /** Kafka's list of controllers, if it has an effect. */
  static Optional<Setting> list(NodeValues values) {
    return Stream.of(VOTERS, BOOTSTRAP_SERVERS)
        .map(name -> values.setting(NodeConfigReader.KAFKA + name))
        .filter(list -> !isReplaced(values) && !voters(list.value()).isEmpty())
        .findFirst();
  }

  /**
   * The settings that follow from Kafka's list, apart from those that the user has made.
   *
   * @param mistakes receives what keeps the list from being followed
   */
  static List<Setting> settings(NodeValues values, List<Mistake> mistakes) {
    Optional<Setting> list = list(values);
    if (list.isEmpty()) {
      return List.of();
    }
    KafkaQuorum quorum = new KafkaQuorum(values, list.get(), mistakes);
    if (values.isController()) {
      quorum.ofController();
    } else {
      quorum.ofBroker();
    }
    return quorum.derived;
  }

  /** For a broker that would wait for ever if its only controller has the same settings. */
  static Optional<String> note(NodeValues values) {
    return list(values)
        .filter(list -> !values.isController() && voters(list.value()).size() == 1)
        .flatMap(
            list -> {
              HostPort only = voters(list.value()).get(0).address;
              return !acceptsBrokers(only, values)
                  ? Optional.of(
                      "If the controller at %s is a broker, too, it accepts this one only with %s."
                          .formatted(
                              only, list.form().assignment(NodeKeys.ADDRESS.name(), only.host())))
                  : Optional.empty();
            });
  }

  private void ofController() {
    List<Voter> own = voters.stream().filter(this::isSelf).toList();
    if (own.size() != 1) {
      mistakes.add(Mistake.badValue(setting, listWithThisNode()));
    } else if (voters.size() > 1) {
      ofOneAmongSeveral(own.get(0));
    } else if (acceptsBrokers(own.get(0).address, values)) {
      derive(NodeKeys.ADDRESS, own.get(0).address.host());
      if (!values.isWritten(NodeKeys.ADDRESS)) {
        bindLikeControllerListener();
      }
    }
  }

  private String listWithThisNode() {
    return voters.get(0).id.isPresent()
        ? "a list that contains this controller's node.id, which is "
            + values.id().map(String::valueOf).orElse("not set")
        : "a list that contains this controller once, with the port of its controller listener and"
            + " a name of this machine. Remove it for a single controller; to add this one to a"
            + " running cluster, set server.cluster.peers instead";
  }

  /**
   * Nothing tells the only controller whether there are other brokers. If it protects its clients
   * or is called localhost, it doesn't open another port for a mere possibility.
   */
  private static boolean acceptsBrokers(HostPort only, NodeValues values) {
    return !values.roles().contains(Role.BROKER)
        || !(only.isLoopback() || ClusterSecurityKeys.protectsClients(values))
        || values.kafka().entrySet().stream()
            .filter(entry -> entry.getKey().endsWith(".replication.factor"))
            .anyMatch(entry -> Integer.parseInt(entry.getValue().trim()) > 1);
  }

  private void ofOneAmongSeveral(Voter own) {
    Map<Voter, HostPort> addresses = nodeAddresses();
    derive(NodeKeys.PEERS, join(voters.stream().map(it -> name(it) + "=" + addresses.get(it))));
    require(NodeKeys.NODE_ID, name(own));
    require(NodeKeys.ADDRESS, addresses.get(own).host());
    require(NodeKeys.PORT, Integer.toString(addresses.get(own).port()));
    if (!own.address.isLoopback()) {
      bindLikeControllerListener();
    }
  }

  private void bindLikeControllerListener() {
    values
        .kafka("controller.listener.names")
        .ifPresent(names -> bindLike(names.split(",", -1)[0].trim()));
  }

  /** A listener without logins may be protected by the network that it is bound to. */
  private void bindLike(String listenerName) {
    listenersOnly().get(LISTENERS).stream()
        .filter(listener -> listener.name().equalsIgnoreCase(listenerName))
        .filter(listener -> !listener.anyInterface())
        .forEach(listener -> derive(NodeKeys.BIND_ADDRESS, listener.host()));
  }

  /** Without ids, the address is all that controllers know of each other. */
  private static String name(Voter voter) {
    return voter
        .id
        .map(id -> "gofka-" + id)
        .orElseGet(() -> voter.address.toString().replaceAll("[^\\w.-]", "-"));
  }

  private void ofBroker() {
    derive(
        NodeKeys.CONTROLLER_ADDRESS,
        join(nodeAddresses().values().stream().map(HostPort::toString)));
    HostPort own = new HostPort(brokerHost(), FIRST_PORT);
    derive(NodeKeys.ADDRESS, own.host());
    BrokerConfig config = listenersOnly();
    String between = config.interBrokerListenerName();
    if (!own.isLoopback()
        && withHosts(config).stream()
            .anyMatch(it -> it.name().equals(between) && it.host().equals(own.host()))) {
      bindLike(between);
    }
    if (voters.stream().anyMatch(voter -> isOneMachine(voter.address, own))) {
      derive(NodeKeys.PORT, Integer.toString(FIRST_BROKER_PORT + values.id().orElse(0) % 1_000));
    }
  }

  /** Controllers on one machine get one port after the other. */
  private Map<Voter, HostPort> nodeAddresses() {
    Map<Voter, HostPort> addresses = new LinkedHashMap<>();
    for (Voter voter : voters) {
      long before =
          addresses.values().stream().filter(other -> isOneMachine(other, voter.address)).count();
      addresses.put(voter, voter.address.withPort(FIRST_PORT + (int) before));
    }
    return addresses;
  }

  private static boolean isOneMachine(HostPort one, HostPort other) {
    return one.host().equalsIgnoreCase(other.host()) || (one.isLoopback() && other.isLoopback());
  }

  /**
   * The host at which Kafka's brokers would reach this one. If that is another machine, it forwards
   * the port of the listener only, so the nodes need this machine's own address.
   */
  private String brokerHost() {
    if (values.isSet(NodeKeys.ADDRESS.name())) {
      return values.address().host();
    }
    BrokerConfig config = listenersOnly();
    List<Listener> named = withHosts(config);
    Optional<String> host =
        named.stream()
            .filter(listener -> listener.name().equals(config.interBrokerListenerName()))
            .findFirst()
            .or(() -> named.stream().findFirst())
            .map(Listener::host);
    if (voters.stream().allMatch(voter -> voter.address.isLoopback())) {
      return "localhost";
    }
    return host.filter(name -> !new HostPort(name, 0).isLoopback() && !ThisMachine.isOther(name))
        .or(ThisMachine::address)
        .or(() -> host)
        .orElse("localhost");
  }

  /** The advertised ones first. */
  private static List<Listener> withHosts(BrokerConfig config) {
    return Stream.concat(
            config.find(ADVERTISED_LISTENERS).orElse(List.of()).stream(),
            config.get(LISTENERS).stream())
        .filter(listener -> !listener.anyInterface())
        .toList();
  }

  /**
   * Whether a voter is this node. Without an id, it is if it has the port of one of this node's
   * controller listeners, and a host of this machine or an advertised one. This must be strict: a
   * second controller that took the first one's address for its own would start a separate cluster.
   */
  private boolean isSelf(Voter voter) {
    if (voter.id.isPresent()) {
      return voter.id.equals(values.id());
    }
    BrokerConfig config = listenersOnly();
    Set<String> hosts = new HashSet<>(Set.of("localhost", "127.0.0.1", "::1"));
    config.get(LISTENERS).forEach(listener -> hosts.add(listener.host()));
    config
        .find(ADVERTISED_LISTENERS)
        .ifPresent(all -> all.forEach(place -> hosts.add(place.host())));
    return config.get(LISTENERS).stream()
            .filter(listener -> config.controllerListenerNames().contains(listener.name()))
            .anyMatch(listener -> listener.port() == voter.address.port())
        && (hosts.contains(voter.address.host())
            || (!voter.address.isLoopback() && ThisMachine.is(voter.address.host())));
  }

  private BrokerConfig listenersOnly() {
    Map<String, String> kafka = new HashMap<>();
    ABOUT_LISTENERS.forEach(name -> values.kafka(name).ifPresent(value -> kafka.put(name, value)));
    return BrokerConfig.of(kafka);
  }

  private void derive(ConfigKey<?> key, String value) {
    if (!values.isSet(key.name())) {
      derived.add(new Setting(key.name(), value, setting.where(), setting.form()));
    }
  }

  /** For what the other controllers derive about this one. */
  private void require(ConfigKey<?> key, String value) {
    Setting written = values.setting(key.name());
    if (values.isSet(key.name()) && !written.value().trim().equals(value)) {
      mistakes.add(
          Mistake.badValue(
              written,
              "%s, which the other controllers take from %s. For other names and addresses, list all controllers in server.cluster.peers"
                  .formatted(value, setting.name())));
    }
    derive(key, value);
  }

  private static String join(Stream<String> entries) {
    return entries.collect(Collectors.joining(","));
  }
}
