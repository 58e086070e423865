package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.area.group.TopicLag;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LagMetricsTest {
  static final String EXAMPLE =
      LagMetrics.text(
          List.of(
              new TopicLag("billing", 2, "refunds", 0, 0),
              new TopicLag("billing", 2, "orders", 7, 1_500)));

  @Test
  void groupHasALagInEachTopicAndItsMembersOnce() {
    assertEquals(
        List.of(
            "gofka_group_lag_records{group=\"billing\",topic=\"orders\"} 7",
            "gofka_group_lag_records{group=\"billing\",topic=\"refunds\"} 0",
            "gofka_group_lag_seconds{group=\"billing\",topic=\"orders\"} 1.5",
            "gofka_group_lag_seconds{group=\"billing\",topic=\"refunds\"} 0",
            "gofka_group_members{group=\"billing\"} 2",
            "gofka_metrics_omitted_lags 0"),
        EXAMPLE.lines().filter(line -> !line.startsWith("#")).toList());
  }

  @Test
  void smallestLagsAreLeftOutAndCounted() {
    String text =
        LagMetrics.text(
            IntStream.range(0, LagMetrics.MAX_PAIRS + 2)
                .mapToObj(i -> new TopicLag("g" + i, 1, "t", 1, i))
                .toList());
    assertFalse(text.contains("\"g0\"") || text.contains("\"g1\""));
    assertTrue(text.contains("\"g2\""));
    assertTrue(text.endsWith("gofka_metrics_omitted_lags 2\n"));
  }

  @Test
  void longNamesDoNotMakeTheTextHuge() {
    String name = "g".repeat(30_000);
    String text =
        LagMetrics.text(
            IntStream.range(0, 100).mapToObj(i -> new TopicLag(name + i, 1, "t", 1, i)).toList());
    assertTrue(text.endsWith("gofka_metrics_omitted_lags 67\n"));
  }
}
