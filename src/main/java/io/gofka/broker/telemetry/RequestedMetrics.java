package io.gofka.broker.telemetry;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What one client is to send: all subscriptions that match it, combined.
 *
 * @param prefixes of metric names; only "*" for all, and empty for none
 */
public record RequestedMetrics(List<String> prefixes, int intervalMs) {
  static final RequestedMetrics NOTHING =
      new RequestedMetrics(List.of(), Subscription.DEFAULT_INTERVAL_MS);

  private static final String ALL = "*";

  public RequestedMetrics {
    prefixes = List.copyOf(prefixes);
  }

  static RequestedMetrics of(List<Subscription> subscriptions, ClientTraits client) {
    SortedSet<String> prefixes = new TreeSet<>();
    int intervalMs = Integer.MAX_VALUE;
    for (Subscription subscription : subscriptions) {
      if (subscription.matches(client)) {
        prefixes.addAll(subscription.prefixes());
        intervalMs = Math.min(intervalMs, subscription.intervalMs());
      }
    }
    return intervalMs == Integer.MAX_VALUE
        ? NOTHING
        : new RequestedMetrics(
            prefixes.contains(ALL) ? List.of(ALL) : List.copyOf(prefixes), intervalMs);
  }

  /** The same on every broker, so that a client may push to any of them. */
  public int subscriptionId() {
    return 31 * prefixes.hashCode() + intervalMs;
  }

  boolean includes(String metric) {
    return prefixes.stream().anyMatch(prefix -> prefix.equals(ALL) || metric.startsWith(prefix));
  }
}
