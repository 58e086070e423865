package io.gofka.tools.balance;

import io.gofka.tools.balance.Layout.Broker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Moves single replicas from one broker to another. Chooses the topic whose numbers of replicas
 * differ most, and of that topic the partition whose size fits best to the two brokers' deviations
 * from the mean.
 */
final class ReplicaTransfer {
  private final Layout layout;
  private final Broker from;
  private final Broker to;
  private final SortedMap<String, Deque<Integer>> movable = new TreeMap<>();

  ReplicaTransfer(Layout layout, Broker from, Broker to) {
    this.layout = layout;
    this.from = from;
    this.to = to;
    long wanted =
        Math.max(0, (from.bytes - to.bytes) / Math.max(1, from.replicas() - to.replicas()));
    List<Integer> sorted = new ArrayList<>();
    for (int partition : from.partitions) {
      if (layout.mayMove(partition, from, to)) {
        sorted.add(partition);
      }
    }
    sorted.sort(
        Comparator.comparingLong((Integer it) -> Math.abs(layout.bytes(it) - wanted))
            .thenComparingInt(it -> it));
    sorted.forEach(
        partition ->
            movable
                .computeIfAbsent(layout.topic(partition), topic -> new ArrayDeque<>())
                .add(partition));
  }

  /** Moves one replica; returns whether there was one to move. */
  boolean maybeMoveOne() {
    String best = null;
    int bestSpread = Integer.MIN_VALUE;
    for (String topic : movable.keySet()) {
      int spread = from.replicasOf(topic) - to.replicasOf(topic);
      if (spread > bestSpread) {
        best = topic;
        bestSpread = spread;
      }
    }
    if (best == null) {
      return false;
    }
    if (!layout.mayMove(movable.get(best).element(), from, to)) { // Earlier moves used the limits.
      movable.values().forEach(all -> all.removeIf(it -> !layout.mayMove(it, from, to)));
      movable.values().removeIf(Deque::isEmpty);
      return maybeMoveOne();
    }
    layout.move(movable.get(best).remove(), from.id(), to.id());
    if (movable.get(best).isEmpty()) {
      movable.remove(best);
    }
    return true;
  }
}
