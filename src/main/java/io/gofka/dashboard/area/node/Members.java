package io.gofka.dashboard.area.node;

import io.gofka.common.Role;
import io.gofka.dashboard.area.node.NodeCondition.Level;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedRaft;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes as brokers and as controllers, and how they are.
 *
 * @param troubles one for each node that has any
 * @param recovering names of brokers that answer, but have copies that aren't in sync
 */
public record Members(
    List<Member> brokers,
    List<Member> controllers,
    List<NodeTrouble> troubles,
    List<String> recovering) {
  /** A broker or a controller. A node can be both. */
  public record Member(NodeState node, NodeCondition condition) {
    Optional<NodeTrouble> trouble(String name, boolean broker) {
      return condition
          .trouble()
          .map(what -> new NodeTrouble(name, what, condition.level() == Level.FAULT, broker));
    }
  }

  /**
   * Each node once, brokers first; one that is both counts as a broker, unless it is well as one.
   */
  public List<Member> nodes() {
    SortedMap<String, Member> others = new TreeMap<>();
    controllers.forEach(one -> others.put(one.node().nodeId(), one));
    List<Member> nodes = new ArrayList<>();
    for (Member broker : brokers) {
      Member controller = others.remove(broker.node().nodeId());
      boolean wellAsBroker = broker.condition().trouble().isEmpty();
      nodes.add(
          wellAsBroker && controller != null && controller.condition().trouble().isPresent()
              ? controller
              : broker);
    }
    nodes.addAll(others.values());
    return nodes;
  }

  public static Members of(
      Collection<NodeState> nodes,
      Placement placement,
      Quorum quorum,
      OnPurpose onPurpose,
      long nowMs) {
    Members all =
        new Members(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (NodeState node : nodes) {
      String name = NodeName.of(node).toLowerCase(Locale.ROOT);
      Optional<NodeTrouble> trouble = Optional.empty();
      if (node.roles().contains(Role.BROKER)) {
        int behind = placement.on(node.id()).behind();
        Member broker =
            new Member(
                node,
                NodeCondition.ofBroker(
                    node, placement.image(), onPurpose.of(node, Role.BROKER), behind, nowMs));
        all.brokers.add(broker);
        trouble = broker.trouble(name, true);
        if (trouble.isEmpty() && behind > 0) {
          all.recovering.add(name);
        }
      }
      if (node.roles().contains(Role.CONTROLLER) || node.find(ReportedRaft.SECTION).isPresent()) {
        Member controller =
            new Member(
                node,
                NodeCondition.ofController(
                    node,
                    onPurpose.of(node, Role.CONTROLLER),
                    quorum.answeredMs(node.nodeId()),
                    nowMs));
        all.controllers.add(controller);
        trouble = trouble.or(() -> controller.trouble("controller " + node.id(), false));
      }
      trouble.ifPresent(all.troubles::add);
    }
    return all;
  }
}
