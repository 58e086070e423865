package io.gofka.node.config;

import io.gofka.common.HostPort;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the settings for nodes that find each other. */
final class DiscoveryRules {
  private final NodeValues values;
  private final List<Mistake> mistakes = new ArrayList<>();

  private DiscoveryRules(NodeValues values) {
    this.values = values;
  }

  /** All conflicts; empty when there are none. */
  static List<Mistake> check(NodeValues values) {
    DiscoveryRules rules = new DiscoveryRules(values);
    if (values.isSet(NodeKeys.DISCOVERY.name())) {
      rules.checkControllers();
      rules.checkPlaces();
      rules.checkPort();
    } else {
      rules.checkForgotten();
    }
    return rules.mistakes;
  }

  private void checkControllers() {
    Optional<Map<String, HostPort>> peers = values.find(NodeKeys.PEERS);
    if (values.isController() && values.controllers() == 0) {
      mistakes.add(
          Mistake.unsupported(
                  values.setting(NodeKeys.DISCOVERY.name()),
                  "a controller also needs server.cluster.controllers, the number of controllers that a"
                      + " new cluster begins with, such as 3. Otherwise controllers that haven't found"
                      + " each other yet would form several clusters")
              .against(NodeKeys.CONTROLLERS.name()));
    } else if (peers.isPresent() && values.controllers() != peers.get().size()) {
      add(
          NodeKeys.CONTROLLERS,
          "not set, or "
              + peers.get().size()
              + ", the number of controllers in server.cluster.peers");
    }
  }

  private void checkPlaces() {
    if (values.isSet(HazelcastKeys.MEMBERS.name()) && values.isSet(HazelcastKeys.SERVICE.name())) {
      add(HazelcastKeys.SERVICE, "not set together with hazelcast.members");
    }
  }

  private void checkPort() {
    int port = values.get(HazelcastKeys.PORT);
    String listeners = values.kafka("listeners").orElse("PLAINTEXT://:9092");
    if (port == values.address().port() || Listener.portsOf(listeners).contains(port)) {
      add(
          HazelcastKeys.PORT,
          "another port than those of server.port and kafka.listeners",
          NodeKeys.PORT.name(),
          "kafka.listeners");
    }
  }

  /** These would silently do nothing, and a controller would form a cluster of its own. */
  private void checkForgotten() {
    List<ConfigKey<?>> needy =
        new ArrayList<>(List.of(HazelcastKeys.MEMBERS, HazelcastKeys.SERVICE));
    if (values.find(NodeKeys.PEERS).isEmpty()) {
      needy.add(NodeKeys.CONTROLLERS);
    }
    needy.stream()
        .filter(key -> values.isSet(key.name()))
        .forEach(
            key ->
                add(
                    key,
                    "set only with server.cluster.discovery: hazelcast",
                    NodeKeys.DISCOVERY.name()));
  }

  private void add(ConfigKey<?> key, String allowed, String... otherKeys) {
    mistakes.add(Mistake.badValue(values.setting(key.name()), allowed).against(otherKeys));
  }
}
