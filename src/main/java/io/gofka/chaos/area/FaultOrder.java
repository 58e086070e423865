package io.gofka.chaos.area;

import io.gofka.chaos.fault.Fault;
import io.gofka.common.Role;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A fault as somebody has ordered it.
 *
 * @param node where it happens
 * @param role what is fenced in a node that is both broker and controller
 * @param other the other end of a link; empty for all nodes
 * @param seconds empty until it is undone
 * @param by who orders it, in words
 */
record FaultOrder(
    FaultKind kind,
    String node,
    Role role,
    Optional<String> other,
    Fault.Way way,
    OptionalLong seconds,
    String by) {
  static final long DEFAULT_SECONDS = 10;

  /** A controller is missed for longer than its quorum needs for an election. */
  static final long DEFAULT_CONTROLLER_SECONDS = 5;

  /** A node needs up to 18 s to notice that its disk hangs. */
  static final long DEFAULT_HANG_SECONDS = 30;

  static final List<Field> FIELDS =
      List.of(
          Field.required("kind", Field.Type.TEXT, "One of " + FaultKind.words() + "."),
          Field.optional(
              "node",
              Field.Type.TEXT,
              "The node's name or its numeric id. Not needed for an election."),
          Field.optional(
              "role",
              Field.Type.TEXT,
              "broker or controller: what to fence in a node that is both. Default: the broker."),
          Field.optional(
              "other",
              Field.Type.TEXT,
              "For links: name or id of the node at the other end. Default: all nodes."),
          Field.optional(
              "way",
              Field.Type.TEXT,
              "For links: both, in or out, seen from the node. Default: both."),
          Field.optional(
              "seconds",
              Field.Type.WHOLE,
              "How long it lasts; 0 until it is undone. Default: 10; 5 for a controller's"
                  + " fence, and 30 for hang-disk. Not for damage-record."),
          Field.optional("by", Field.Type.TEXT, "Who causes it, for the story and the logs."),
          Field.optional(
              "told",
              Field.Type.TRUTH,
              "Set by a node that passes an order on, because it writes the story."));

  private static final int MAX_WHO = 60;

  /**
   * @throws Refused when it makes no sense in this cluster
   */
  static FaultOrder read(Arguments asked, Cluster cluster) {
    FaultKind kind =
        FaultKind.of(asked.text("kind"))
            .orElseThrow(
                () ->
                    new Refused(
                        "There is no fault "
                            + asked.text("kind")
                            + ", but "
                            + FaultKind.words()
                            + "."));
    NodeState node =
        node(
            cluster,
            kind == FaultKind.ELECTION
                ? Integer.toString(cluster.image().controllerId())
                : asked
                    .optionalText("node")
                    .orElseThrow(() -> new Refused("Name the “node” that the fault is for.")));
    Role role = role(node, asked.optionalText("role"));
    if (kind.destroysData() && role != Role.BROKER) {
      throw new Refused(
          kind.word() + " is a fault of brokers. Name a broker instead of " + node.nodeId() + ".");
    }
    Optional<String> other = asked.optionalText("other").map(name -> node(cluster, name).nodeId());
    if (other.isPresent() && !kind.isLink()) {
      throw new Refused("“other” is for links; a fault " + kind.word() + " has none.");
    }
    if (other.filter(node.nodeId()::equals).isPresent()) {
      throw new Refused(node.nodeId() + " has no link to itself. Name another node.");
    }
    return new FaultOrder(
        kind,
        node.nodeId(),
        role,
        other,
        way(asked.optionalText("way")),
        seconds(kind, role, asked.optionalWhole("seconds")),
        shortened(asked.by()));
  }

  private static String shortened(String who) {
    return who.length() <= MAX_WHO ? who : who.substring(0, MAX_WHO);
  }

  private static NodeState node(Cluster cluster, String asked) {
    return cluster.nodes().values().stream()
        .filter(node -> node.nodeId().equals(asked) || Integer.toString(node.id()).equals(asked))
        .findFirst()
        .orElseThrow(
            () ->
                new Refused(
                    "There is no node "
                        + asked
                        + ", but "
                        + String.join(", ", cluster.nodes().keySet())
                        + "."));
  }

  private static Role role(NodeState node, Optional<String> asked) {
    Role usual = node.roles().contains(Role.BROKER) ? Role.BROKER : Role.CONTROLLER;
    if (asked.isEmpty()) {
      return usual;
    }
    for (Role role : node.roles()) {
      if (role.name().toLowerCase(Locale.ROOT).equals(asked.get())) {
        return role;
      }
    }
    throw new Refused(node.nodeId() + " is no " + asked.get() + ".");
  }

  private static Fault.Way way(Optional<String> asked) {
    if (asked.isEmpty()) {
      return Fault.Way.BOTH;
    }
    for (Fault.Way way : Fault.Way.values()) {
      if (way.word().equals(asked.get())) {
        return way;
      }
    }
    throw new Refused("“way” is both, in or out, not " + asked.get() + ".");
  }

  private static OptionalLong seconds(FaultKind kind, Role role, OptionalLong asked) {
    if (kind == FaultKind.DAMAGE_RECORD) {
      if (asked.orElse(0) != 0) {
        throw new Refused("A record stays damaged until its repair. Leave “seconds” out.");
      }
      return OptionalLong.empty();
    }
    if (asked.isEmpty() && kind == FaultKind.HANG_DISK) {
      return OptionalLong.of(DEFAULT_HANG_SECONDS);
    }
    if (asked.isEmpty()) {
      return OptionalLong.of(
          kind == FaultKind.FENCE && role == Role.CONTROLLER
              ? DEFAULT_CONTROLLER_SECONDS
              : DEFAULT_SECONDS);
    }
    if (asked.getAsLong() < 0 || asked.getAsLong() > Fault.MAX_SECONDS) {
      throw new Refused(
          "A fault lasts from 1 to "
              + Fault.MAX_SECONDS
              + " seconds, or 0 for “until it is undone”, not "
              + asked.getAsLong()
              + ".");
    }
    return asked.getAsLong() == 0 ? OptionalLong.empty() : asked;
  }

  /** The request that the node itself gets. */
  JsonObject asRequest() {
    JsonObject request =
        new JsonObject()
            .put("kind", kind.word())
            .put("node", node)
            .put("role", role.name().toLowerCase(Locale.ROOT))
            .put("way", way.word())
            .put("seconds", seconds.orElse(0))
            .put("by", by)
            .put("told", true);
    other.ifPresent(name -> request.put("other", name));
    return request;
  }

  /** The fault in the node, for kinds that a node has in itself. */
  Fault fault(String id) {
    return new Fault(id, kind.inNode(role).orElseThrow(), other, way, seconds, by);
  }
}
