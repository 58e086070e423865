package io.gofka.dashboard.area.node;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.feed.ViewType;
import java.util.List;
import java.util.function.Function;

/** The pages Nodes and Raft. */
public final class NodeArea implements Area {
  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;
  private final BrokerSettings settings;

  public NodeArea(DashboardContext context) {
    this.cluster = context.cluster();
    this.onPurpose = context.onPurpose();
    this.settings = new BrokerSettings(cluster, new ClientAnswers(context.client()));
  }

  @Override
  public List<Call> calls() {
    return settings.calls();
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.shared(
            "nodes",
            Permission.DESCRIBE_ALL,
            ViewType.SLOW_MS,
            query -> new NodesView(cluster, onPurpose)),
        ViewType.shared(
            "node",
            Permission.DESCRIBE_ALL,
            ViewType.SLOW_MS,
            query -> new NodeView(cluster, onPurpose, query.requiredText("node"))),
        ViewType.shared(
            "raft",
            Permission.DESCRIBE_ALL,
            ViewType.FAST_MS,
            query -> new RaftView(cluster, onPurpose)));
  }
}
