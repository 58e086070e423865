package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.MeasureTiers.Partition;
import io.gofka.log.message.MeasureTiers.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TierMetricsTest {
  static final String EXAMPLE =
      TierMetrics.text(
          new Status("", 4, List.of(waiting(0, 100, 1_500), waiting(1, 20, 300)), "", true));

  private static Partition waiting(int partition, long bytes, long ms) {
    var id = new TopicIdPartition(new UUID(1, 1), "clicks", partition);
    return new Partition(id, 0, 0, 0, 0, 0, bytes, ms, ms / 3, "", true, List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"conf/prometheus-alerts.yaml", "conf/grafana-dashboard.json"})
  void queriesNameMetricsThatExist(String file) throws IOException {
    Matcher name = Pattern.compile("gofka_remote_\\w+").matcher(Files.readString(Path.of(file)));
    assertTrue(name.find());
    do {
      assertTrue(EXAMPLE.contains("# TYPE " + name.group() + " "), name.group());
    } while (name.find());
  }

  @Test
  void topicHasTheBytesOfAllPartitionsAndTheLongestWait() {
    assertEquals(
        List.of(
            "gofka_remote_upload_lag_bytes{topic=\"clicks\"} 120",
            "gofka_remote_upload_lag_seconds{topic=\"clicks\"} 1.5",
            "gofka_remote_upload_overdue_seconds{topic=\"clicks\"} 0.5",
            "gofka_metrics_omitted_remote_lags 0",
            "gofka_remote_conflict 1",
            "gofka_remote_errors_total 4"),
        EXAMPLE.lines().filter(line -> !line.startsWith("#")).toList());
  }
}
