package io.gofka.tools.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalancePlan.Share;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Plans for another replication factor and for preferred leaders, of the topic {@code t}. */
class GoalTest {
  private final SortedMap<Integer, Broker> brokers = new TreeMap<>();
  private final List<PartitionLayout> partitions = new ArrayList<>();
  private final Set<TopicPartition> moving = new HashSet<>();
  private Set<Integer> cordoned = Set.of();
  private int minIsr = 1;

  /** Brokers from 1 on; one whose rack is "down" is fenced. */
  private void brokersIn(String... racks) {
    for (String rack : racks) {
      brokers.put(
          brokers.size() + 1,
          new Broker(new HostPort("b", 1), Optional.of(rack), rack.equals("down")));
    }
  }

  /** The first in-sync replica leads. */
  private void partition(List<Integer> replicas, List<Integer> isr) {
    TopicPartition name = new TopicPartition("t", partitions.size());
    partitions.add(new PartitionLayout(name, isr.isEmpty() ? -1 : isr.get(0), 0, replicas, isr));
  }

  private void inSync(Integer... replicas) {
    partition(List.of(replicas), List.of(replicas));
  }

  private Proposal propose(Goal goal) {
    var facts = Optional.of(new Survey.TopicFacts(false, minIsr));
    return goal.propose(new Survey(brokers, partitions, Map.of(), moving, cordoned, facts));
  }

  private Proposal withFactor(int factor) {
    return propose(new Goal.Replicas("t", factor));
  }

  private static List<List<Integer>> targets(Proposal proposal) {
    return proposal.plan().moves().stream().map(Move::to).toList();
  }

  private void assertRefused(int factor, String why) {
    assertEquals(List.of(why), withFactor(factor).obstacles());
    assertEquals(List.of(), targets(withFactor(factor)));
  }

  @Test
  void newReplicaGoesToARunningBrokerInAnotherRack() {
    brokersIn("a", "a", "down", "b");
    inSync(1);
    inSync(4);
    assertEquals(List.of(List.of(1, 4), List.of(4, 2)), targets(withFactor(2)));
  }

  @Test
  void loweringKeepsTheLoadEvenAndThePreferredLeaders() {
    brokersIn("a", "a", "a");
    for (int i = 0; i < 12; i++) {
      inSync(i % 3 + 1, (i + 1) % 3 + 1, (i + 2) % 3 + 1);
    }
    Share even = new Share(4, 8, 0);
    assertEquals(Map.of(1, even, 2, even, 3, even), withFactor(2).plan().after());
  }

  @Test
  void loweringKeepsAsManyRacksAsPossible() {
    brokersIn("a", "b", "a");
    inSync(1, 2, 3);
    assertEquals(List.of(List.of(1, 2)), targets(withFactor(2)));
  }

  @Test
  void loweringKeepsTheOnlyInSyncReplicaRatherThanThePreferredLeader() {
    brokersIn("a", "b", "c");
    partition(List.of(1, 2, 3), List.of(3));
    assertEquals(List.of(List.of(3)), targets(withFactor(1)));
    assertEquals(
        List.of("With one replica, a failed disk loses its records"), withFactor(1).warnings());
  }

  @Test
  void factorIsNotLoweredBelowMinInsyncReplicas() {
    brokersIn("a", "b", "c");
    inSync(1, 2, 3);
    minIsr = 2;
    assertRefused(
        1, "min.insync.replicas of t is 2, which is more than 1 replica; lower that setting first");
    assertEquals(
        List.of("min.insync.replicas is 2: one failed broker stops writes with acks=all"),
        withFactor(2).warnings());
  }

  @Test
  void onePartitionThatCannotChangeKeepsAllAsTheyAre() {
    brokersIn("a", "b", "down");
    partition(List.of(1, 3), List.of(1));
    inSync(1, 2);
    assertRefused(3, "Too few brokers are running to give t-1 3 replicas; start the fenced ones");
    assertRefused(4, "Each of 4 replicas needs a broker of its own, and the cluster has 3 brokers");
    partition(List.of(3, 2), List.of());
    assertRefused(1, "t-2 has no leader; start a broker that has a replica");
    moving.add(new TopicPartition("t", 1));
    assertRefused(2, "t-1 is being moved; wait for that, or cancel it");
  }

  @Test
  void preferredLeadersAreElectedWhereTheyAreInSync() {
    brokersIn("a", "b", "down");
    inSync(1, 2);
    partition(List.of(2, 1), List.of(1, 2));
    partition(List.of(3, 1), List.of(1));
    Proposal all = propose(new Goal.PreferredLeaders(Optional.empty()));
    assertEquals(List.of(List.of(2, 1)), targets(all));
    assertEquals(
        List.of("Broker 3 can't take over 1 partition: it is down or not in sync"),
        all.obstacles());
    assertEquals(List.of(), targets(propose(new Goal.PreferredLeaders(Optional.of("other")))));
  }

  @Test
  void cordonedBrokerGetsNoReplicaAndCanBeDrained() {
    brokersIn("a", "a", "a");
    cordoned = Set.of(2);
    inSync(1);
    inSync(1);
    inSync(2);
    assertEquals(List.of(List.of(3), List.of(3)), targets(propose(new Goal.Balance(Set.of(1)))));
    assertEquals(List.of(List.of(3)), targets(propose(new Goal.Balance(Set.of(2)))));
    assertRefused(
        3, "Too few brokers can give t-0 3 replicas; change cordoned.log.dirs of the brokers [2]");
  }
}
