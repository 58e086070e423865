package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.network.MeasureTraffic.Connected;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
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
    JsonObject section =
        figures.measured(
            List.of(connected(1, 1_500, 4), connected(2, 0, 5_000), connected(3, 19, 9)), 2, 2_000);
    assertEquals(Set.of("1", "2"), section.fieldNames());
    assertEquals(
        new JsonObject()
            .put("client", "shop-1")
            .put("software", "apache-kafka-java 4.1.0")
            .put("address", "10.0.0.1:5")
            .put("since", 77L)
            .put("in", 500.0)
            .put("out", 2.0),
        section.getJsonObject("1"));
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
