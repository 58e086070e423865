package io.gofka.chaos.area;

import io.gofka.common.Words;
import io.gofka.dashboard.cluster.NodeState;
import java.util.Locale;
import java.util.Map;

/** Faults as sentences. */
final class FaultWords {
  private FaultWords() {}

  /** What is true while the fault runs, such as “Broker 2 is killed”. */
  static String now(SeenFault fault, Map<String, NodeState> nodes) {
    return subject(fault, nodes, "is");
  }

  /** What has happened, such as “Broker 2 was killed”. */
  static String begun(SeenFault fault, Map<String, NodeState> nodes) {
    if (fault.kind() == FaultKind.LOSE_DISK) {
      return name(fault, nodes) + " lost all its files and was killed";
    }
    // The controller fences a broker only later, which is an event of its own.
    return fault.kind() == FaultKind.FENCE && !fault.role().equals("controller")
        ? name(fault, nodes) + " was made to stop sending heartbeats"
        : subject(fault, nodes, "was");
  }

  /** The same for a damaged record. */
  static String damaged(SeenFault fault, DamagedRecord record, Map<String, NodeState> nodes) {
    return "On the disk of %s, a bit of the batch at offset %s of %s-%s was flipped"
        .formatted(
            NodeNames.of(nodes, fault.node()), record.offset(), record.topic(), record.partition());
  }

  /** What has happened at its end, such as “Broker 2 starts again”. */
  static String ended(SeenFault fault, Map<String, NodeState> nodes) {
    String first = name(fault, nodes);
    String name = first.substring(0, 1).toLowerCase(Locale.ROOT) + first.substring(1);
    return switch (fault.kind()) {
      case KILL -> first + " starts again";
      case PAUSE -> first + " goes on";
      case FENCE -> first + " is heard again";
      case CUT_LINK -> "The links of " + name + " work again";
      case SLOW_LINK -> "The links of " + name + " are quick again";
      case SLOW_DISK -> "The disk of " + name + " is quick again";
      case FULL_DISK -> "The disk of " + name + " has room again";
      case HANG_DISK -> "The disk of " + name + " no longer hangs";
      case LOSE_DISK -> first + " starts with an empty disk, and copies its replicas again";
      case DAMAGE_RECORD -> first + " scrubs the topic";
      case ELECTION -> "The controllers vote";
    };
  }

  /** What is tried, as the title of a story: “Kill, broker 2, 10 s”. */
  static String order(FaultOrder order, Map<String, NodeState> nodes) {
    String kind = order.kind().word().replace('-', ' ');
    String first = Words.capital(kind);
    String where = ", " + NodeNames.of(nodes, order.node());
    if (order.kind() == FaultKind.DAMAGE_RECORD) {
      return first + where;
    }
    return order.kind() == FaultKind.ELECTION
        ? first
        : first
            + where
            + (order.seconds().isEmpty()
                ? ", until undone"
                : ", " + order.seconds().getAsLong() + " s");
  }

  private static String subject(SeenFault fault, Map<String, NodeState> nodes, String verb) {
    String name = name(fault, nodes);
    if (!fault.kind().isLink()) {
      return name + " " + verb + " " + fault.kind().done();
    }
    String other = fault.other().map(node -> NodeNames.of(nodes, node)).orElse("all other nodes");
    boolean cut = fault.kind() == FaultKind.CUT_LINK;
    return switch (fault.way().orElse("both")) {
      case "in" -> cut ? name + " hears nothing from " + other : name + " hears late from " + other;
      case "out" ->
          cut
              ? Words.capital(other)
                  + " "
                  + (fault.other().isEmpty() ? "hear" : "hears")
                  + " nothing from "
                  + NodeNames.of(nodes, fault.node())
              : Words.capital(other)
                  + " "
                  + (fault.other().isEmpty() ? "hear" : "hears")
                  + " late from "
                  + NodeNames.of(nodes, fault.node());
      default ->
          cut
              ? name + " " + verb + " cut off from " + other
              : name + " " + verb + " slowly connected to " + other;
    };
  }

  private static String name(SeenFault fault, Map<String, NodeState> nodes) {
    NodeState node = nodes.get(fault.node());
    return node != null && fault.role().equals("controller")
        ? "Controller " + node.id()
        : NodeNames.first(nodes, fault.node());
  }
}
