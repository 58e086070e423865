package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Role;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.report.ReportedDamage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DamageEventsTest {
  @Test
  void damageAndItsRepairAreEachToldOnce() {
    var cluster = new TestCluster().node("gofka-2", 2, Set.of(Role.BROKER), new JsonObject());
    var events = new DamageEvents(cluster);
    for (ReportedDamage damage :
        List.of(
            ReportedDamage.NONE,
            new ReportedDamage(1, 0, 0, 0),
            new ReportedDamage(0, 0, 2, 0),
            new ReportedDamage(0, 1, 3, 0),
            new ReportedDamage(0, 1, 3, 1))) {
      events.onReport(damage);
      events.onReport(damage);
    }
    assertEquals(
        List.of(
            "Broker 2 has damaged records in 1 replica.",
            "Broker 2 has repaired 2 ranges of damaged records.",
            "Broker 2 has found 1 range of damaged records.",
            "Broker 2 has repaired 1 range of damaged records.",
            "Broker 2 has given up 1 range of damaged records. Its log names the lost offsets."),
        cluster.events.stream().map(ClusterEvent::text).toList());
  }
}
