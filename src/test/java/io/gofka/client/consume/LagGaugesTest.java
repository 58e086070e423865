package io.gofka.client.consume;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.observe.Meters;
import io.gofka.client.observe.MicrometerMeters;
import io.gofka.common.TopicPartition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LagGaugesTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Meters meters = new MicrometerMeters(registry).open(List.of());
  private final List<Promise<Map<TopicPartition, Long>>> asked = new ArrayList<>();
  private final LagGauges lags =
      new LagGauges(
          meters,
          partitions -> {
            asked.add(Promise.promise());
            return asked.get(asked.size() - 1).future();
          });

  @AfterEach
  void close() {
    meters.close();
  }

  @Test
  void lagOfAConsumerThatFetchesNothingGrowsWithTheLeadersEnd() {
    lags.onEnd(ORDERS, 10, 0);
    assertEquals(List.of(7.0), shownAt(1_000, Map.of(ORDERS, 3L)));
    assertEquals(0, asked.size());

    shownAt(5_000, Map.of(ORDERS, 3L));
    shownAt(60_000, Map.of(ORDERS, 3L));
    assertEquals(1, asked.size());
    asked.get(0).complete(Map.of(ORDERS, 500L));

    assertEquals(List.of(497.0), shownAt(61_000, Map.of(ORDERS, 3L)));
  }

  @Test
  void gaugeGoesAwayWithItsPartition() {
    lags.onEnd(ORDERS, 10, 0);
    assertEquals(List.of(0.0), shownAt(1_000, Map.of(ORDERS, 10L)));
    assertEquals(List.of(), shownAt(2_000, Map.of()));
  }

  private List<Double> shownAt(long nowMs, Map<TopicPartition, Long> nextOffsets) {
    lags.onTick(nextOffsets, nowMs);
    return registry.find("gofka.client.consumer.lag").gauges().stream().map(Gauge::value).toList();
  }
}
