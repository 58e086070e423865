package io.gofka.dashboard.cluster;

import io.gofka.cluster.rpc.report.ReportFrame;
import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Follows the reports of the other nodes while somebody looks at this node's page. */
final class OtherNodesShell {
  private final Vertx vertx;
  private final NodeLinks links;
  private final Supplier<Map<String, HostPort>> addresses;
  private final Interests interests;
  private final Map<String, FollowedNode> followed = new HashMap<>();
  private JsonObject written;
  private Buffer wanted = Buffer.buffer();
  private long timer = -1;

  /**
   * @param addresses of all other nodes that can be reached, by name
   * @param interests of the viewers of this node's page
   */
  OtherNodesShell(
      Vertx vertx,
      NodeLinks links,
      Supplier<Map<String, HostPort>> addresses,
      Interests interests) {
    this.vertx = vertx;
    this.links = links;
    this.addresses = addresses;
    this.interests = interests;
  }

  void begin() {
    if (timer < 0) {
      timer = vertx.setPeriodic(0, ReportSource.FAST_MS, id -> look());
    }
  }

  void end() {
    vertx.cancelTimer(timer);
    timer = -1;
    followed.keySet().forEach(links::close);
    followed.clear();
  }

  Optional<FollowedNode> node(String nodeId) {
    return Optional.ofNullable(followed.get(nodeId));
  }

  /** The last report of each node that isn't lost. */
  Stream<Report> reports() {
    long nowMs = nowMs();
    return followed.values().stream()
        .filter(node -> node.lost(nowMs).isEmpty())
        .map(FollowedNode::report);
  }

  /** The same by the name of the node. */
  Map<String, Report> reportsByNode() {
    Map<String, Report> reports = new HashMap<>();
    long nowMs = nowMs();
    followed.forEach(
        (nodeId, node) -> {
          if (node.lost(nowMs).isEmpty()) {
            reports.put(nodeId, node.report());
          }
        });
    return reports;
  }

  private void look() {
    Map<String, HostPort> present = addresses.get();
    followed
        .keySet()
        .removeIf(
            nodeId -> {
              boolean left = !present.containsKey(nodeId);
              if (left) {
                links.close(nodeId);
              }
              return left;
            });
    if (!interests.all().equals(written)) {
      written = interests.all();
      wanted = written.isEmpty() ? Buffer.buffer() : written.toBuffer();
    }
    present.forEach(
        (nodeId, address) ->
            ask(
                nodeId,
                address,
                followed.computeIfAbsent(nodeId, id -> new FollowedNode(nowMs()))));
  }

  /** Asks for the next report as soon as there is one, until there is none for once. */
  private void ask(String nodeId, HostPort address, FollowedNode node) {
    if (followed.get(nodeId) != node || !node.asks(nowMs())) {
      return;
    }
    links
        .report(nodeId, address, node.known(), wanted)
        .map(frame -> take(node, frame))
        .onComplete(
            taken -> ask(nodeId, address, node),
            cause -> node.onFailure(NoReport.of(cause), nowMs()));
  }

  private static FollowedNode take(FollowedNode node, ReportFrame frame) {
    JsonObject sections = ReceivedJson.sections(frame.sections());
    node.onReport(frame.number(), frame.whole(), sections, nowMs(), Clock.SYSTEM.timestampMs());
    return node;
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
