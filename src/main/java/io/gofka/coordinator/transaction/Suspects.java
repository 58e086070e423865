package io.gofka.coordinator.transaction;

import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.FindDoubtfulTransactions.Unended;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when the coordinators are asked about a transaction that stays open in a partition. That
 * costs a round trip for each partition of {@code __transaction_state}, so ordinary transactions
 * end before. Times are monotonic ms.
 */
final class Suspects {
  /** The default of a producer's {@code transaction.timeout.ms}. */
  static final long LONG_OPEN_MS = 60_000;

  private Map<Unended, Long> dueMs = Map.of();

  /**
   * The transactions to ask about now. One from before this broker's leadership may have lived
   * through a power failure, and is due when it is seen for the second time.
   *
   * @param blocking their transactions hold up a marker, and are due at once
   */
  List<Unended> onLook(List<Unended> open, Set<Writer> blocking, long nowMs) {
    Map<Unended, Long> before = dueMs;
    dueMs = new HashMap<>();
    for (Unended each : open) {
      long usualMs = before.getOrDefault(each, nowMs + (each.inherited() ? 1 : LONG_OPEN_MS));
      dueMs.put(each, blocking.contains(each.writer()) ? Math.min(usualMs, nowMs) : usualMs);
    }
    return open.stream()
        .filter(each -> dueMs.get(each) <= nowMs)
        .sorted((one, other) -> Long.compare(dueMs.get(one), dueMs.get(other)))
        .limit(ClaimTransactions.MAX_WRITERS)
        .toList();
  }

  /** It has an owner, or has been reported: there is no hurry. */
  void postpone(Unended transaction, long nowMs) {
    dueMs.replace(transaction, nowMs + LONG_OPEN_MS);
  }
}
