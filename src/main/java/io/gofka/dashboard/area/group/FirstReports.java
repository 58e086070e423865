package io.gofka.dashboard.area.group;

import io.gofka.common.Role;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.report.ReportedGroup;

/**
 * Whether the brokers have reported since a view was opened, so that what is missing isn't there.
 *
 * @param openedMs when the view was opened
 */
record FirstReports(long openedMs) {
  /** A broker that has not answered by then is no longer waited for. */
  private static final long PATIENCE_MS = 3_000;

  boolean haveCome(Cluster cluster) {
    if (cluster.gap(Gap.Part.GROUPS).filter(Gap.PENDING::equals).isPresent()) {
      return false;
    }
    return cluster.nowMs() > openedMs + PATIENCE_MS
        || cluster.nodes().values().stream()
            .filter(node -> node.roles().contains(Role.BROKER))
            .allMatch(node -> node.heardAtMs() > 0 && node.find(ReportedGroup.SECTION).isPresent());
  }
}
