package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.telemetry.ClientTraits;
import io.gofka.broker.telemetry.ListPushed.Client;
import io.gofka.broker.telemetry.ListPushed.Pushed;
import io.gofka.broker.telemetry.Series;
import io.gofka.common.Principal;
import io.gofka.common.Uuids;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PushedMetricsTest {
  @Test
  void oddNamesGiveValidSeriesAndNoneTwice() {
    var traits = new ClientTraits(Uuids.ZERO, Principal.ANONYMOUS, "a\"\n", "", "", "", 1);
    List<Series> series =
        List.of(
            new Series("x y\nä", Map.of("user", "admin"), false, 1),
            new Series("x.y..", Map.of("empty", ""), false, 2),
            new Series("x.y..", Map.of("__name__", "up"), false, 3));
    String text = PushedMetrics.text(new Pushed(List.of(new Client(traits, series)), 1, 0, 0));
    String common =
        "kafka_client_x_y__{client_id=\"a\\\"\\n\",client_instance_id=\"AAAAAAAAAAAAAAAAAAAAAA\","
            + "user=\"ANONYMOUS\"";
    assertEquals(
        List.of(common + "} 2", common + ",label___name__=\"up\"} 3"),
        text.lines().filter(line -> !line.startsWith("#") && !line.startsWith("gofka_")).toList());
  }
}
