package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.BrokerImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Chooses the brokers of new partitions. Leaders are assigned to all brokers in turn, from a random
 * start. The replicas of a partition are spread over as many racks as possible. A broker that is
 * fenced or in controlled shutdown gets a replica only if there are not enough others, and never
 * becomes leader.
 */
final class ReplicaPlacement {
  private final RandomGenerator random;

  ReplicaPlacement(RandomGenerator random) {
    this.random = random;
  }

  /**
   * The replicas of {@code count} partitions, leaders first.
   *
   * @throws ApiException INVALID_REPLICATION_FACTOR when there are not that many brokers
   */
  List<List<Integer>> place(Collection<BrokerImage> brokers, int count, int replicationFactor) {
    if (replicationFactor > brokers.size()) {
      long active = brokers.stream().filter(BrokerImage::isActive).count();
      throw new ApiException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          String.format(
                  Locale.ROOT,
                  "Replication factor: %d larger than available brokers: only %d broker(s) are"
                      + " registered,",
                  replicationFactor,
                  brokers.size())
              + String.format(
                  Locale.ROOT,
                  " %d of them active. Unable to replicate the partition %d time(s).",
                  active,
                  replicationFactor));
    }
    List<BrokerImage> ring = byTurns(brokers.stream().filter(BrokerImage::isActive).toList());
    if (ring.isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          String.format(
              Locale.ROOT,
              "All brokers are currently fenced or in controlled shutdown: none of %d can lead a new partition",
              brokers.size()));
    }
    List<BrokerImage> fenced =
        byTurns(brokers.stream().filter(broker -> !broker.isActive()).toList());
    int start = random.nextInt(ring.size());
    int shift = random.nextInt(ring.size());
    List<List<Integer>> placed = new ArrayList<>(count);
    for (int partition = 0; partition < count; partition++) {
      int leader = (start + partition) % ring.size();
      // The followers of a leader change from round to round. Otherwise, after a failure of one
      // broker, a single other one would take over all its partitions.
      int round = shift + partition / ring.size();
      placed.add(replicas(ring, fenced, leader, round, replicationFactor));
    }
    return placed;
  }

  private static List<Integer> replicas(
      List<BrokerImage> ring, List<BrokerImage> fenced, int leader, int round, int count) {
    List<BrokerImage> candidates = new ArrayList<>(ring.size() + fenced.size());
    int others = ring.size() - 1;
    for (int i = 0; i < others; i++) {
      candidates.add(ring.get((leader + 1 + (round + i) % others) % ring.size()));
    }
    candidates.addAll(fenced);
    Set<Integer> chosen = new HashSet<>();
    Set<Optional<String>> racks = new HashSet<>();
    List<Integer> replicas = new ArrayList<>(count);
    replicas.add(ring.get(leader).id());
    chosen.add(ring.get(leader).id());
    racks.add(ring.get(leader).rack());
    for (BrokerImage broker : candidates) {
      if (replicas.size() < count && racks.add(broker.rack())) {
        replicas.add(broker.id());
        chosen.add(broker.id());
      }
    }
    for (BrokerImage broker : candidates) {
      if (replicas.size() < count && chosen.add(broker.id())) {
        replicas.add(broker.id());
      }
    }
    return replicas;
  }

  /** The brokers in an order that alternates between the racks. */
  private static List<BrokerImage> byTurns(List<BrokerImage> brokers) {
    SortedMap<String, Deque<BrokerImage>> racks = new TreeMap<>();
    for (BrokerImage broker : brokers) {
      racks.computeIfAbsent(broker.rack().orElse(""), rack -> new ArrayDeque<>()).add(broker);
    }
    List<BrokerImage> all = new ArrayList<>(brokers.size());
    while (all.size() < brokers.size()) {
      for (Deque<BrokerImage> rack : racks.values()) {
        if (!rack.isEmpty()) {
          all.add(rack.remove());
        }
      }
    }
    return all;
  }
}
