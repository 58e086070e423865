package io.gofka.balancing;

import io.gofka.common.Counts;
import io.gofka.common.Words;
import java.util.Collection;

/** Parts of the sentences in events. */
final class Wording {
  private static final int MAX_NAMED = 3;

  private Wording() {}

  /** {@code broker 4}, {@code brokers 4, 5}. */
  static String brokers(Collection<Integer> ids) {
    return (ids.size() == 1 ? "broker " : "brokers ") + some(ids.stream().sorted().toList());
  }

  /** The first few items, and how many more there are. */
  static String some(Collection<?> items) {
    return Words.list(items, items.size() > MAX_NAMED + 1 ? MAX_NAMED : items.size());
  }

  static String duration(long ms) {
    return ms < 120_000 ? Counts.of(ms / 1_000, "second") : Counts.of(ms / 60_000, "minute");
  }
}
