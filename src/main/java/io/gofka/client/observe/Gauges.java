package io.gofka.client.observe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** One gauge for each of some things that come and go, such as partitions. Set by one thread. */
public final class Gauges<K> {
  private final Meters meters;
  private final Metric metric;
  private final Function<K, List<String>> tags;
  private final Map<K, Meters> open = new HashMap<>();
  private volatile Map<K, Long> values = Map.of();

  /**
   * @param tags names and values in turn
   */
  public Gauges(Meters meters, Metric metric, Function<K, List<String>> tags) {
    this.meters = meters;
    this.metric = metric;
    this.tags = tags;
  }

  /** Removes the gauges of all other keys. The caller leaves the map as it is from then on. */
  public void set(Map<K, Long> all) {
    List.copyOf(open.keySet()).stream()
        .filter(key -> !all.containsKey(key))
        .forEach(key -> open.remove(key).close());
    values = all;
    all.keySet().forEach(key -> open.computeIfAbsent(key, this::register));
  }

  private Meters register(K key) {
    Meters own = meters.open(List.of(), tags.apply(key).toArray(String[]::new));
    own.gauge(metric, () -> values.getOrDefault(key, 0L));
    return own;
  }
}
