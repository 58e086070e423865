package io.gofka.node.metrics;

import io.gofka.coordinator.transaction.MeasureTransactions.Measures;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The metrics of transactions.
 *
 * @param coordinator empty on a node without one, and while it loads: counters must not seem to
 *     start again
 * @param timestampMs wall clock
 */
record TransactionMetrics(Optional<Measures> coordinator, List<Found> shards, long timestampMs) {
  /** Transactions that are named in labels. Each one is a new time series. */
  static final int MOST_NAMED = 20;

  private static final long HANGING_MS = 60_000;

  String text() {
    MetricsText text = new MetricsText();
    coordinator.ifPresent(measures -> ofCoordinator(text, measures));
    ofPartitions(text);
    return text.toString();
  }

  private void ofCoordinator(MetricsText text, Measures measures) {
    List<TransactionDescription> oldestFirst =
        measures.open().stream()
            .filter(open -> open.startTimestampMs() >= 0)
            .sorted(Comparator.comparingLong(TransactionDescription::startTimestampMs))
            .toList();
    text.gauge("gofka_transactional_ids", "Transactional ids that this broker coordinates.");
    text.sample(measures.numTransactionalIds());
    text.gauge("gofka_transactions_open", "Their transactions that have begun and not ended.");
    text.sample(measures.open().size());
    text.gauge("gofka_transactions_oldest_seconds", "Age of the oldest of these; 0 without any.");
    text.sample(oldestFirst.isEmpty() ? 0 : secondsSince(oldestFirst.get(0).startTimestampMs()));
    text.counter("gofka_transactions_ended_total", "Transactions that have ended since the start.");
    text.sample("outcome", "committed", (double) measures.totals().committed());
    text.sample("outcome", "aborted", (double) measures.totals().aborted());
    text.sample("outcome", "timed_out", (double) measures.totals().timedOut());
    text.sample("outcome", "fenced", (double) measures.totals().fenced());
    text.gauge(
        "gofka_transaction_hanging_seconds",
        "Age of each transaction that is open for more than a minute; the 20 oldest.");
    oldestFirst.stream()
        .filter(open -> timestampMs - open.startTimestampMs() > HANGING_MS)
        .limit(MOST_NAMED)
        .forEach(
            open -> {
              Map<String, String> labels = new LinkedHashMap<>();
              labels.put("transactional_id", open.transactionalId());
              labels.put("producer_id", Long.toString(open.producer().producerId()));
              text.sample(labels, secondsSince(open.startTimestampMs()));
            });
  }

  private void ofPartitions(MetricsText text) {
    text.gauge(
        "gofka_transaction_held_back_offsets",
        "Offsets that a transaction has held back for more than a minute in a partition led by this"
            + " broker; the 20 oldest.");
    shards.stream()
        .flatMap(shard -> shard.oldest().stream())
        .filter(open -> timestampMs - open.beganTimestampMs() > HANGING_MS)
        .sorted(Comparator.comparingLong(Open::beganTimestampMs))
        .limit(MOST_NAMED)
        .forEach(
            open -> {
              Map<String, String> labels = new LinkedHashMap<>();
              labels.put("topic", open.partition().topic());
              labels.put("partition", Integer.toString(open.partition().partition()));
              labels.put("producer_id", Long.toString(open.producerId()));
              text.sample(labels, (double) open.heldBack());
            });
    text.gauge(
        "gofka_partitions_with_late_transactions",
        "Partitions led by this broker with a transaction that is 5 minutes older than"
            + " transaction.max.timeout.ms.");
    text.sample(shards.stream().mapToInt(Found::latePartitions).sum());
    text.gauge(
        "gofka_last_stable_offset_lag_offsets",
        "Largest distance from last stable offset to high watermark in a partition led by this"
            + " broker.");
    text.sample((double) shards.stream().mapToLong(Found::largestLag).max().orElse(0));
  }

  private double secondsSince(long earlierMs) {
    return Math.max(0, timestampMs - earlierMs) / 1_000.0;
  }
}
