package io.gofka.dashboard.area.node;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.Surroundings;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.feed.ViewType;
import java.util.List;
import java.util.function.Function;

/** The pages Nodes and Raft. */
public final class NodeArea implements Area {
  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;

  public NodeArea(Surroundings node) {
    this.cluster = node.cluster();
    this.onPurpose = node.onPurpose();
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.of("nodes", ViewType.SLOW_MS, query -> new NodesView(cluster, onPurpose)),
        ViewType.of(
            "node",
            ViewType.SLOW_MS,
            query -> new NodeView(cluster, onPurpose, query.requiredText("node"))),
        ViewType.of("raft", ViewType.FAST_MS, query -> new RaftView(cluster, onPurpose)));
  }
}
