package io.gofka.node.metrics;

import io.gofka.platform.config.BrokerConfig;
import io.gofka.tools.admin.Retention;

/** Writes the broker's defaults for retention, so that an alert can compare the brokers. */
final class RetentionMetrics {
  private RetentionMetrics() {}

  static String text(BrokerConfig broker) {
    MetricsText text = new MetricsText();
    text.gauge(
        "gofka_retention_default_info",
        "Always 1. The labels have this broker's default of a topic setting for retention or compaction.");
    Retention.ofBroker(broker::text)
        .values()
        .forEach((name, value) -> text.sample("setting", name, "value", value, 1));
    return text.toString();
  }
}
