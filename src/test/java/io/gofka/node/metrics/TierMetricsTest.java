package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.MeasureTiers.Partition;
import io.gofka.log.message.MeasureTiers.Status;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TierMetricsTest {
  static final String EXAMPLE =
      TierMetrics.text(new Status("", 4, List.of(waiting(0, 100, 1_500), waiting(1, 20, 300))));

  private static Partition waiting(int partition, long bytes, long ms) {
    var id = new TopicIdPartition(new UUID(1, 1), "clicks", partition);
    return new Partition(id, 0, 0, 0, 0, 0, bytes, ms, "", true, List.of());
  }

  @Test
  void topicHasTheBytesOfAllPartitionsAndTheLongestWait() {
    assertEquals(
        List.of(
            "gofka_remote_upload_lag_bytes{topic=\"clicks\"} 120",
            "gofka_remote_upload_lag_seconds{topic=\"clicks\"} 1.5",
            "gofka_metrics_omitted_remote_lags 0",
            "gofka_remote_errors_total 4"),
        EXAMPLE.lines().filter(line -> !line.startsWith("#")).toList());
  }
}
