package io.gofka.coordinator.transaction;

import io.gofka.coordinator.transaction.MeasureTransactions.Ended;
import io.gofka.coordinator.transaction.MeasureTransactions.Outcome;
import io.gofka.coordinator.transaction.MeasureTransactions.Totals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the transactions that have ended at this broker, and remembers the latest ones. */
final class EndedTransactions {
  static final int MAX_REMEMBERED = 50;

  private final Deque<Ended> latest = new ArrayDeque<>();
  private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);

  void add(Ended transaction) {
    counts.merge(transaction.outcome(), 1L, Long::sum);
    latest.add(transaction);
    if (latest.size() > MAX_REMEMBERED) {
      latest.remove();
    }
  }

  /** The oldest first. */
  List<Ended> latest() {
    return List.copyOf(latest);
  }

  Totals totals() {
    return new Totals(
        counts.getOrDefault(Outcome.COMMITTED, 0L),
        counts.getOrDefault(Outcome.ABORTED, 0L),
        counts.getOrDefault(Outcome.TIMED_OUT, 0L),
        counts.getOrDefault(Outcome.FENCED, 0L));
  }
}
