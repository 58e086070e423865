package io.gofka.dashboard.area.node;

import io.gofka.dashboard.area.node.Members.Member;
import io.gofka.dashboard.area.node.Placement.Copies;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.feed.View;
import io.gofka.metadata.image.BrokerImage;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One node: its row (see {@link NodeFigures#row}) and {@code {leads, follows, address, version,
 * cpu, disks, requests, clients, pushed, term, leader}}. {@code known} is false when there is no
 * such node.
 */
final class NodeView implements View {
  private static final int MOST_CONNECTIONS = 50;

  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;
  private final String nodeId;
  private final CurrentPlacement placements;
  private final AutoCloseable interest;
  private final AutoCloseable interestInPushed;

  NodeView(Cluster cluster, Function<Cluster, OnPurpose> onPurpose, String nodeId) {
    this.cluster = cluster;
    this.onPurpose = onPurpose;
    this.nodeId = nodeId;
    this.placements = new CurrentPlacement(cluster);
    this.interest = cluster.interest("connections", new JsonObject().put("most", MOST_CONNECTIONS));
    this.interestInPushed =
        cluster.interest("pushed", new JsonObject().put("most", MOST_CONNECTIONS));
  }

  @Override
  public JsonObject show() {
    Collection<NodeState> nodes = cluster.nodes().values();
    Quorum quorum = Quorum.of(nodes);
    Placement placement = placements.get();
    Optional<Member> found =
        Members.of(nodes, placement, quorum, onPurpose.apply(cluster), cluster.nowMs())
            .nodes()
            .stream()
            .filter(member -> member.node().nodeId().equals(nodeId))
            .findFirst();
    return found
        .map(member -> show(member, placement, quorum))
        .orElseGet(() -> new JsonObject().put("known", false));
  }

  private JsonObject show(Member member, Placement placement, Quorum quorum) {
    NodeState node = member.node();
    Copies copies = placement.on(node.id());
    JsonObject shown =
        NodeFigures.row(member)
            .put("known", true)
            .put("partitionsLed", copies.leads())
            .put("partitionsFollowed", copies.follows() + copies.behind())
            .put("disks", node.section("disks"))
            .put("leads", quorum.leader().equals(Optional.of(nodeId)))
            .put("term", quorum.term());
    placement.image().broker(node.id()).map(BrokerImage::endpoints).stream()
        .flatMap(List::stream)
        .findFirst()
        .ifPresent(
            endpoint -> shown.put("address", endpoint.host().orElse("") + ":" + endpoint.port()));
    node.address().ifPresent(address -> shown.put("peers", address.toString()));
    NodeFigures.copy(node.section("process"), shown, "version", "pid");
    if (node.lost().isEmpty()) {
      NodeFigures.copy(node.section("process"), shown, "cpu", "threads");
      shown.put("apis", node.section("requests")).put("clients", node.section("connections"));
      shown.put("pushed", node.section("pushed"));
    } else {
      shown.put("lost", node.lost().get());
    }
    return shown;
  }

  @Override
  public void close() {
    try {
      interest.close();
      interestInPushed.close();
    } catch (Exception impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
