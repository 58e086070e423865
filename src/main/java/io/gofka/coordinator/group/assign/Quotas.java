package io.gofka.coordinator.group.assign;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Decides how many partitions of each pool each member gets, starting from what it has. In the
 * result, no member has a partition that a member with at least two fewer could take.
 */
final class Quotas {
  private final List<Pool> pools;

  /** By pool, then by position among the pool's subscribers. */
  private final int[][] quotas;

  /** By member: the sum of its quotas. */
  private final int[] loads;

  private Quotas(List<Pool> pools, int memberCount) {
    this.pools = pools;
    this.quotas = new int[pools.size()][];
    this.loads = new int[memberCount];
  }

  /**
   * @param owners by pool and partition: a position among the pool's subscribers, or {@link
   *     Placement#NOBODY}
   * @return by pool, then by position among the pool's subscribers
   */
  static int[][] balanced(List<Pool> pools, int[][] owners, int memberCount) {
    Quotas result = new Quotas(pools, memberCount);
    int[] unowned = new int[pools.size()];
    Arrays.setAll(unowned, pool -> result.countOwned(pool, owners[pool]));
    for (int pool = 0; pool < unowned.length; pool++) {
      result.add(pool, unowned[pool]);
    }
    // This ends because each move lowers the sum of the squares of the loads.
    boolean moved = true;
    while (moved) {
      moved = false;
      for (int pool = 0; pool < unowned.length; pool++) {
        moved |= result.level(pool);
      }
    }
    return result.quotas;
  }

  /** Returns the number of partitions without an owner. */
  private int countOwned(int pool, int[] owners) {
    quotas[pool] = new int[pools.get(pool).subscribers().length];
    int unowned = 0;
    for (int owner : owners) {
      if (owner == Placement.NOBODY) {
        unowned++;
      } else {
        change(pool, owner, 1);
      }
    }
    return unowned;
  }

  private void add(int pool, int partitions) {
    if (partitions == 0) {
      return;
    }
    PriorityQueue<Long> takers = leastLoadedFirst(pool);
    for (int i = 0; i < partitions; i++) {
      addToLeastLoaded(pool, takers);
    }
  }

  /**
   * Moves partitions from the most loaded owners to the least loaded subscribers. Within one call
   * no giver can become a taker or the reverse, so outdated entries in the other queue do no harm.
   */
  private boolean level(int pool) {
    int least = Integer.MAX_VALUE;
    for (int member : pools.get(pool).subscribers()) {
      least = Math.min(least, loads[member]);
    }
    PriorityQueue<Long> givers = new PriorityQueue<>(Comparator.reverseOrder());
    for (int subscriber = 0; subscriber < quotas[pool].length; subscriber++) {
      if (quotas[pool][subscriber] > 0 && load(pool, subscriber) > least + 1) {
        givers.add(entry(pool, subscriber));
      }
    }
    if (givers.isEmpty()) {
      return false;
    }
    PriorityQueue<Long> takers = leastLoadedFirst(pool);
    while (!givers.isEmpty() && loadOf(givers.peek()) > loadOf(takers.peek()) + 1) {
      int giver = givers.remove().intValue();
      change(pool, giver, -1);
      if (quotas[pool][giver] > 0) {
        givers.add(entry(pool, giver));
      }
      addToLeastLoaded(pool, takers);
    }
    return true;
  }

  private void addToLeastLoaded(int pool, PriorityQueue<Long> takers) {
    int taker = takers.remove().intValue();
    change(pool, taker, 1);
    takers.add(entry(pool, taker));
  }

  private PriorityQueue<Long> leastLoadedFirst(int pool) {
    List<Long> entries = new ArrayList<>(quotas[pool].length);
    for (int subscriber = 0; subscriber < quotas[pool].length; subscriber++) {
      entries.add(entry(pool, subscriber));
    }
    return new PriorityQueue<>(entries);
  }

  private void change(int pool, int subscriber, int by) {
    quotas[pool][subscriber] += by;
    loads[pools.get(pool).subscribers()[subscriber]] += by;
  }

  private int load(int pool, int subscriber) {
    return loads[pools.get(pool).subscribers()[subscriber]];
  }

  /** The load in the upper half, the subscriber in the lower half: sorts by load. */
  private long entry(int pool, int subscriber) {
    return ((long) load(pool, subscriber) << Integer.SIZE) | subscriber;
  }

  private static int loadOf(long entry) {
    return (int) (entry >> Integer.SIZE);
  }
}
