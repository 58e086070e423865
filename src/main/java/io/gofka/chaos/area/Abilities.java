package io.gofka.chaos.area;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Section;
import java.util.List;

/**
 * What a node can break.
 *
 * @param allowed whether faults may be made in the node
 * @param processes the nodes that it can kill and pause
 */
record Abilities(boolean allowed, List<String> processes) {
  static final Section<Abilities> SECTION = new Section<>("chaos") {};

  /** Whether any node accepts faults. */
  static boolean anyAllowed(Cluster cluster) {
    return cluster.nodes().values().stream().anyMatch(node -> node.section(SECTION).allowed());
  }

  /** The nodes that report that they can kill and pause this one. */
  static List<String> ownersOf(Cluster cluster, String victim) {
    return cluster.nodes().values().stream()
        .filter(node -> node.section(SECTION).processes().contains(victim))
        .map(NodeState::nodeId)
        .toList();
  }
}
