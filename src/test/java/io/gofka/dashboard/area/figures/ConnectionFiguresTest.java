package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.network.MeasureTraffic.Connected;
import io.gofka.dashboard.report.ReportedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConnectionFiguresTest {
  private final ConnectionFigures figures = new ConnectionFigures();

  private static Connected connected(long number, long received, long sent) {
    return new Connected(
        number, "shop-" + number, "apache-kafka-java 4.1.0", "10.0.0.1:5", 77, received, sent);
  }

  @Test
  void busiestConnectionsAreListedWithTheirRates() {
    List<Connected> before = List.of(connected(1, 500, 0), connected(2, 0, 0), connected(3, 9, 9));
    figures.measured(before, 2, 0);
    Map<Long, ReportedConnection> section =
        figures.measured(
            List.of(connected(1, 1_500, 4), connected(2, 0, 5_000), connected(3, 19, 9)), 2, 2_000);
    assertEquals(Set.of(1L, 2L), section.keySet());
    assertEquals(
        new ReportedConnection("shop-1", "apache-kafka-java 4.1.0", "10.0.0.1:5", 77, 500, 2),
        section.get(1L));
  }

  @Test
  void manyConnectionsAreMeasuredMoreSeldom() {
    assertEquals(1_000, figures.everyMs());
    List<Connected> many = new ArrayList<>();
    for (int i = 0; i < 30_000; i++) {
      many.add(connected(i, 0, 0));
    }
    assertEquals(ConnectionFigures.MOST, figures.measured(many, 1_000_000, 0).size());
    assertEquals(5_000, figures.everyMs());
  }
}
