package io.gofka.node.config;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.Listener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks settings that depend on each other: about this node, the other nodes, and roles. */
final class ClusterRules {
  private final NodeValues values;
  private final List<Mistake> mistakes = new ArrayList<>();

  private ClusterRules(NodeValues values) {
    this.values = values;
  }

  /** All conflicts; empty when there are none. */
  static List<Mistake> check(NodeValues values) {
    ClusterRules rules = new ClusterRules(values);
    rules.checkPeers();
    rules.checkControllerAddress();
    rules.checkRoles();
    rules.checkSameId("node.id");
    rules.checkSameId("broker.id");
    rules.checkSameDuration(NodeKeys.MAX_LAG_TIMEOUT, "replica.lag.time.max.ms");
    rules.checkSameDuration(NodeKeys.JOINING_DURATION, "group.initial.rebalance.delay.ms");
    rules.checkSameDuration(NodeKeys.HEARTBEAT_INTERVAL, "broker.heartbeat.interval.ms");
    rules.checkSameDuration(NodeKeys.KRAFT_TIMEOUT, "broker.session.timeout.ms");
    rules.checkSameDataDir();
    rules.checkHeartbeat();
    rules.checkPorts();
    rules.mistakes.addAll(DiscoveryRules.check(values));
    rules.mistakes.addAll(ClusterSecurityKeys.check(values));
    rules.mistakes.addAll(RegistryKeys.check(values));
    rules.mistakes.addAll(ConnectKeys.check(values));
    return rules.mistakes;
  }

  private void checkPeers() {
    if (!values.isWritten(NodeKeys.PEERS)) {
      return;
    }
    Optional<Map<String, HostPort>> peers = values.find(NodeKeys.PEERS);
    HostPort self = peers.orElse(Map.of()).get(values.nodeId());
    if (self != null && !values.isController()) {
      add(NodeKeys.PEERS, "a list of controllers; " + values.nodeId() + " (this node) isn't one");
    } else if (self != null && !self.equals(values.address())) {
      add(
          NodeKeys.PEERS,
          "a list in which this node has the address of server.address and server.port, "
              + values.address(),
          NodeKeys.ADDRESS.name(),
          NodeKeys.PORT.name());
    }
  }

  private void checkControllerAddress() {
    Optional<List<HostPort>> controllers = values.find(NodeKeys.CONTROLLER_ADDRESS);
    if (values.isController()) {
      boolean others =
          controllers.filter(all -> !all.equals(List.of(values.address()))).isPresent();
      if (others && values.find(NodeKeys.PEERS).isEmpty()) {
        add(
            NodeKeys.CONTROLLER_ADDRESS,
            values.address() + " or not set, because this node is a controller itself");
      }
    } else if (!values.isVisualizer()
        && controllers.isEmpty()
        && !values.isSet(NodeKeys.DISCOVERY.name())
        && values.find(NodeKeys.PEERS).isEmpty()) {
      add(
          values.isSet(NodeKeys.ROLES.name())
              ? NodeKeys.ROLES.name()
              : NodeConfigReader.KAFKA + KafkaQuorum.ROLES,
          "a list with controller, unless broker.controller_address or server.cluster.peers says"
              + " where the controllers are, or server.cluster.discovery finds them",
          NodeKeys.CONTROLLER_ADDRESS.name(),
          NodeKeys.PEERS.name(),
          NodeKeys.DISCOVERY.name());
    }
  }

  private void checkRoles() {
    Optional<Set<Role>> kafkas = values.kafka(KafkaQuorum.ROLES).map(NodeKeys.ROLES.parser());
    if (kafkas.isPresent() && !kafkas.get().equals(values.roles())) {
      String roles = values.setting(NodeKeys.ROLES.name()).value();
      add(
          NodeConfigReader.KAFKA + KafkaQuorum.ROLES,
          "the same as server.roles, which is " + roles);
    }
  }

  private void checkSameId(String kafkaName) {
    Optional<Integer> id = values.id();
    Optional<Integer> other = values.kafka(kafkaName).map(Integer::parseInt);
    if (other.isPresent() && !other.equals(id)) {
      add(
          NodeConfigReader.KAFKA + kafkaName,
          "the same as "
              + firstSet(NodeKeys.ID.name(), "kafka.node.id")
              + ", which is "
              + id.orElseThrow());
    }
  }

  private void checkSameDuration(ConfigKey<Long> key, String kafkaName) {
    Optional<String> kafkaMs = values.kafka(kafkaName);
    boolean both = values.isSet(key.name()) && kafkaMs.isPresent();
    if (both && Long.parseLong(kafkaMs.get()) != values.get(key)) {
      add(
          NodeConfigReader.KAFKA + kafkaName,
          "the same as " + key.name() + ", which is " + Durations.format(values.get(key)));
    }
  }

  private void checkSameDataDir() {
    Path dataDir = values.dataDir();
    if (values
        .kafka(NodeValues.METADATA_LOG_DIR)
        .filter(it -> !Path.of(it).equals(dataDir))
        .isPresent()) {
      add(
          NodeConfigReader.KAFKA + NodeValues.METADATA_LOG_DIR,
          "the same as server.data_dir, which is " + dataDir);
    }
  }

  private void checkHeartbeat() {
    long heartbeatMs = values.get(NodeKeys.HEARTBEAT_INTERVAL);
    long timeoutMs = values.get(NodeKeys.KRAFT_TIMEOUT);
    if (heartbeatMs >= timeoutMs) {
      boolean heartbeatSet = values.isSet(values.nameUsed(NodeKeys.HEARTBEAT_INTERVAL));
      add(
          heartbeatSet ? NodeKeys.HEARTBEAT_INTERVAL : NodeKeys.KRAFT_TIMEOUT,
          heartbeatSet
              ? "less than kraft.timeout, which is " + Durations.format(timeoutMs)
              : "more than broker.heartbeat_interval, which is " + Durations.format(heartbeatMs),
          NodeKeys.HEARTBEAT_INTERVAL.name(),
          NodeKeys.KRAFT_TIMEOUT.name());
    }
  }

  private void checkPorts() {
    int port = values.address().port();
    boolean alone =
        values.peers().keySet().equals(Set.of(values.nodeId()))
            && !values.isSet(NodeKeys.DISCOVERY.name());
    if (port == 0 && !alone) {
      add(NodeKeys.PORT, "more than 0, because the other nodes must know the port");
    }
    Optional<String> listeners = values.kafka("listeners");
    if (port != 0
        && values.isSet(NodeKeys.PORT.name())
        && Listener.portsOf(listeners.orElse("PLAINTEXT://:9092")).contains(port)) {
      add(
          NodeKeys.PORT,
          "another port than those of kafka.listeners, which are for Kafka clients",
          "kafka.listeners");
    }
  }

  private String firstSet(String key, String other) {
    return values.isSet(key) ? key : other;
  }

  private void add(ConfigKey<?> key, String allowed, String... otherKeys) {
    add(values.nameUsed(key), allowed, otherKeys);
  }

  private void add(String key, String allowed, String... otherKeys) {
    mistakes.add(Mistake.badValue(values.setting(key), allowed).against(otherKeys));
  }
}
