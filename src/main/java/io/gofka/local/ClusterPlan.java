package io.gofka.local;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a user has ordered.
 *
 * @param topics number of partitions by name
 * @param settings of all brokers, by their Kafka names
 * @param folder for the data; empty when it isn't kept
 * @param port of the first node; empty for free ones
 * @param httpPort of the dashboard, 0 for a free port; empty for no HTTP servers
 * @param users passwords by name, in the order in which they were given
 */
record ClusterPlan(
    int nodes,
    Map<String, Integer> topics,
    Map<String, String> settings,
    Optional<Path> folder,
    OptionalInt port,
    OptionalInt httpPort,
    boolean tls,
    Map<String, String> users) {
  /** As usual in production; more only cost time. */
  private static final int MOST_REPLICAS = 3;

  private static final String HOST = "127.0.0.1";
  private static final String KAFKA = "kafka.";

  /**
   * Whether the metadata has a node of its own, which users don't see: so any number of the others
   * can be killed, and nobody waits for elections.
   */
  boolean hasController() {
    return nodes > 1;
  }

  /**
   * All settings of the node that has only metadata, by the names of a configuration file.
   *
   * @param port for the brokers
   */
  Map<String, String> ofController(int clientPort, int port, Path data) {
    Map<String, String> all = common(clientPort, data);
    all.put("server.roles", "controller");
    all.put("server.node_id", "controller");
    all.put("server.id", "100"); // No broker has it.
    all.put("server.address", HOST);
    all.put("server.port", Integer.toString(port));
    return all;
  }

  /** All settings of the only node. */
  Map<String, String> ofSingleNode(int clientPort, Path data) {
    Map<String, String> all = common(clientPort, data);
    all.put("server.id", "1");
    return all;
  }

  /**
   * All settings of one of several brokers.
   *
   * @param port for other nodes
   */
  Map<String, String> ofBroker(int id, int clientPort, int port, int controllerPort, Path data) {
    Map<String, String> all = common(clientPort, data);
    all.put("server.roles", "broker");
    all.put("server.id", Integer.toString(id));
    all.put("server.address", HOST);
    all.put("server.port", Integer.toString(port));
    all.put("broker.controller_address", HOST + ":" + controllerPort);
    return all;
  }

  /**
   * What a broker with TLS or logins has instead of, and beside, its other settings.
   *
   * @param ownPort for the cluster's own client
   */
  Map<String, String> ofSecuredBroker(ClusterSecurity security, int clientPort, int ownPort) {
    Map<String, String> all = new LinkedHashMap<>();
    security.ofBroker().forEach((name, value) -> all.put(KAFKA + name, value));
    all.put(
        KAFKA + "listeners",
        listener(security.protocol(), clientPort)
            + ","
            + listener(ClusterSecurity.OWN_LISTENER, ownPort));
    users.forEach((name, password) -> all.put("login.users." + name, password));
    return all;
  }

  private static String listener(String name, int port) {
    return name + "://" + HOST + ":" + port;
  }

  private Map<String, String> common(int clientPort, Path data) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("server.data_dir", data.toString());
    all.put("server.initial_backoff", "20ms");
    all.put("http.port", "-1");
    all.put(KAFKA + "listeners", listener("PLAINTEXT", clientPort));
    kafkaDefaults().forEach((name, value) -> all.put(KAFKA + name, value));
    settings.forEach((name, value) -> all.put(KAFKA + name, value));
    return all;
  }

  /** Tests don't wait for more members, and have few groups. */
  private Map<String, String> kafkaDefaults() {
    String replicas = Integer.toString(Math.min(nodes, MOST_REPLICAS));
    return Map.of(
        "group.initial.rebalance.delay.ms",
        "0",
        "offsets.topic.num.partitions",
        "1",
        "offsets.topic.replication.factor",
        replicas,
        "transaction.state.log.num.partitions",
        "1",
        "share.coordinator.state.topic.num.partitions",
        "1");
  }
}
