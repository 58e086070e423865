package io.gofka.coordinator.group.assign;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Assigns as many partitions as possible to a rack that has one of their replicas, within the
 * quotas of the rack's members. It is a maximum bipartite matching: where a rack is full, a
 * breadth-first search looks for a chain of racks that can each pass a partition on to the next.
 */
final class RackMatching {
  private static final class Rack {
    final int number;

    /** The sum of its members' quotas, less the partitions assigned to it. */
    int room;

    /** Its partitions, by the other racks that could take them. Includes some that have left. */
    final Map<Integer, ArrayDeque<Integer>> movable = new TreeMap<>();

    /** Members with the smaller and with the larger quota, if quotas may be exchanged. */
    final ArrayDeque<Integer> smaller = new ArrayDeque<>();

    final ArrayDeque<Integer> larger = new ArrayDeque<>();

    /** A search from here has failed, so every later one would fail too. */
    boolean exhausted;

    Rack(int number) {
      this.number = number;
    }
  }

  private final Map<Integer, Rack> racks = new TreeMap<>();
  private final BitSet[] replicaRacks;
  private final int[] quotas;
  private final int[] assignedRacks;

  /**
   * @param replicaRacks by partition
   * @param memberRacks by member
   * @param quotas by member; changed only after {@link #allowQuotaExchange}
   */
  RackMatching(BitSet[] replicaRacks, int[] memberRacks, int[] quotas) {
    this.replicaRacks = replicaRacks;
    this.quotas = quotas;
    this.assignedRacks = new int[replicaRacks.length];
    for (int member = 0; member < quotas.length; member++) {
      racks.computeIfAbsent(memberRacks[member], Rack::new).room += quotas[member];
    }
  }

  /** Where quotas differ by one, lets the racks decide which members get the larger ones. */
  void allowQuotaExchange(int[] memberRacks) {
    int smallest = Arrays.stream(quotas).min().orElse(0);
    for (int member = 0; member < quotas.length; member++) {
      Rack rack = racks.get(memberRacks[member]);
      (quotas[member] == smallest ? rack.smaller : rack.larger).add(member);
    }
  }

  /** {@link Racks#NONE} if the partition is not assigned to a rack. */
  int rackOf(int partition) {
    return assignedRacks[partition];
  }

  /** Takes one place of a rack for a partition that has no replica there, if there is one left. */
  boolean takeRoom(int rack) {
    boolean hasRoom = racks.get(rack).room > 0;
    if (hasRoom) {
      racks.get(rack).room--;
    }
    return hasRoom;
  }

  /** Assigns a partition to its owner's rack, which has room. Such partitions are moved last. */
  void keep(int partition, int rack) {
    assign(partition, racks.get(rack), ArrayDeque::addLast);
  }

  /** Assigns the partition to a rack of its replicas, unless another would lose its rack. */
  void add(int partition) {
    if (replicaRacks[partition].isEmpty()) {
      return;
    }
    Map<Rack, Rack> reachedFrom = new HashMap<>();
    List<Rack> reached = new ArrayList<>();
    BitSet wanted = replicaRacks[partition];
    for (int number = wanted.nextSetBit(0); number >= 0; number = wanted.nextSetBit(number + 1)) {
      Rack rack = racks.get(number);
      if (rack != null && !rack.exhausted) {
        reachedFrom.put(rack, rack);
        reached.add(rack);
      }
    }
    // Filling the racks evenly keeps later chains rare.
    reached.sort(Comparator.comparingInt(rack -> -rack.room));
    for (int i = 0; i < reached.size(); i++) {
      Rack from = reached.get(i);
      if (from.room > 0) {
        assign(partition, passAlong(from, reachedFrom), ArrayDeque::addFirst);
        return;
      }
      for (Rack to : racks.values()) {
        if (!to.exhausted && !reachedFrom.containsKey(to) && canPass(from, to)) {
          reachedFrom.put(to, from);
          reached.add(to);
        }
      }
    }
    reached.forEach(rack -> rack.exhausted = true);
  }

  /** Moves one free place from the end of a chain to its start, and returns the start. */
  private Rack passAlong(Rack end, Map<Rack, Rack> reachedFrom) {
    Rack to = end;
    for (Rack from = reachedFrom.get(to); from.number != to.number; from = reachedFrom.get(to)) {
      if (hasMovable(from, to)) {
        assign(from.movable.get(to.number).removeFirst(), to, ArrayDeque::addFirst);
      } else {
        exchangeQuotas(from, to);
      }
      from.room++;
      to = from;
    }
    return to;
  }

  private void exchangeQuotas(Rack growing, Rack shrinking) {
    int taker = growing.smaller.removeFirst();
    int giver = shrinking.larger.removeLast();
    quotas[taker]++;
    quotas[giver]--;
    growing.larger.addLast(taker);
    shrinking.smaller.addFirst(giver);
    shrinking.room--;
  }

  private boolean canPass(Rack from, Rack to) {
    return hasMovable(from, to) || (!from.smaller.isEmpty() && !to.larger.isEmpty());
  }

  private boolean hasMovable(Rack from, Rack to) {
    ArrayDeque<Integer> partitions = from.movable.get(to.number);
    if (partitions == null) {
      return false;
    }
    while (!partitions.isEmpty() && assignedRacks[partitions.peekFirst()] != from.number) {
      partitions.removeFirst();
    }
    return !partitions.isEmpty();
  }

  private void assign(int partition, Rack rack, BiConsumer<ArrayDeque<Integer>, Integer> enqueue) {
    assignedRacks[partition] = rack.number;
    rack.room--;
    BitSet others = replicaRacks[partition];
    for (int other = others.nextSetBit(0); other >= 0; other = others.nextSetBit(other + 1)) {
      if (other != rack.number) {
        enqueue.accept(rack.movable.computeIfAbsent(other, to -> new ArrayDeque<>()), partition);
      }
    }
  }
}
