package io.gofka.dashboard.area.figures;

import io.gofka.common.Counts;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.ClusterEvent.Level;
import io.gofka.dashboard.report.ReportedDamage;
import io.vertx.core.json.JsonObject;

/**
 * Adds an event when this broker has found, repaired or given up damaged records. The event has the
 * time of the report, and a broker reports only while somebody looks at a page.
 */
final class DamageEvents {
  private final Cluster cluster;
  private ReportedDamage previous = ReportedDamage.NONE;

  DamageEvents(Cluster cluster) {
    this.cluster = cluster;
  }

  void onReport(ReportedDamage damage) {
    // Most damage is repaired between two reports, so only the counts show it.
    long found = damage.found() - previous.found();
    if (found > 0) {
      tell(
          ClusterEvent.Type.RECORDS_DAMAGED,
          Level.WARN,
          "has found " + Counts.of(found, "range") + " of damaged records.");
    }
    long repaired = damage.repaired() - previous.repaired();
    if (repaired > 0) {
      tell(
          ClusterEvent.Type.RECORDS_REPAIRED,
          Level.OK,
          "has repaired " + Counts.of(repaired, "range") + " of damaged records.");
    }
    long givenUp = damage.givenUp() - previous.givenUp();
    if (givenUp > 0) {
      tell(
          ClusterEvent.Type.RECORDS_DAMAGED,
          Level.WARN,
          "has given up "
              + Counts.of(givenUp, "range")
              + " of damaged records. Its log names the lost offsets.");
    }
    if (damage.replicas() > previous.replicas()) {
      tell(
          ClusterEvent.Type.RECORDS_DAMAGED,
          Level.WARN,
          "has damaged records in " + Counts.of(damage.replicas(), "replica") + ".");
    }
    previous = damage;
  }

  private void tell(ClusterEvent.Type type, Level level, String what) {
    int id = cluster.nodes().get(cluster.selfNodeId()).id();
    cluster.tell(type, level, "Broker " + id + " " + what, new JsonObject().put("broker", id));
  }
}
