package io.gofka.node.metrics;

import io.gofka.log.message.MeasureTiers;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What waits for its upload in the partitions that this broker leads, and the bucket's errors. */
final class TierMetrics {
  /** Topics that get series: those that are overdue, or else have waited longest. */
  static final int MAX_TOPICS = 1_000;

  private record Lag(String topic, long bytes, long ms, long overdueMs) {
    Lag plus(Lag other) {
      return new Lag(
          topic, bytes + other.bytes, Math.max(ms, other.ms), Math.max(overdueMs, other.overdueMs));
    }
  }

  private TierMetrics() {}

  static String text(MeasureTiers.Status status) {
    Map<String, Lag> all = new TreeMap<>();
    for (MeasureTiers.Partition each : status.partitions()) {
      Lag lag =
          new Lag(each.id().topic(), each.waitingBytes(), each.oldestWaitingMs(), each.overdueMs());
      all.merge(lag.topic, lag, Lag::plus);
    }
    List<Lag> kept =
        all.values().stream()
            .sorted(Comparator.comparingLong(Lag::overdueMs).thenComparingLong(Lag::ms).reversed())
            .limit(MAX_TOPICS)
            .toList();
    MetricsText text = new MetricsText();
    text.gauge(
        "gofka_remote_upload_lag_bytes",
        "Records of the partitions led by this broker that are not in the bucket yet.");
    kept.forEach(lag -> text.sample("topic", lag.topic, (double) lag.bytes));
    text.gauge("gofka_remote_upload_lag_seconds", "How long the oldest of them has waited.");
    kept.forEach(lag -> text.sample("topic", lag.topic, lag.ms / 1e3));
    text.gauge(
        "gofka_remote_upload_overdue_seconds",
        "How long their upload has been due; 0 while none is.");
    kept.forEach(lag -> text.sample("topic", lag.topic, lag.overdueMs / 1e3));
    text.gauge("gofka_metrics_omitted_remote_lags", "Tiered topics that were left out by a limit.");
    text.sample(all.size() - kept.size());
    text.gauge(
        "gofka_remote_conflict",
        "1 while deletions in the bucket are paused because a copy of the cluster has used it.");
    text.sample(status.hasConflict() ? 1 : 0);
    text.counter(
        "gofka_remote_errors_total",
        "Calls of the bucket that have failed or returned damaged bytes, and failed commits.");
    return text.sample((double) status.failedCalls()).toString();
  }
}
