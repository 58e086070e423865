package io.gofka.coordinator.group.assign;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Spreads numbered items evenly over numbered bins, for {@link SimpleAssignor}: partitions over
 * members, and members over partitions. An item stays where it is unless a bin that may take it has
 * at least two items fewer.
 */
final class Spread {
  static final int NONE = -1;

  /**
   * Bounds the time for long chains of overlapping subscriptions. After that many passes, what is
   * left is a small difference between neighbours.
   */
  private static final int MAX_PASSES = 64;

  private final int[] binOf;
  private final int[] load;
  private final Comparator<Integer> emptiestFirst;
  private final List<Kind> kinds = new ArrayList<>();

  /** Items that may go to the same bins. */
  private static final class Kind {
    final int[] items;
    final int[] bins;
    final Map<Integer, Deque<Integer>> itemsByBin = new HashMap<>();

    Kind(int[] items, int[] bins) {
      this.items = items;
      this.bins = bins;
    }
  }

  /**
   * @param binOf where each item is, or {@link #NONE}; changed in place
   * @param preference for each bin; of equally full bins, that with the highest gets the next item
   */
  Spread(int[] binOf, int[] preference) {
    this.binOf = binOf;
    this.load = new int[preference.length];
    this.emptiestFirst =
        Comparator.<Integer>comparingInt(bin -> load[bin])
            .thenComparingInt(bin -> -preference[bin])
            .thenComparingInt(bin -> bin);
  }

  static int[] unplaced(int numItems) {
    int[] binOf = new int[numItems];
    Arrays.fill(binOf, NONE);
    return binOf;
  }

  /** Adds items that may go to these bins only, and are in one of them or in none. */
  void add(int[] items, int[] bins) {
    if (bins.length == 0) {
      return;
    }
    Kind kind = new Kind(items, bins);
    kinds.add(kind);
    for (int item : items) {
      if (binOf[item] != NONE) {
        put(kind, item, binOf[item]);
      }
    }
  }

  /** The bin of each item. */
  int[] balance() {
    kinds.sort(Comparator.comparingInt(kind -> kind.bins.length)); // The least choice first.
    kinds.forEach(this::place);
    boolean moved = true;
    for (int pass = 0; moved && pass < MAX_PASSES; pass++) {
      moved = false;
      for (Kind kind : kinds) {
        moved |= level(kind);
      }
    }
    return binOf;
  }

  private void place(Kind kind) {
    int[] unplaced = Arrays.stream(kind.items).filter(item -> binOf[item] == NONE).toArray();
    if (unplaced.length > 0) {
      NavigableSet<Integer> bins = sorted(kind);
      for (int item : unplaced) {
        int bin = bins.pollFirst();
        put(kind, item, bin);
        bins.add(bin);
      }
    }
  }

  /** Moves items from the fullest bins to the emptiest; returns whether there were any. */
  private boolean level(Kind kind) {
    if (isLevel(kind)) {
      return false;
    }
    NavigableSet<Integer> bins = sorted(kind);
    while (load[bins.last()] - load[bins.first()] > 1) {
      int from = bins.pollLast();
      Deque<Integer> items = kind.itemsByBin.get(from);
      if (items != null && !items.isEmpty()) {
        int to = bins.pollFirst();
        load[from]--;
        put(kind, items.pop(), to); // The latest, which may be in a new place anyway.
        bins.add(from);
        bins.add(to);
      }
    }
    return true;
  }

  private boolean isLevel(Kind kind) {
    int least = Integer.MAX_VALUE;
    for (int bin : kind.bins) {
      least = Math.min(least, load[bin]);
    }
    for (Map.Entry<Integer, Deque<Integer>> bin : kind.itemsByBin.entrySet()) {
      if (load[bin.getKey()] > least + 1 && !bin.getValue().isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private NavigableSet<Integer> sorted(Kind kind) {
    NavigableSet<Integer> bins = new TreeSet<>(emptiestFirst);
    Arrays.stream(kind.bins).forEach(bins::add);
    return bins;
  }

  private void put(Kind kind, int item, int bin) {
    binOf[item] = bin;
    load[bin]++;
    kind.itemsByBin.computeIfAbsent(bin, any -> new ArrayDeque<>()).push(item);
  }
}
