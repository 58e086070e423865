package io.gofka.balancing;

import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.BalanceStepCommand;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.gofka.simulation.balancing.ModelBroker;
import io.gofka.simulation.balancing.ModelCluster;
import io.gofka.support.InCi;
import io.gofka.tools.balance.DiskUsage;
import io.gofka.tools.balance.DiskUsage.Directory;
import io.gofka.tools.balance.DiskUsage.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The balancer and the controller's decisions together, with a round each second. */
class BalancerTest {
  private static final int SETTLE = 10;
  private static final int DEAD = 60;
  private static final int LONG = 400;
  private static final TopicPartition FIRST = new TopicPartition("t", 0);
  private static final ConfigResource TOPIC = ConfigResource.topic("t");
  private static final String LIST = "follower.replication.throttled.replicas";
  private static final String RATE = "follower.replication.throttled.rate";

  private final ModelCluster cluster = new ModelCluster(1);
  private final Map<Integer, ModelBroker> processes = new HashMap<>();
  private final List<String> events = new ArrayList<>();
  private Supplier<DiskUsage> disks = cluster::disks;
  private Predicate<TopicPartition> catchesUp = partition -> true;
  private long nowMs;

  private void start(int id, String rack) {
    cluster.start(id, Optional.of(rack).filter(name -> !name.isEmpty()));
    processes.put(id, new ModelBroker(id));
  }

  private void startBrokers(int count) {
    IntStream.rangeClosed(1, count).forEach(id -> start(id, ""));
  }

  private void set(String name, Object value) {
    cluster.set(ALL_BROKERS, "gofka.balance." + name, value);
  }

  private void switchOn() {
    set("settle.ms", SETTLE * 1_000);
    set("dead.broker.ms", DEAD * 1_000);
    set("enable", true);
  }

  /** Partitions of 1% of a disk each, over which self-balancing has come to rest. */
  private void balancedCluster(int brokers, int partitions, int replicationFactor) {
    startBrokers(brokers);
    List<Integer> first = IntStream.rangeClosed(1, replicationFactor).boxed().toList();
    cluster.createTopic("t", Collections.nCopies(partitions, first), 1_000);
    switchOn();
    run(LONG);
    events.clear();
  }

  private Optional<BalanceStepCommand> round() {
    nowMs += 1_000;
    int id = cluster.activeBrokers().get(0);
    return processes.get(id).round(cluster.image(), disks, nowMs).map(ModelBroker.Decided::step);
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      for (TopicPartition partition : cluster.partitions().keySet()) {
        if (catchesUp.test(partition)) {
          cluster.behind(partition).forEach(id -> cluster.setInSync(partition, id, true));
        }
      }
      round().ifPresent(this::carryOut);
    }
  }

  private void carryOut(BalanceStepCommand step) {
    cluster.ask(Commands.BALANCE_STEP, step);
    if (!step.event().isEmpty()) {
      events.add(step.event());
    }
  }

  private Map<Integer, Integer> count(Function<PartitionImage, List<Integer>> brokers) {
    Map<Integer, Integer> counts = new TreeMap<>();
    for (PartitionImage state : cluster.partitions().values()) {
      brokers.apply(state).forEach(id -> counts.merge(id, 1, Integer::sum));
    }
    return counts;
  }

  private Map<Integer, Integer> replicas() {
    return count(PartitionImage::replicas);
  }

  private List<TopicPartition> moving() {
    return cluster.partitions().keySet().stream()
        .filter(partition -> cluster.state(partition).isReassigning())
        .toList();
  }

  private void startCopyingToANewBroker() {
    balancedCluster(3, 12, 2);
    catchesUp = partition -> false;
    start(4, "");
    run(SETTLE + 1);
    assertEquals(6, moving().size());
  }

  private void assertLastEvent(String part) {
    assertTrue(events.get(events.size() - 1).contains(part), events::toString);
  }

  private void assertNoThrottle() {
    assertEquals(Map.of(), cluster.image().overrides(TOPIC));
    assertFalse(cluster.image().overrides(ALL_BROKERS).containsKey(RATE));
  }

  @Test
  void newBrokerGetsItsShareOfReplicasAndLeadersAfterTheWait() {
    balancedCluster(3, 12, 2);
    start(4, "");

    run(SETTLE);
    assertEquals(List.of(), events);
    run(LONG);

    assertEquals(Map.of(1, 6, 2, 6, 3, 6, 4, 6), replicas());
    assertEquals(Map.of(1, 3, 2, 3, 3, 3, 4, 3), count(state -> List.of(state.leader())));
    assertLastEvent("nothing more to move to broker 4");
    assertNoThrottle();
  }

  @Test
  void newBrokerGetsItsShareOnceTheSizesOfTheReplicasAreKnown() {
    balancedCluster(3, 12, 2);
    start(4, "");
    disks = () -> new DiskUsage(Map.of(4, cluster.disks().brokers().get(4)));
    run(LONG);
    assertEquals(List.of("Self-balancing gets no disk usage from brokers 1, 2, 3."), events);

    disks = cluster::disks;
    run(LONG);

    assertEquals(6, replicas().get(4));
  }

  @Test
  void brokerThatAnOperatorHasDrainedStaysEmptyUntilACordonIsLifted() {
    balancedCluster(3, 6, 1);
    cluster.partitions().keySet().forEach(it -> cluster.reassign(it, Optional.of(List.of(1))));
    run(LONG);
    assertEquals(Map.of(1, 6), replicas());

    cluster.setCordoned(3, true);
    run(LONG);
    cluster.setCordoned(3, false);
    run(LONG);

    assertEquals(Map.of(1, 3, 3, 3), replicas());
  }

  @Test
  void deadBrokerIsReplacedAfterItsTimeAndGetsItsShareWhenItReturns() {
    balancedCluster(4, 8, 3);
    cluster.setFenced(4, true);

    run(DEAD);
    assertEquals(6, replicas().get(4));
    assertLastEvent("broker 4 is down; replicas are replaced after 60 seconds");
    run(LONG);
    assertEquals(Map.of(1, 8, 2, 8, 3, 8), replicas());

    start(4, "");
    run(LONG);
    assertEquals(Map.of(1, 6, 2, 6, 3, 6, 4, 6), replicas());
  }

  @Test
  void brokerThatWasBackBetweenTwoRoundsIsNotDead() {
    balancedCluster(4, 8, 3);
    cluster.setFenced(4, true);
    run(DEAD - 1);

    cluster.setFenced(4, false);
    cluster.setFenced(4, true);
    run(DEAD - 1);

    assertEquals(6, replicas().get(4));
  }

  @Test
  void replacementIsCancelledWhenTheBrokerReturns() {
    balancedCluster(4, 8, 3);
    var before = count(state -> List.of(state.preferredLeader()));
    catchesUp = partition -> false;
    cluster.setFenced(4, true);
    run(DEAD + 1);
    assertEquals(6, moving().size());

    start(4, "");
    run(1);

    assertEquals(Map.of(1, 6, 2, 6, 3, 6, 4, 6), replicas());
    assertEquals(before, count(state -> List.of(state.preferredLeader())));
    assertLastEvent("stops 6 moves, because broker 4 is back");
    assertNoThrottle();
  }

  @Test
  void onlyReplicaStaysOnADeadBrokerAndThatIsToldOnce() {
    balancedCluster(3, 3, 1);
    cluster.setFenced(3, true);

    run(LONG);

    assertEquals(Map.of(1, 1, 2, 1, 3, 1), replicas());
    assertEquals(2, events.size(), events::toString);
    assertLastEvent("on broker 3: no other replica is known to have all records");
  }

  @Test
  void nothingMovesDuringAnOutageOfTwoBrokers() {
    balancedCluster(5, 10, 3);
    cluster.setFenced(4, true);
    cluster.setFenced(5, true);

    run(LONG);

    assertEquals(
        List.of(
            "Self-balancing waits, because brokers 4, 5 are down, and gofka.balance.max.dead.brokers is 1."),
        events);
  }

  @Test
  void nothingMovesWhileARestartedBrokerCatchesUp() {
    balancedCluster(3, 12, 2);
    catchesUp = partition -> false;
    start(3, "");
    start(4, "");

    run(LONG);

    assertEquals(List.of(), events);
  }

  @Test
  void fullDiskIsFreedAndNotFilledAgain() {
    balancedCluster(3, 30, 1);
    cluster.setOtherBytes(2, 77_000);

    run(LONG);

    assertEquals(3, replicas().get(2));
    assertEquals(1, events.size(), events::toString);
    assertLastEvent("moves 7 partitions to free /data of broker 2, whose disk is 87% full");
  }

  @Test
  void fullDiskIsToldWhenNoOtherHasRoom() {
    balancedCluster(2, 20, 1);
    cluster.setOtherBytes(1, 64_500);
    cluster.setOtherBytes(2, 77_000);

    run(LONG);

    assertEquals(Map.of(1, 10, 2, 10), replicas());
    assertLastEvent("no other place for replicas of broker 2");
  }

  @Test
  void partitionIsSpreadOverRacksUnlessAnOperatorHasMovedItOrExcludedItsTopic() {
    List.of(1, 2).forEach(id -> start(id, "a"));
    start(3, "b");
    set("exclude.pattern", "kept.*");
    switchOn();
    run(LONG);
    cluster.createTopic("t", List.of(List.of(1, 2)), 1);
    cluster.createTopic("kept", List.of(List.of(1, 2)), 1);

    run(LONG);
    assertEquals(List.of(1, 3), cluster.state(FIRST).replicas());
    assertEquals(List.of(1, 2), cluster.state(new TopicPartition("kept", 0)).replicas());

    cluster.reassign(FIRST, Optional.of(List.of(2, 1)));
    run(LONG);
    start(1, "a");
    run(LONG);
    assertEquals(List.of(2, 1), cluster.state(FIRST).replicas());
  }

  @Test
  void switchingOffCancelsTheMovesAndLeavesNothing() {
    startCopyingToANewBroker();

    set("enable", false);
    run(1);

    assertEquals(Map.of(1, 8, 2, 8, 3, 8), replicas());
    assertNoThrottle();
    var stored = cluster.image().overrides(ConfigResource.topic(BalancingImage.NAME));
    assertFalse(stored.containsKey(BalancingImage.IN_USE));
  }

  @Test
  void successorCancelsTheMovesOfADeadBrokerAndLiftsTheirThrottle() {
    startCopyingToANewBroker();

    cluster.setFenced(1, true);
    run(1);

    assertEquals(List.of(), moving());
    assertNoThrottle();
  }

  @Test
  void operatorsReassignmentAndThrottleStayWhileTheOtherMovesGiveWay() {
    startCopyingToANewBroker();
    TopicPartition taken = moving().get(0);

    cluster.set(TOPIC, LIST, "0:4");
    cluster.set(ALL_BROKERS, RATE, 7);
    cluster.reassign(taken, Optional.of(List.of(4)));
    run(LONG);

    assertEquals(List.of(taken), moving());
    assertEquals("0:4", cluster.image().overrides(TOPIC).get(LIST));
    assertEquals("7", cluster.image().overrides(ALL_BROKERS).get(RATE));
    assertLastEvent("waits, because other reassignments are under way");
  }

  @Test
  void moveThatAnOperatorAsksForTooIsNotCancelled() {
    startCopyingToANewBroker();
    List<TopicPartition> taken = moving();

    for (TopicPartition partition : taken) {
      cluster.reassign(partition, Optional.of(BalancingImage.targetOf(cluster.state(partition))));
    }
    run(1);
    assertNoThrottle();
    set("enable", false);
    run(LONG);

    assertEquals(taken, moving());
  }

  @Test
  void leadersAreNotLeftThrottledWhenAnOperatorHasChangedOnlyTheFollowers() {
    startCopyingToANewBroker();
    cluster.set(TOPIC, LIST, "0:4");

    set("enable", false);
    run(1);

    assertEquals(Map.of(LIST, "0:4"), cluster.image().overrides(TOPIC));
  }

  /** A leader needs min.insync.replicas or all replicas in sync, and counts a new replica. */
  @Test
  void partitionThatWouldRefuseWritesWhileItIsCopiedIsNotMoved() {
    balancedCluster(2, 12, 1);
    cluster.set(ALL_BROKERS, "min.insync.replicas", 2);
    start(3, "");
    run(LONG);
    assertEquals(Map.of(1, 6, 2, 6), replicas());

    cluster.set(TOPIC, "min.insync.replicas", 1);
    start(4, "");
    run(LONG);

    assertEquals(4, replicas().get(4));
  }

  @Test
  void deadBrokerIsReplacedInAPartitionWithFewerReplicasThanMinInsyncReplicas() {
    balancedCluster(3, 6, 2);
    cluster.set(TOPIC, "min.insync.replicas", 3);
    cluster.setFenced(3, true);

    run(LONG);

    assertEquals(Map.of(1, 6, 2, 6), replicas());
  }

  @Test
  void replacementGoesToAnotherBrokerWhenALogDirectoryOfItsTargetFails() {
    startBrokers(4);
    switchOn();
    run(LONG);
    cluster.createTopic("t", List.of(List.of(1, 2)), 1);
    catchesUp = partition -> cluster.state(partition).addingReplicas().equals(List.of(4));
    cluster.setFenced(2, true);
    run(DEAD + 1);
    assertEquals(List.of(3), cluster.state(FIRST).addingReplicas());

    disks =
        () -> {
          Map<Integer, List<Directory>> all = new HashMap<>(cluster.disks().brokers());
          Directory failed = new Directory("/second", -1, -1, State.FAILED, Map.of());
          all.put(3, List.of(all.get(3).get(0), failed));
          return new DiskUsage(all);
        };
    run(LONG);

    assertEquals(List.of(1, 4), cluster.state(FIRST).replicas());
    assertTrue(
        events.toString().contains("a log directory of broker 3 has failed"), events::toString);
  }

  /** Broker 4 gets the replica of broker 2, which stays until broker 3 is in sync again. */
  private void startAMoveThatWaitsForBroker3() {
    List<String> racks = List.of("a", "a", "b", "c", "b");
    IntStream.rangeClosed(1, 5).forEach(id -> start(id, racks.get(id - 1)));
    switchOn();
    run(LONG);
    cluster.createTopic("t", List.of(List.of(1, 2, 3)), 1);
    cluster.set(TOPIC, "min.insync.replicas", 3);
    catchesUp = partition -> !partition.equals(FIRST);
    run(SETTLE + 1);
    cluster.setInSync(FIRST, 3, false);
    cluster.setInSync(FIRST, 4, true);
    assertEquals(List.of(2), cluster.state(FIRST).removingReplicas());
  }

  @Test
  void moveThatWaitsForAnOldReplicaDoesNotDelayAReplacement() {
    startAMoveThatWaitsForBroker3();
    cluster.createTopic("other", List.of(List.of(1, 5)), 1);

    cluster.setFenced(5, true);
    run(LONG);

    assertFalse(replicas().containsKey(5), events::toString);
    assertEquals(List.of(FIRST), moving());
  }

  @Test
  void partitionIsSpreadOverRacksAfterItsMoveHasEndedWithoutADeadBroker() {
    startAMoveThatWaitsForBroker3();

    cluster.setFenced(3, true);
    catchesUp = partition -> true;
    run(LONG);

    assertEquals(Set.of(1, 4, 5), Set.copyOf(cluster.state(FIRST).replicas()));
  }

  @Test
  void movesMayUseTheWholeDiskWhenTheLimitIsAHundredPercent() {
    balancedCluster(2, 6, 1);
    set("disk.percent", 100);
    cluster.setOtherBytes(3, 97_000);
    start(3, "");

    run(LONG);

    assertEquals(Map.of(1, 2, 2, 2, 3, 2), replicas());
  }

  @Test
  void topicThatIsCreatedAgainDuringItsMovesGetsNoThrottle() {
    startCopyingToANewBroker();

    cluster.ask(
        Commands.DELETE_TOPICS,
        new DeleteTopicsRequest().topics(List.of(new DeleteTopicState().name("t"))));
    cluster.createTopic("t", List.of(List.of(1, 4)), 1);
    run(1);

    assertNoThrottle();
    assertEquals(List.of(), BalancingImage.in(cluster.image()).moves());
  }

  @Test
  void newThrottleAppliesToRunningMoves() {
    startCopyingToANewBroker();

    set("throttle.bytes.per.second", 5);
    run(1);

    assertEquals("5", cluster.image().overrides(ALL_BROKERS).get(RATE));
    assertEquals(6, moving().size());
  }

  @Test
  void stepIsRefusedTheSecondTimeAndFromADeposedBroker() {
    balancedCluster(3, 12, 2);
    cluster.setFenced(3, true);
    BalanceStepCommand first = round().orElseThrow();
    carryOut(first);
    assertThrows(ApiException.class, () -> carryOut(first));

    cluster.setFenced(2, true);
    BalanceStepCommand second = round().orElseThrow();
    start(2, "");
    cluster.setFenced(1, true);
    assertThrows(ApiException.class, () -> carryOut(second));
  }

  @Test
  void settingIsRefusedForASingleBrokerAndWhenMisspelled() {
    startBrokers(1);

    var single =
        assertThrows(
            IllegalArgumentException.class,
            () -> cluster.set(ConfigResource.broker(1), "gofka.balance.enable", true));
    assertTrue(single.getMessage().contains("set it for all brokers"), single::getMessage);
    assertThrows(IllegalArgumentException.class, () -> set("enabled", true));
  }

  @Test
  @InCi
  void batchIsSmallAmongFiftyThousandPartitions() {
    IntStream.rangeClosed(1, 30).forEach(id -> start(id, "r" + id % 3));
    List<List<Integer>> replicas =
        IntStream.range(0, 500)
            .mapToObj(i -> List.of(1 + i % 27, 1 + (i + 1) % 27, 1 + (i + 2) % 27))
            .toList();
    IntStream.range(0, 100).forEach(i -> cluster.createTopic("t" + i, replicas, 1));
    switchOn();
    assertEquals(Optional.empty(), round());
    nowMs += SETTLE * 1_000;

    BalanceStepCommand step = round().orElseThrow();

    assertEquals(20, step.starts().size());
    assertTrue(step.event().contains("brokers 1, 2, 3 and 27 more"), step::event);
  }

  @Test
  void diskThatIsFullAtTheStartIsToldAndFreedThoughItsReplicasLag() {
    startBrokers(3);
    cluster.createTopic("t", Collections.nCopies(10, List.of(1, 2)), 1_000);
    cluster.setOtherBytes(2, 90_000);
    cluster.setInSync(FIRST, 2, false);
    catchesUp = partition -> cluster.state(partition).isReassigning();
    switchOn();

    run(1);
    assertLastEvent("A disk of broker 2 is more than 85% full");
    run(SETTLE + 1);
    assertLastEvent("to free /data of broker 2");
  }

  @Test
  void brokerWithAShorterRetentionGetsItsShareOnlyAfterTheCorrection() {
    balancedCluster(2, 6, 1);
    start(3, "");
    cluster.set(ConfigResource.broker(3), "log.retention.ms", 3_600_000);

    run(LONG);
    assertEquals(Map.of(1, 3, 2, 3), replicas());
    assertEquals(1, events.size(), events::toString);
    assertLastEvent("its default of retention.ms is 1h instead of 7d");

    cluster.set(TOPIC, "retention.ms", -1);
    run(LONG);
    assertEquals(Map.of(1, 2, 2, 2, 3, 2), replicas());
  }
}
