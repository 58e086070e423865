package io.gofka.node.metrics;

import io.gofka.log.message.DescribeDamage.Report;

/** The metrics of damaged records and of scrubs. */
final class DamageMetrics {
  private DamageMetrics() {}

  static String text(Report broker) {
    return new MetricsText()
        .gauge(
            "gofka_log_damaged_partitions", "Replicas with damaged records that aren't repaired.")
        .sample(broker.damagedLogs())
        .counter(
            "gofka_log_damage_found_total",
            "Ranges of damaged records that reads and scrubs have found.")
        .sample((double) broker.counts().foundRanges())
        .counter(
            "gofka_log_damage_repaired_total",
            "Ranges of damaged records that were replaced by good copies.")
        .sample((double) broker.counts().repairedRanges())
        .counter("gofka_log_scrubbed_bytes_total", "Bytes that scrubs have read.")
        .sample((double) broker.counts().scrubbedBytes())
        .toString();
  }
}
