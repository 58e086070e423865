package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.transaction.MeasureTransactions.Measures;
import io.gofka.coordinator.transaction.MeasureTransactions.Totals;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TransactionMetricsTest {
  private static final long NOW_MS = 1_000_000;

  /** With one transaction that hangs, and one that doesn't. */
  static final TransactionMetrics EXAMPLE =
      new TransactionMetrics(
          Optional.of(
              new Measures(
                  5,
                  List.of(ongoing("quick", 8, 60_000), ongoing("slow", 7, 90_500)),
                  List.of(),
                  new Totals(4, 3, 2, 1))),
          List.of(
              new Found(List.of(written(8, 60_000)), 0, 12),
              new Found(List.of(written(7, 90_000)), 1, 30)),
          NOW_MS);

  private static TransactionDescription ongoing(String id, long producerId, long ageMs) {
    var producer = new ProducerIdAndEpoch(producerId, (short) 0);
    return new TransactionDescription(
        id, TransactionState.ONGOING, producer, 900_000, NOW_MS - ageMs, NOW_MS, List.of(), "");
  }

  private static Open written(long producerId, long ageMs) {
    return new Open(
        new TopicPartition("orders", 2), producerId, (short) 0, 5, 30, NOW_MS - ageMs, NOW_MS);
  }

  private static List<String> samples(TransactionMetrics metrics) {
    return metrics.text().lines().filter(line -> !line.startsWith("#")).toList();
  }

  @Test
  void onlyHangingTransactionsAreNamed() {
    assertEquals(
        List.of(
            "gofka_transactional_ids 5",
            "gofka_transactions_open 2",
            "gofka_transactions_oldest_seconds 90.5",
            "gofka_transactions_ended_total{outcome=\"committed\"} 4",
            "gofka_transactions_ended_total{outcome=\"aborted\"} 3",
            "gofka_transactions_ended_total{outcome=\"timed_out\"} 2",
            "gofka_transactions_ended_total{outcome=\"fenced\"} 1",
            "gofka_transaction_hanging_seconds{transactional_id=\"slow\",producer_id=\"7\"} 90.5",
            "gofka_transaction_held_back_offsets"
                + "{topic=\"orders\",partition=\"2\",producer_id=\"7\"} 30",
            "gofka_partitions_with_late_transactions 1",
            "gofka_last_stable_offset_lag_offsets 30"),
        samples(EXAMPLE));
  }

  @Test
  void countersAreMissingRatherThanZeroWhileTheCoordinatorLoads() {
    assertEquals(
        List.of(
            "gofka_partitions_with_late_transactions 0", "gofka_last_stable_offset_lag_offsets 0"),
        samples(new TransactionMetrics(Optional.empty(), List.of(), NOW_MS)));
  }
}
