package io.gofka.chaos.story;

import io.gofka.dashboard.cluster.ClusterEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The brokers whose records were damaged on purpose, until they report a repair. */
final class AwaitedRepairs {
  /**
   * Damage can go without a repair, as with its topic. After this time, only known damage counts.
   */
  static final long REPORT_MS = 60_000;

  private final Map<Integer, Long> damagedAtMs = new HashMap<>();

  void onDamage(int broker, long atMs) {
    damagedAtMs.put(broker, atMs);
  }

  void onEvent(ClusterEvent event) {
    if (event.type() == ClusterEvent.Type.RECORDS_REPAIRED) {
      damagedAtMs.computeIfPresent(
          event.about().getInteger("broker"), (broker, atMs) -> atMs <= event.atMs() ? null : atMs);
    }
  }

  /** Stops waiting, and returns the brokers that have reported no repair. */
  List<Integer> takeUnreported() {
    List<Integer> brokers = damagedAtMs.keySet().stream().sorted().toList();
    damagedAtMs.clear();
    return brokers;
  }

  boolean arePending(Moment now) {
    return damagedAtMs.values().stream()
        .anyMatch(atMs -> now.damagedReplicas() > 0 || now.atMs() - atMs < REPORT_MS);
  }
}
