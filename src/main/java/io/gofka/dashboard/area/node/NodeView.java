package io.gofka.dashboard.area.node;

import io.gofka.dashboard.area.node.Members.Member;
import io.gofka.dashboard.area.node.Placement.Copies;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.ReportedConnection;
import io.gofka.dashboard.report.ReportedDamage;
import io.gofka.dashboard.report.ReportedDisk;
import io.gofka.dashboard.report.ReportedProcess;
import io.gofka.dashboard.report.ReportedPush;
import io.gofka.dashboard.report.ReportedRequests;
import io.gofka.dashboard.report.ReportedSetAside;
import io.gofka.metadata.image.BrokerImage;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One node: its row (see {@link NodeFigures#row}) and {@code {leads, follows, address, version,
 * cpu, disks, setAside, damage, requests, clients, pushed, term, leader}}. {@code known} is false
 * when there is no such node.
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
    this.interest =
        cluster.interest(
            ReportedConnection.SECTION, new JsonObject().put("most", MOST_CONNECTIONS));
    this.interestInPushed =
        cluster.interest(ReportedPush.SECTION, new JsonObject().put("most", MOST_CONNECTIONS));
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
            .put("disks", RecordJson.of(node.section(ReportedDisk.SECTION)))
            .put("leads", quorum.leader().equals(Optional.of(nodeId)))
            .put("term", quorum.term());
    placement.image().broker(node.id()).map(BrokerImage::endpoints).stream()
        .flatMap(List::stream)
        .findFirst()
        .ifPresent(
            endpoint -> shown.put("address", endpoint.host().orElse("") + ":" + endpoint.port()));
    node.address().ifPresent(address -> shown.put("peers", address.toString()));
    Optional<ReportedProcess> process = node.find(ReportedProcess.SECTION);
    process.ifPresent(known -> shown.put("version", known.version()).put("pid", known.pid()));
    node.lost().ifPresent(lost -> shown.put("lost", lost.why()));
    if (node.lost().isEmpty() && cluster.gap(Gap.Part.INTERNALS).isEmpty()) {
      process.ifPresent(known -> shown.put("cpu", known.cpu()).put("threads", known.threads()));
      shown
          .put("apis", RecordJson.of(node.section(ReportedRequests.SECTION)))
          .put("clients", RecordJson.of(node.section(ReportedConnection.SECTION)))
          .put("pushed", RecordJson.of(node.section(ReportedPush.SECTION)));
      if (shown.containsKey("broker")) {
        node.find(ReportedSetAside.SECTION)
            .ifPresent(it -> shown.put("setAside", RecordJson.of(it)));
        node.find(ReportedDamage.SECTION).ifPresent(it -> shown.put("damage", RecordJson.of(it)));
      }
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
