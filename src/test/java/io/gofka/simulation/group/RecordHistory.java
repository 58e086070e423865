package io.gofka.simulation.group;

import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What has happened to one record of a share partition since the group's offsets were last set.
 *
 * <p>A replaced leader may still answer a request whose write was committed in time. So a delivery
 * is compared with what had happened when its request arrived.
 */
final class RecordHistory {
  private final Surroundings world;
  private final String name;
  private final int limit;

  /** The tick of each delivery, by its count. */
  private final TreeMap<Integer, Long> deliveries = new TreeMap<>();

  /** Includes those that a leader has stored without getting to answer. */
  private final Set<Integer> usedCounts = new TreeSet<>();

  /** Accepts and rejects that were not refused, so they may have taken effect. */
  private final List<AcknowledgeRecords.Type> verdicts = new ArrayList<>();

  private long confirmedAt = Long.MAX_VALUE;

  RecordHistory(Surroundings world, String name, int limit) {
    this.world = world;
    this.name = name;
    this.limit = limit;
  }

  void onDelivered(int count, long arrivedAt, long tick) {
    require(
        count >= 1 && count <= limit, "no record is delivered more often than its limit", count);
    require(confirmedAt > arrivedAt, "no delivery after a confirmed accept or reject", count);
    require(
        !deliveries.containsKey(count)
            && deliveries.tailMap(count).values().stream().allMatch(at -> at > arrivedAt),
        "delivery counts only rise",
        count);
    world.count(deliveries.isEmpty() ? Tally.DELIVERED : Tally.DELIVERED_AGAIN);
    if (count == limit) {
      world.count(Tally.LIMIT_REACHED);
    }
    deliveries.put(count, tick);
    usedCounts.add(count);
  }

  private void require(boolean holds, String invariant, int count) {
    if (!holds) {
      throw world.violation(invariant, "delivery with count " + count + " of " + this);
    }
  }

  /** A leader has found this count in the stored state. */
  void onLoaded(int count) {
    usedCounts.add(count);
  }

  void onVerdict(AcknowledgeRecords.Type verdict) {
    verdicts.add(verdict);
  }

  void onRefused(AcknowledgeRecords.Type verdict) {
    verdicts.remove(verdict);
  }

  void onConfirmed(long tick) {
    confirmedAt = Math.min(confirmedAt, tick);
  }

  boolean mayBeAccepted() {
    return verdicts.contains(AcknowledgeRecords.Type.ACCEPT);
  }

  boolean mayBeGivenUp() {
    return verdicts.contains(AcknowledgeRecords.Type.REJECT)
        || IntStream.rangeClosed(1, limit).allMatch(usedCounts::contains);
  }

  @Override
  public String toString() {
    return "%s (delivered %s, counted %s, %s)"
        .formatted(name, deliveries.keySet(), usedCounts, verdicts);
  }
}
