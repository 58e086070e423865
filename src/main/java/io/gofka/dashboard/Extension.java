package io.gofka.dashboard;

import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.cluster.Cluster;
import java.util.List;

/** What the node adds to the dashboard from packages that the dashboard does not import. */
public interface Extension {
  List<Area> areas(DashboardContext context);

  /** What is being done to the nodes of this cluster on purpose. */
  OnPurpose onPurpose(Cluster cluster);
}
