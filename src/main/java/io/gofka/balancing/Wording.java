package io.gofka.balancing;

import io.gofka.common.Counts;
import java.util.Collection;
import java.util.stream.Collectors;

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
    int count = items.size() > MAX_NAMED + 1 ? MAX_NAMED : items.size();
    String named =
        items.stream().limit(count).map(String::valueOf).collect(Collectors.joining(", "));
    return items.size() > count
        ? named + " and " + Counts.text(items.size() - count) + " more"
        : named;
  }

  static String duration(long ms) {
    return ms < 120_000 ? Counts.of(ms / 1_000, "second") : Counts.of(ms / 60_000, "minute");
  }
}
