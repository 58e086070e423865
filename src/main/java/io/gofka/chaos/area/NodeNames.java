package io.gofka.chaos.area;

import io.gofka.common.Role;
import io.gofka.common.Words;
import io.gofka.dashboard.cluster.NodeState;
import java.util.Map;

/** How sentences name nodes: “broker 2”, “controller 11”. */
final class NodeNames {
  private NodeNames() {}

  static String of(Map<String, NodeState> nodes, String nodeId) {
    NodeState node = nodes.get(nodeId);
    if (node == null) {
      return nodeId;
    }
    return node.roles().contains(Role.BROKER)
        ? "broker " + node.id()
        : node.roles().contains(Role.CONTROLLER) ? "controller " + node.id() : nodeId;
  }

  /** The same for the begin of a sentence. */
  static String first(Map<String, NodeState> nodes, String nodeId) {
    String name = of(nodes, nodeId);
    return nodes.containsKey(nodeId) ? Words.capital(name) : name;
  }
}
