package io.gofka.coordinator.transaction;

import java.util.Set;

/**
 * Lists the transactional ids that pass all filters. An empty set lets everything pass.
 *
 * @param longerThanMs only ids whose latest transaction began more than this time ago; negative for
 *     all
 */
public record ListTransactions(
    Set<TransactionState> states, Set<Long> producerIds, long longerThanMs) {
  public ListTransactions {
    states = Set.copyOf(states);
    producerIds = Set.copyOf(producerIds);
  }

  /**
   * @param timestampMs wall clock
   */
  boolean passes(TransactionMetadata metadata, long timestampMs) {
    return (states.isEmpty() || states.contains(metadata.state()))
        && (producerIds.isEmpty() || producerIds.contains(metadata.producer().producerId()))
        && (longerThanMs < 0 || timestampMs - metadata.startTimestampMs() > longerThanMs);
  }
}
