package io.gofka.coordinator.group.assign;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which partitions of a pool fill the members' quotas: as many as possible go to a member
 * in the rack of a replica, and within that they stay with their owners. Partitions and members are
 * positions in the given arrays. An instance is used once.
 */
final class Placement {
  static final int NOBODY = -1;

  /** A prime above every partition count, so that its multiples visit each partition once. */
  private static final long STRIDE = Integer.MAX_VALUE;

  private final int[] owners;
  private final BitSet[] replicaRacks;
  private final int[] memberRacks;
  private final int[] quotas;
  private final RackMatching matching;

  /**
   * @param owners by partition: its present owner, or {@link #NOBODY}
   * @param replicaRacks by partition
   * @param memberRacks by member
   * @param quotas by member; their sum is the number of partitions
   */
  Placement(int[] owners, BitSet[] replicaRacks, int[] memberRacks, int[] quotas) {
    this.owners = owners;
    this.replicaRacks = replicaRacks;
    this.memberRacks = memberRacks;
    this.quotas = quotas.clone();
    this.matching = new RackMatching(replicaRacks, memberRacks, this.quotas);
  }

  /** For quotas that differ by at most one, when any member may have the larger one. */
  Placement withQuotaExchange() {
    matching.allowQuotaExchange(memberRacks);
    return this;
  }

  /** The new owner of each partition. */
  int[] newOwners() {
    matchRacks();
    int[] result = new int[owners.length];
    Arrays.fill(result, NOBODY);
    keepOwners(result, partition -> matching.rackOf(partition) != Racks.NONE && inRack(partition));
    keepOwners(
        result,
        partition ->
            matching.rackOf(partition) == Racks.NONE
                && matching.takeRoom(memberRacks[owners[partition]]));
    Map<Integer, ArrayDeque<Integer>> byRack =
        membersBelowQuota()
            .collect(
                Collectors.groupingBy(
                    member -> memberRacks[member],
                    HashMap::new,
                    Collectors.toCollection(ArrayDeque::new)));
    ArrayDeque<Integer> nobody = new ArrayDeque<>();
    byRack.remove(Racks.NONE);
    distribute(result, partition -> byRack.getOrDefault(matching.rackOf(partition), nobody));
    ArrayDeque<Integer> all = membersBelowQuota().collect(Collectors.toCollection(ArrayDeque::new));
    distribute(result, partition -> all);
    return result;
  }

  private void matchRacks() {
    int[] left = quotas.clone();
    BitSet canStay = new BitSet();
    for (int i = 0; i < owners.length; i++) {
      int partition = scattered(i);
      int owner = owners[partition];
      if (owner != NOBODY && left[owner] > 0 && replicaRacks[partition].get(memberRacks[owner])) {
        left[owner]--;
        canStay.set(partition);
        matching.keep(partition, memberRacks[owner]);
      }
    }
    List<Integer> outsideTheirRacks = new ArrayList<>();
    for (int i = 0; i < owners.length; i++) {
      int partition = scattered(i);
      int owner = owners[partition];
      if (canStay.get(partition) || replicaRacks[partition].isEmpty()) {
        continue;
      }
      if (owner != NOBODY && left[owner] > 0) {
        left[owner]--;
        outsideTheirRacks.add(partition);
      } else {
        matching.add(partition);
      }
    }
    // These come last: if the racks are full by then, they need not move.
    outsideTheirRacks.forEach(matching::add);
  }

  private boolean inRack(int partition) {
    return matching.rackOf(partition) == memberRacks[owners[partition]];
  }

  private void keepOwners(int[] result, IntPredicate mayStay) {
    for (int i = 0; i < owners.length; i++) {
      int partition = scattered(i);
      int owner = owners[partition];
      if (owner != NOBODY && quotas[owner] > 0 && mayStay.test(partition)) {
        result[partition] = owner;
        quotas[owner]--;
      }
    }
  }

  /**
   * Gives the remaining partitions to the members, round-robin.
   *
   * @param takersOf the members that may get a partition; empty to leave it for later
   */
  private void distribute(int[] result, IntFunction<ArrayDeque<Integer>> takersOf) {
    for (int partition = 0; partition < result.length; partition++) {
      ArrayDeque<Integer> takers = takersOf.apply(partition);
      if (result[partition] == NOBODY && !takers.isEmpty()) {
        int taker = takers.removeFirst();
        result[partition] = taker;
        if (--quotas[taker] > 0) {
          takers.addLast(taker);
        }
      }
    }
  }

  private Stream<Integer> membersBelowQuota() {
    return IntStream.range(0, quotas.length).filter(member -> quotas[member] > 0).boxed();
  }

  /** In this order, a member above its quota gives up partitions of all topics, not of the last. */
  private int scattered(int i) {
    return (int) (i * STRIDE % owners.length);
  }
}
