package io.gofka.chaos.area;

import io.gofka.chaos.fault.Fault;
import io.gofka.chaos.fault.RunningFault;
import io.gofka.common.Role;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Section;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A fault as the node reports it that can end it. Times are milliseconds since 1970.
 *
 * @param node where it happens: another node only for processes that are killed or paused
 * @param role what it concerns in the node: {@code broker} or {@code controller}
 * @param way of a link: {@code both}, {@code in} or {@code out}
 * @param other the other end of a link; empty for all nodes
 * @param seconds empty, like {@code until}, if it lasts until it is undone
 */
record SeenFault(
    FaultKind kind,
    String node,
    String role,
    long since,
    String by,
    Optional<String> way,
    Optional<String> other,
    Optional<Long> seconds,
    Optional<Long> until) {
  /** By id. A fault of a kind that this release does not know is left out. */
  static final Section<Map<String, SeenFault>> SECTION = new Section<>("faults") {};

  SeenFault {
    Objects.requireNonNull(kind);
    role = role.isEmpty() ? "broker" : role;
  }

  static SeenFault of(FaultOrder order, long sinceMs) {
    Optional<Long> seconds = order.seconds().stream().boxed().findFirst();
    return new SeenFault(
        order.kind(),
        order.node(),
        order.role().name().toLowerCase(Locale.ROOT),
        sinceMs,
        order.by(),
        order.kind().isLink() ? Optional.of(order.way().word()) : Optional.empty(),
        order.other(),
        seconds,
        seconds.map(length -> sinceMs + 1_000 * length));
  }

  /**
   * @param role of the node; that of the broker if it has both
   */
  static SeenFault of(RunningFault running, String nodeId, Role role) {
    Fault fault = running.fault();
    FaultOrder order =
        new FaultOrder(
            FaultKind.of(fault.kind()),
            nodeId,
            fault.kind() == Fault.Kind.FENCE_CONTROLLER ? Role.CONTROLLER : role,
            fault.other(),
            fault.way(),
            fault.seconds(),
            fault.by());
    return of(order, running.sinceMs());
  }

  /** The faults that run in a cluster, by id. */
  static SortedMap<String, SeenFault> all(Cluster cluster) {
    SortedMap<String, SeenFault> all = new TreeMap<>();
    cluster.nodes().values().forEach(node -> all.putAll(reportedBy(node, cluster.nowMs())));
    return all;
  }

  /**
   * The running faults that a node can end, by id. If it has stopped reporting, those are left out
   * whose time is over, or that would last until they are undone: they may have ended with its
   * process.
   */
  static SortedMap<String, SeenFault> reportedBy(NodeState node, long nowMs) {
    SortedMap<String, SeenFault> faults = new TreeMap<>(node.section(SECTION));
    if (node.lost().isPresent()) {
      faults.values().removeIf(fault -> fault.until.orElse(nowMs) <= nowMs);
    }
    return faults;
  }
}
