package io.gofka.chaos.area;

import io.gofka.chaos.fault.Fault;
import io.gofka.chaos.fault.RunningFault;
import io.gofka.dashboard.cluster.NodeState;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A fault as the section {@code faults} of a report describes it.
 *
 * @param reporter the node that has reported it and can end it
 * @param node where it happens
 * @param role what it concerns in the node: {@code broker} or {@code controller}
 * @param other the other end of a link; empty for all nodes
 * @param sinceMs in milliseconds since 1970
 */
record SeenFault(
    String id,
    String reporter,
    FaultKind kind,
    String node,
    String role,
    Optional<String> other,
    String way,
    long sinceMs,
    OptionalLong seconds,
    String by) {
  /** When it ends by itself, in milliseconds since 1970. */
  OptionalLong untilMs() {
    return seconds.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(sinceMs + 1_000 * seconds.getAsLong());
  }

  static SeenFault of(RunningFault running, String nodeId, String role) {
    Fault fault = running.fault();
    return new SeenFault(
        fault.id(),
        nodeId,
        FaultKind.of(fault.kind()),
        nodeId,
        fault.kind() == Fault.Kind.FENCE_CONTROLLER ? "controller" : role,
        fault.other(),
        fault.way().word(),
        running.sinceMs(),
        fault.seconds(),
        fault.by());
  }

  /** The same fault, reported by another node. */
  SeenFault by(String otherReporter) {
    return new SeenFault(id, otherReporter, kind, node, role, other, way, sinceMs, seconds, by);
  }

  JsonObject asJson() {
    JsonObject json =
        new JsonObject()
            .put("kind", kind.word())
            .put("node", node)
            .put("role", role)
            .put("since", sinceMs)
            .put("by", by);
    if (kind.isLink()) {
      json.put("way", way);
      other.ifPresent(name -> json.put("other", name));
    }
    seconds.ifPresent(value -> json.put("seconds", value).put("until", untilMs().orElseThrow()));
    return json;
  }

  private static Optional<SeenFault> read(String reporter, String id, JsonObject json) {
    return FaultKind.of(json.getString("kind", ""))
        .map(
            kind ->
                new SeenFault(
                    id,
                    reporter,
                    kind,
                    json.getString("node", reporter),
                    json.getString("role", "broker"),
                    Optional.ofNullable(json.getString("other")),
                    json.getString("way", "both"),
                    json.getLong("since", 0L),
                    json.containsKey("seconds")
                        ? OptionalLong.of(json.getLong("seconds"))
                        : OptionalLong.empty(),
                    json.getString("by", "")));
  }

  /**
   * The faults that run in a cluster, by id. Those of a node that no longer reports are left out
   * when their time is over, or when they would last until they are undone: they may have ended
   * with its process.
   */
  static SortedMap<String, SeenFault> all(Collection<NodeState> nodes, long nowMs) {
    SortedMap<String, SeenFault> all = new TreeMap<>();
    for (NodeState node : nodes) {
      for (Map.Entry<String, Object> entry : node.section(FaultSource.SECTION)) {
        if (entry.getValue() instanceof JsonObject json) {
          read(node.nodeId(), entry.getKey(), json)
              .filter(
                  fault ->
                      node.lost().isEmpty()
                          || (fault.untilMs().isPresent() && fault.untilMs().getAsLong() > nowMs))
              .ifPresent(fault -> all.put(fault.id(), fault));
        }
      }
    }
    return all;
  }
}
