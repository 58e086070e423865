package io.gofka.dashboard.area.node;

import io.gofka.dashboard.area.node.Members.Member;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.feed.View;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/** All nodes: {@code {said, rest, nodes: {node: …}}}, see {@link NodeFigures#row}. */
final class NodesView implements View {
  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;
  private final CurrentPlacement placements;

  NodesView(Cluster cluster, Function<Cluster, OnPurpose> onPurpose) {
    this.cluster = cluster;
    this.onPurpose = onPurpose;
    this.placements = new CurrentPlacement(cluster);
  }

  @Override
  public JsonObject show() {
    Collection<NodeState> nodes = cluster.nodes().values();
    Quorum quorum = Quorum.of(nodes);
    Members members =
        Members.of(nodes, placements.get(), quorum, onPurpose.apply(cluster), cluster.nowMs());
    JsonObject rows = new JsonObject();
    for (Member member : members.nodes()) {
      String name = member.node().nodeId();
      rows.put(
          name, NodeFigures.row(member).put("leads", quorum.leader().equals(Optional.of(name))));
    }
    NodesSentence sentence =
        NodesSentence.of(
            nodes.stream().filter(NodeName::isMember).toList(),
            members.troubles(),
            cluster.gap(Gap.Part.QUORUM).isPresent() ? "broker" : "node");
    return new JsonObject()
        .put("said", sentence.said())
        .put("rest", sentence.rest())
        .put("nodes", rows);
  }
}
