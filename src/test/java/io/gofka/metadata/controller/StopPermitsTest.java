package io.gofka.metadata.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HostPort;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.AskToStop.Answer;
import io.gofka.metadata.command.AskToStop.Kind;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/** Nodes n1 to n3 are controllers and brokers 1 to 3; n4 is only a broker. */
class StopPermitsTest {
  private static final List<Integer> REPLICAS = List.of(1, 2, 3);

  private final StopPermits permits = new StopPermits();
  private final TreeMap<Integer, Long> epochs = new TreeMap<>(Map.of(1, 1L, 2, 2L, 3, 3L, 4, 4L));
  private final Set<Integer> fenced = new HashSet<>();
  private final Set<Integer> silent = new HashSet<>();
  private final Set<Integer> shuttingDown = new HashSet<>();
  private PartitionImage partition = new PartitionImage(REPLICAS, REPLICAS, 1, 0, 0);
  private long nowMs = 1_000_000;

  @BeforeEach
  void start() {
    permits.onActive(nowMs);
    nowMs += StopPermits.PERMIT_MS;
  }

  private ClusterImage image() {
    TreeMap<Integer, BrokerImage> brokers = new TreeMap<>();
    TreeMap<String, Integer> ids = new TreeMap<>();
    epochs.forEach(
        (id, epoch) -> {
          ids.put("n" + id, id);
          brokers.put(
              id,
              new BrokerImage(id, "n" + id, epoch, List.of(), Optional.empty(), fenced.contains(id))
                  .with(fenced.contains(id), shuttingDown.contains(id)));
        });
    TopicImage topic = new TopicImage(new UUID(0, 1), "orders", List.of(partition));
    return new ClusterImage(
        "cluster",
        1,
        1,
        TreePMap.from(brokers),
        TreePMap.singleton("orders", topic),
        HashTreePMap.singleton(topic.id(), topic),
        TreePMap.empty(),
        TreePMap.empty(),
        0,
        0,
        TreePMap.from(ids),
        TreePMap.empty(),
        TreePMap.empty(),
        TreePMap.empty(),
        HashTreePMap.empty(),
        TreePMap.empty(),
        ClusterImage.EMPTY.mirrors(),
        ClusterImage.EMPTY.tiers(),
        ClusterImage.EMPTY.groupsByUser(),
        ClusterImage.EMPTY.deletedTopicIds(),
        ClusterImage.EMPTY.quorumHistory());
  }

  private QuorumState quorum() {
    List<Voter> voters = new ArrayList<>();
    List<QuorumState.Replica> replicas = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      voters.add(new Voter("n" + id, Optional.empty(), new HostPort("localhost", id)));
      long heardMs = silent.contains(id) ? nowMs - RunningVoters.SILENCE_MS : nowMs - 100;
      ReplicaKey key = new ReplicaKey("n" + id, Uuids.ZERO);
      replicas.add(new QuorumState.Replica(key, true, 1, heardMs, heardMs));
    }
    VoterSet set = VoterSet.of(voters.toArray(Voter[]::new));
    return new QuorumState(QuorumState.Role.LEADER, 1, "n1", 1, 0, 1, set, replicas);
  }

  private Answer ask(int node) {
    return permits.onAsked(new AskToStop("n" + node, Kind.PERMIT), image(), quorum(), nowMs);
  }

  private Answer advise(int node) {
    return permits.onAsked(new AskToStop("n" + node, Kind.ADVICE), image(), quorum(), nowMs);
  }

  private void assertWaits(String why, int node) {
    assertEquals(new Answer(why), ask(node));
  }

  /** A node stops, and leaves the in-sync replicas. */
  private void stop(int node) {
    fenced.add(node);
    silent.add(node);
    List<Integer> left = new ArrayList<>(partition.isr());
    left.remove(/* element */ (Integer) node);
    partition = new PartitionImage(REPLICAS, left, left.isEmpty() ? -1 : left.get(0), 1, 1);
  }

  private void comeBack(int node) {
    fenced.remove(node);
    silent.remove(node);
    epochs.merge(node, 100L, Long::sum);
  }

  @Test
  void nodesStopOneAfterTheOther() {
    assertTrue(ask(3).mayStop());
    assertTrue(ask(3).mayStop(), "the first answer may have been lost");
    assertWaits("of 3 controllers, too few would remain: n1", 2);
    stop(3);
    nowMs += StopPermits.PERMIT_MS;
    assertWaits("of 3 controllers, too few would remain: n1", 2);
    comeBack(3);
    assertWaits("partition orders-0 has a replica that is not in sync, on broker 3", 2);
    partition = new PartitionImage(REPLICAS, REPLICAS, 1, 1, 2);
    assertTrue(ask(2).mayStop());
  }

  @Test
  void brokersWithACommonPartitionDoNotStopTogether() {
    partition = new PartitionImage(List.of(3, 4), List.of(3, 4), 3, 0, 0);
    assertTrue(ask(4).mayStop());
    assertWaits("partition orders-0 also has a replica on broker 4, which is about to stop", 3);
    nowMs += StopPermits.PERMIT_MS;
    assertTrue(ask(3).mayStop(), "broker 4 has not stopped");
  }

  @Test
  void brokerThatIsBeingStoppedWithoutAskingCountsAsGone() {
    shuttingDown.add(3); // Its partitions still have to change.
    assertWaits("partition orders-0 also has a replica on broker 3, which is about to stop", 2);
  }

  @Test
  void brokersWithoutACommonPartitionMayStopTogether() {
    assertTrue(ask(1).mayStop());
    assertTrue(ask(4).mayStop());
  }

  @Test
  void newActiveControllerWaitsForPermissionsOfItsPredecessor() {
    permits.onActive(nowMs);
    assertTrue(ask(4).obstacle().contains("has just changed"), () -> "" + ask(4));
    nowMs += StopPermits.PERMIT_MS;
    assertTrue(ask(4).mayStop());
  }

  @Test
  void whenAllNodesAreStoppedNobodyWaitsForLong() {
    assertTrue(ask(3).mayStop());
    stop(3);
    long sinceMs = nowMs;
    while (nowMs - sinceMs < StopPermits.ALL_STOP_MS) {
      assertTrue(!ask(1).mayStop());
      assertTrue(!ask(2).mayStop());
      nowMs += 1_000;
    }
    assertTrue(!ask(1).mayStop(), "broker 4 goes on");
    stop(4);
    assertTrue(ask(1).mayStop());
    assertTrue(ask(2).mayStop());
  }

  @Test
  void adviceHoldsUpNoOtherNode() {
    assertTrue(advise(3).mayStop());
    assertTrue(ask(2).mayStop());
    assertEquals(new Answer("of 3 controllers, too few would remain: n1"), advise(3));
  }

  @Test
  void adviceForAllNodesGivesNoneOfThemAPermit() {
    fenced.add(4);
    stop(3);
    for (long sinceMs = nowMs; nowMs - sinceMs < StopPermits.ALL_STOP_MS; nowMs += 1_000) {
      assertTrue(!ask(1).mayStop());
      assertTrue(!advise(2).mayStop());
    }
    assertTrue(advise(2).mayStop(), "its hook ends, and the signal makes it ask for a permit");
    assertTrue(!ask(1).mayStop(), "a stranger may have asked for node 2");
  }

  @Test
  void waitingEndsWhenAnotherNodeNoLongerWantsToStop() {
    fenced.add(4);
    stop(3);
    ask(1);
    ask(2);
    nowMs += StopPermits.ALL_STOP_MS;
    assertTrue(!ask(1).mayStop(), "node 2 has not asked again");
  }

  @Test
  void whatCanNotGetBetterIsNotWaitedFor() {
    partition =
        new PartitionImage(
            List.of(1, 4, 2),
            List.of(1, 4),
            List.of(),
            List.of(),
            1,
            0,
            0,
            List.of(2),
            List.of(),
            LeaderRecoveryState.RECOVERED);
    assertTrue(ask(4).mayStop(), "a copy that a reassignment still makes");
    partition = new PartitionImage(List.of(2), List.of(2), 2, 0, 0);
    nowMs += StopPermits.PERMIT_MS;
    assertTrue(ask(2).mayStop(), "a partition without other replicas");
  }

  @Test
  void nodeThatServesNobodyMayAlwaysStop() {
    permits.onActive(nowMs);
    assertTrue(
        permits
            .onAsked(new AskToStop("visualizer", Kind.PERMIT), image(), quorum(), nowMs)
            .mayStop());
  }

  /**
   * Nodes 1 to 3 are stopped again and again, whoever is the active controller; node 4 goes on, so
   * the cluster as a whole is never stopped. A permission is used up to the last moment.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void neverAreTwoReplicasAbsentAtOnce(long seed) {
    Seeds.begin(seed);
    Random random = new Random(seed);
    TreeMap<Integer, Long> stopsAtMs = new TreeMap<>();
    TreeMap<Integer, Long> backAtMs = new TreeMap<>();
    int stops = 0;
    for (int step = 0; step < 5_000; step++) {
      nowMs += random.nextInt(1_000);
      if (random.nextInt(50) == 0) {
        permits.onActive(nowMs);
      }
      for (int node : REPLICAS) {
        if (stopsAtMs.getOrDefault(node, Long.MAX_VALUE) <= nowMs) {
          stopsAtMs.remove(node);
          stop(node);
          stops++;
          backAtMs.put(node, nowMs + random.nextInt(30_000));
          assertEquals(2, partition.isr().size(), "in-sync replicas in step " + step);
        } else if (backAtMs.getOrDefault(node, Long.MAX_VALUE) <= nowMs) {
          if (fenced.contains(node)) {
            comeBack(node);
            backAtMs.put(node, nowMs + random.nextInt(5_000));
          } else {
            backAtMs.remove(node);
            partition = new PartitionImage(REPLICAS, REPLICAS, 1, 1, 2);
          }
        } else if (!stopsAtMs.containsKey(node) && !backAtMs.containsKey(node)) {
          if (random.nextInt(3) == 0 && ask(node).mayStop()) {
            stopsAtMs.put(node, nowMs + random.nextInt((int) StopPermits.PERMIT_MS - 1_000));
          }
        }
      }
    }
    assertTrue(stops > 30, "number of stops: " + stops);
  }

  static LongStream seeds() {
    return Seeds.of(1, 8, 1).from(1).stream();
  }
}
