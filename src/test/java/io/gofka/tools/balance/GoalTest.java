package io.gofka.tools.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.Retention;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalancePlan.Share;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for another replication factor and for preferred leaders, of the topic {@code t}. */
class GoalTest {
  private final SortedMap<Integer, Broker> brokers = new TreeMap<>();
  private final List<PartitionLayout> partitions = new ArrayList<>();
  private final Set<TopicPartition> moving = new HashSet<>();
  private Set<Integer> cordoned = Set.of();
  private int minIsr = 1;
  private final ToldBrokers told = new ToldBrokers();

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
    var facts = Map.of("t", new Survey.TopicFacts(false, minIsr));
    return goal.propose(
        new Survey(brokers, partitions, told.destinations(), moving, cordoned, facts));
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

  /** Broker 1 has six partitions of 100 bytes, and broker 2 only other files. */
  private void secondDiskHas(long usedBytes) {
    brokersIn("a", "a");
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (int i = 0; i < 6; i++) {
      inSync(1);
      sizes.put(new TopicPartition("t", i), 100L);
    }
    told.disk(1, 600, sizes);
    told.disk(2, usedBytes, Map.of());
  }

  @Test
  void noGoalFillsADisk() {
    secondDiskHas(700);
    String why =
        "the disks of the brokers [2] would be more than 85% full. Add a broker, free disk space, or raise gofka.balance.disk.percent";

    Proposal balance = propose(new Goal.Balance(Set.of()));
    assertEquals(100, balance.plan().copiedBytes());
    assertEquals(List.of("Some moves are left out: " + why), balance.warnings());
    assertEquals(
        List.of("Broker 1 keeps 5 replicas: " + why),
        propose(new Goal.Balance(Set.of(1))).obstacles());
    assertRefused(2, "t can't get 2 replicas: " + why);

    told.set(1, "gofka.balance.disk.percent", 100);
    assertEquals(300, propose(new Goal.Balance(Set.of())).plan().copiedBytes());
  }

  @ParameterizedTest
  @CsvSource({
    "log.retention.ms, -1, '', 0",
    "log.retention.hours, 169, '', 0",
    "log.retention.minutes, 10080, '', 3",
    "log.retention.ms, 5, '', 3",
    "log.retention.ms, -1, retention.ms=5, 3",
    "log.retention.ms, -1, cleanup.policy=compact, 3",
    "log.cleanup.policy, compact, '', 0",
    "log.cleaner.delete.retention.ms, 999999999, '', 3",
    "log.cleaner.delete.retention.ms, 999999999, cleanup.policy=compact, 0",
    "log.cleaner.min.compaction.lag.ms, 1, cleanup.policy=compact, 0"
  })
  void noGoalMovesATopicToABrokerThatDeletesMoreOfIt(
      String name, String value, String own, int moves) {
    secondDiskHas(0);
    told.set(1, name, value);
    told.topics.put(
        "t", own.isEmpty() ? Map.of() : Map.of(own.split("=", -1)[0], own.split("=", -1)[1]));

    Proposal balance = propose(new Goal.Balance(Set.of()));
    assertEquals(moves, balance.plan().moves().size());
    assertEquals(moves == 0, balance.warnings().toString().contains("broker 2 would delete"));
    assertEquals(
        moves == 0, withFactor(2).obstacles().toString().contains("broker 2 would delete"));
  }

  @Test
  void followerThatDeletesMoreIsNotMadeTheLeader() {
    brokersIn("a", "a");
    inSync(1, 2);
    inSync(1, 2);
    told.set(1, "log.retention.ms", -1);
    told.set(2, "log.retention.ms", -1);
    assertEquals(List.of(List.of(2, 1)), targets(propose(new Goal.Balance(Set.of()))));
    told.set(2, "log.retention.ms", 5);
    assertEquals(List.of(), targets(propose(new Goal.Balance(Set.of()))));
  }

  @Test
  void limitsHaveTheNamesAndDefaultsOfTheBrokersSettings() {
    assertEquals(
        BrokerConfig.DEFAULTS.get(BalancingKeys.DISK_PERCENT),
        Destinations.unknown().diskPercent());
    Retention untold = Retention.ofBroker(name -> Optional.empty());
    assertEquals(Retention.ofBroker(BrokerConfig.DEFAULTS::text), untold);
    assertEquals(
        untold.values().keySet().stream()
            .flatMap(name -> TopicConfigs.KEYS.find(name).orElseThrow().inherited().stream())
            .map(ConfigKey.Inherited::name)
            .collect(Collectors.toSet()),
        Set.copyOf(Retention.BROKER_SETTINGS));
  }
}
