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
    return fault.kind().isLink()
        ? link(fault, nodes, "is")
        : name(fault, nodes) + " " + fault.kind().predicate();
  }

  /** What has happened, such as “Broker 2 was killed”. */
  static String begun(SeenFault fault, Map<String, NodeState> nodes) {
    String first = name(fault, nodes);
    String disk = "The disk of " + NodeNames.of(nodes, fault.node());
    return switch (fault.kind()) {
      case KILL, PAUSE, ELECTION -> first + " was " + fault.kind().done();
      // The controller fences a broker only later, which is an event of its own.
      case FENCE ->
          fault.role().equals("controller")
              ? first + " was fenced"
              : "The heartbeats of " + NodeNames.of(nodes, fault.node()) + " were stopped";
      case CUT_LINK, SLOW_LINK -> link(fault, nodes, "was");
      case SLOW_DISK -> disk + " was slowed down";
      case FULL_DISK -> disk + " was filled";
      case HANG_DISK -> disk + " was stalled";
      case LOSE_DISK -> first + " lost all its files and was killed";
      case DAMAGE_RECORD -> disk + " was damaged";
    };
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
      case PAUSE -> first + " resumes";
      case FENCE ->
          first
              + (fault.role().equals("controller")
                  ? " rejoins the quorum"
                  : " sends heartbeats again");
      case CUT_LINK -> "The links of " + name + " work again";
      case SLOW_LINK -> "The links of " + name + " are fast again";
      case SLOW_DISK -> "The disk of " + name + " is fast again";
      case FULL_DISK -> "The disk of " + name + " has room again";
      case HANG_DISK -> "The disk of " + name + " no longer hangs";
      case LOSE_DISK -> first + " starts with an empty disk, and copies its replicas again";
      case DAMAGE_RECORD -> first + " scrubs the topic";
      case ELECTION -> "The controllers elect a new leader";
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

  private static String link(SeenFault fault, Map<String, NodeState> nodes, String verb) {
    String node = NodeNames.of(nodes, fault.node());
    String other = fault.other().map(id -> NodeNames.of(nodes, id)).orElse("all other nodes");
    boolean cut = fault.kind() == FaultKind.CUT_LINK;
    String done = " " + verb + (cut ? " blocked" : " delayed");
    return switch (fault.way().orElse("both")) {
      case "in" -> "Traffic from " + other + " to " + node + done;
      case "out" -> "Traffic from " + node + " to " + other + done;
      default ->
          cut
              ? name(fault, nodes) + " " + verb + " cut off from " + other
              : "Traffic between " + node + " and " + other + done;
    };
  }

  private static String name(SeenFault fault, Map<String, NodeState> nodes) {
    NodeState node = nodes.get(fault.node());
    return node != null && fault.role().equals("controller")
        ? "Controller " + node.id()
        : NodeNames.first(nodes, fault.node());
  }
}
