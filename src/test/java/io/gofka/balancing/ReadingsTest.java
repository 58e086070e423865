package io.gofka.balancing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.tools.admin.Retention;
import io.gofka.tools.balance.DiskUsage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadingsTest {
  @Test
  void brokerThatHasNotToldItsRetentionCountsAsSilent() {
    var disks = new DiskUsage(Map.of(1, List.of(), 2, List.of()));

    var readings = new Readings(disks, Map.of(1, Retention.ofBroker(name -> Optional.empty())));

    assertEquals(Set.of(1), readings.disks().brokers().keySet());
  }
}
