package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.message.WatchProducers.Counted;
import io.gofka.log.message.WatchProducers.Writer;
import io.gofka.log.message.WatchProducers.Written;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProducerFiguresTest {
  private final ProducerFigures figures = new ProducerFigures();

  private static Counted wrote(String client, int partition, long records) {
    return new Counted(List.of(new Written(new Writer("orders", partition, client), records)));
  }

  @Test
  void ratesAreThoseOfTheLastFiveSeconds() {
    assertEquals(Map.of(), figures.measured(List.of(wrote("shop", 0, 99)), 0));
    assertEquals(
        Map.of("orders", Map.of("shop", Map.of(0, 20.0), "till", Map.of(0, 5.0))),
        figures.measured(List.of(wrote("shop", 0, 20), wrote("till", 0, 5)), 1_000));
    assertEquals(
        Map.of("orders", Map.of("shop", Map.of(0, 4.0, 7, 2.0), "till", Map.of(0, 1.0))),
        figures.measured(List.of(wrote("shop", 7, 10)), 5_000));
    assertEquals(
        Map.of("orders", Map.of("shop", Map.of(7, 2.0))), figures.measured(List.of(), 6_000));
    assertEquals(Map.of(), figures.measured(List.of(), 20_000));
  }
}
