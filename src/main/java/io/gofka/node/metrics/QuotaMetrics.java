package io.gofka.node.metrics;

import io.gofka.platform.quota.MeasureQuotas;
import io.gofka.platform.quota.MeasureQuotas.Measures;
import io.gofka.platform.quota.MeasureQuotas.Throttled;
import io.gofka.platform.quota.MeasureQuotas.Use;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The metrics of client quotas. */
final class QuotaMetrics {
  /** Each client that is named in labels is a new time series. */
  static final MeasureQuotas QUESTION = new MeasureQuotas(50);

  private QuotaMetrics() {}

  static String text(Measures measures) {
    MetricsText text = new MetricsText();
    text.counter(
        "gofka_quota_throttled_total", "Requests and new connections that were above a quota.");
    for (Throttled each : measures.throttled()) {
      text.sample("quota", each.kind().key(), (double) each.count());
    }
    text.counter("gofka_quota_throttle_seconds_total", "Sum of their throttle times.");
    for (Throttled each : measures.throttled()) {
      text.sample("quota", each.kind().key(), each.totalMs() / 1_000.0);
    }
    text.gauge("gofka_quota_accounts", "Rates that are measured for users, clients and addresses.");
    text.sample(measures.accounts());
    text.gauge(
        "gofka_quota_used_ratio",
        "Measured rate divided by its quota; the 50 highest. For connections, the user is the"
            + " address.");
    Set<Map<String, String>> written = new HashSet<>();
    for (Use use : measures.busiest()) {
      Map<String, String> labels = new LinkedHashMap<>();
      labels.put("quota", use.kind().key());
      labels.put("user", use.user());
      labels.put("client_id", use.clientId());
      if (written.add(labels)) {
        text.sample(labels, use.ratio());
      }
    }
    return text.toString();
  }
}
