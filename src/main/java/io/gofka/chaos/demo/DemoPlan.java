package io.gofka.chaos.demo;

import io.gofka.common.Role;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The nodes of a demo and their ports, all on this machine only.
 *
 * @param httpPort of the visualizer, whose page outlives each of the nodes
 * @param nodePort of the visualizer
 * @param nodes brokers and controllers
 */
public record DemoPlan(int httpPort, int nodePort, List<DemoNode> nodes) {
  /** Name of the visualizer, which runs in the process of the demo. */
  public static final String VISUALIZER = "visualizer";

  static final String HOST = "127.0.0.1";

  public static final int MOST_CONTROLLERS = 9;
  public static final int MOST_BROKERS = 30;

  /** Controllers have higher ids than brokers, so that both count from 1. */
  private static final int BEFORE_FIRST_CONTROLLER = 100;

  /** Below the range that Linux takes the ports of outgoing connections from. */
  private static final int FIRST_NODE_PORT = 19_091;

  /** Copies of a partition, if there are so many brokers. */
  private static final int COPIES = 3;

  public DemoPlan {
    nodes = List.copyOf(nodes);
  }

  /**
   * @param firstPort for the clients of the first broker; each further one has the second port
   *     after it, and the ports between them are for Kafka's tools to ask controllers
   * @param httpPort for the page
   */
  public static DemoPlan of(
      int controllers, int brokers, int firstPort, int httpPort, FreePorts ports) {
    int page = ports.from(httpPort);
    int nodePort = ports.from(FIRST_NODE_PORT);
    List<DemoNode> nodes = new ArrayList<>();
    for (int id = 1; id <= brokers; id++) {
      int clientPort = ports.from(firstPort + 2 * (id - 1));
      nodes.add(
          new DemoNode(
              Role.BROKER, id, clientPort, ports.from(FIRST_NODE_PORT), ports.from(page + 1)));
    }
    for (int number = 1; number <= controllers; number++) {
      int clientPort = ports.from(firstPort + 2 * number - 1);
      nodes.add(
          new DemoNode(
              Role.CONTROLLER,
              BEFORE_FIRST_CONTROLLER + number,
              clientPort,
              ports.from(FIRST_NODE_PORT),
              ports.from(page + 1)));
    }
    return new DemoPlan(page, nodePort, nodes);
  }

  private List<DemoNode> with(Role role) {
    return nodes.stream().filter(node -> node.role() == role).toList();
  }

  public List<DemoNode> brokers() {
    return with(Role.BROKER);
  }

  public List<DemoNode> controllers() {
    return with(Role.CONTROLLER);
  }

  /** Addresses of all brokers, for clients. */
  public String bootstrap() {
    return brokers().stream().map(DemoNode::bootstrap).collect(Collectors.joining(","));
  }

  /** How many copies a partition can have. */
  public int copies() {
    return Math.min(COPIES, brokers().size());
  }

  /**
   * The configuration file of a node.
   *
   * @param data its data directory
   */
  public String yaml(DemoNode node, Path data) {
    return yaml(node.name(), node.role(), node.nodePort(), node.httpPort(), data)
        + """
        server.id: %s
        kafka:
          listeners: PLAINTEXT://%s
          default.replication.factor: %s
          min.insync.replicas: %s
          # Of each partition, the newest records are kept: a demo can run for days.
          log.segment.bytes: 4194304
          log.retention.bytes: 16777216
        """
            .formatted(node.id(), node.bootstrap(), copies(), copies() == COPIES ? COPIES - 1 : 1);
  }

  /** The configuration file of the visualizer. */
  public String visualizerYaml(Path data) {
    return yaml(VISUALIZER, Role.VISUALIZER, nodePort, httpPort, data);
  }

  private String yaml(String name, Role role, int ownPort, int ownHttpPort, Path data) {
    return """
    server:
      node_id: %s
      roles: [%s]
      address: %s
      port: %s
      data_dir: '%s'
      cluster:
        peers: {%s}
    http:
      address: %s
      port: %s
      login: false
    chaos.enabled: true
    """
        .formatted(
            name,
            role.name().toLowerCase(Locale.ROOT),
            HOST,
            ownPort,
            data.toString().replace("'", "''"),
            peers(),
            HOST,
            ownHttpPort);
  }

  private String peers() {
    return controllers().stream()
        .map(node -> "'%s': '%s:%s'".formatted(node.name(), HOST, node.nodePort()))
        .collect(Collectors.joining(", "));
  }
}
