package io.gofka.tools.balance;

import io.gofka.tools.balance.Layout.Broker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Balances the numbers of preferred leaders by changing the order of replicas, without copying. A
 * broker with too many gives a partition to another of its replicas. If all of these have too many
 * as well, they pass one on in turn: the shortest such path is used, until there is no path from
 * any broker to one that leads at least two fewer.
 */
final class LeaderBalance {
  private final Layout layout;
  private int handovers;

  LeaderBalance(Layout layout) {
    this.layout = layout;
  }

  void even(int maxHandovers) {
    while (handovers < maxHandovers && maybeHandOver(maxHandovers - handovers)) {
      // Each iteration reduces the sum of squares, so the loop ends.
    }
  }

  private boolean maybeHandOver(int maxHandovers) {
    List<Broker> most = new ArrayList<>(layout.sharing());
    most.sort(Comparator.comparingInt((Broker it) -> -it.leaders).thenComparingInt(Broker::id));
    int fewest = most.get(most.size() - 1).leaders;
    for (Broker from : most) {
      if (from.leaders - fewest < 2) {
        return false;
      }
      List<Broker> way = shortestWay(from);
      if (!way.isEmpty()) {
        // Uses a path for several partitions while that is only a part of the excess, because
        // searching a path is expensive.
        int difference = from.leaders - way.get(way.size() - 1).leaders;
        int wanted = Math.min(difference / 4 + 1, maxHandovers);
        for (int given = 0; given < wanted && mayGo(way); given++) {
          handovers++;
          for (int i = 0; i + 1 < way.size(); i++) {
            layout.makeLeader(best(way.get(i), way.get(i + 1)).orElseThrow(), way.get(i + 1).id());
          }
        }
        return true;
      }
    }
    return false;
  }

  private boolean mayGo(List<Broker> way) {
    for (int i = 0; i + 1 < way.size(); i++) {
      if (best(way.get(i), way.get(i + 1)).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private List<Broker> shortestWay(Broker from) {
    Map<Integer, Broker> cameFrom = new HashMap<>();
    Deque<Broker> next = new ArrayDeque<>(List.of(from));
    cameFrom.put(from.id(), from);
    while (!next.isEmpty()) {
      Broker at = next.remove();
      List<Broker> reached = candidates(at);
      reached.sort(Comparator.comparingInt((Broker it) -> it.leaders).thenComparingInt(Broker::id));
      for (Broker to : reached) {
        if (cameFrom.putIfAbsent(to.id(), at) != null) {
          continue;
        }
        if (from.leaders - to.leaders >= 2) {
          return way(from, to, cameFrom);
        }
        next.add(to);
      }
    }
    return List.of();
  }

  private static List<Broker> way(Broker from, Broker to, Map<Integer, Broker> cameFrom) {
    List<Broker> way = new ArrayList<>();
    for (Broker at = to; at != from; at = cameFrom.get(at.id())) {
      way.add(at);
    }
    way.add(from);
    Collections.reverse(way);
    return way;
  }

  /** The brokers that could lead a partition in place of this one. */
  private List<Broker> candidates(Broker from) {
    Map<Integer, Broker> candidates = new HashMap<>();
    for (int partition : from.partitions) {
      if (layout.leader(partition) == from.id() && !layout.isFixed(partition)) {
        for (int id : layout.replicas(partition)) {
          Broker broker = layout.broker(id);
          if (broker != null
              && broker.shares()
              && broker != from
              && layout.mayLead(partition, broker)) {
            candidates.put(id, broker);
          }
        }
      }
    }
    return new ArrayList<>(candidates.values());
  }

  /** A partition of the topic for which the numbers of leaders differ most. */
  private Optional<Integer> best(Broker from, Broker to) {
    int best = -1;
    int bestSpread = Integer.MIN_VALUE;
    for (int partition : from.partitions) {
      if (layout.leader(partition) == from.id()
          && !layout.isFixed(partition)
          && to.partitions.contains(partition)
          && layout.mayLead(partition, to)) {
        String topic = layout.topic(partition);
        int spread = from.leadersOf(topic) - to.leadersOf(topic);
        if (spread > bestSpread) {
          best = partition;
          bestSpread = spread;
        }
      }
    }
    return best < 0 ? Optional.empty() : Optional.of(best);
  }
}
