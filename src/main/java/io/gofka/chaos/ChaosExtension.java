package io.gofka.chaos;

import io.gofka.chaos.area.ChaosArea;
import io.gofka.chaos.area.FaultsOnPurpose;
import io.gofka.chaos.demo.Processes;
import io.gofka.chaos.traffic.TrafficArea;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.Extension;
import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.cluster.Cluster;
import java.util.List;
import java.util.Optional;

/**
 * Adds test traffic and faults to the dashboard.
 *
 * @param enabled whether faults may be caused on purpose: the setting {@code chaos.enabled}
 * @param processes the nodes of a demo cluster, when this is its page
 */
public record ChaosExtension(boolean enabled, Optional<Processes> processes) implements Extension {
  @Override
  public List<Area> areas(DashboardContext context) {
    return List.of(new TrafficArea(context), new ChaosArea(context, processes, enabled));
  }

  @Override
  public OnPurpose onPurpose(Cluster cluster) {
    return FaultsOnPurpose.now(cluster);
  }
}
