package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.image.PartitionImage;
import io.gofka.simulation.ReplicationSimulation.Result;
import io.gofka.support.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that hang or crawl: alone, and among the faults of {@link ReplicationSimulation}. */
@ExtendWith(QuietLogs.class)
class StalledDiskSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 12, 20);
  private static final Seeds PRICE_SEEDS = Seeds.of(2, 24, 10);
  private static final int STALL_SESSIONS = 10;

  @Test
  void stalledDisksAmongOtherFaultsBreakNoPromise() {
    List<Result> results = SeedResult.checkAll(SEEDS, ReplicationSimulation::runWithStalledDisks);
    if (SEEDS.isFullSample()) {
      long withFencing = results.stream().filter(Result::hasFencedForADisk).count();
      assertTrue(withFencing >= SEEDS.count() / 4, "hardly any stalled broker was fenced");
    }
  }

  @Test
  void stalledDiskPausesOnlyWhatWaitsForIt() {
    SeedResult.checkAll(PRICE_SEEDS, StallPriceSimulation::run);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stalledLeaderIsReplacedAndLeadsAgainWhenItsDiskHasRecovered(boolean hangs) {
    SequenceWorkload cluster = threeBrokers();
    SimulatedBroker first = cluster.replica(0);
    if (hangs) {
      cluster.stalls().hang(first, STALL_SESSIONS);
    } else {
      cluster.stalls().crawl(first, STALL_SESSIONS);
    }

    cluster.passSessions(3);
    assertFalse(first.hasLease());
    assertEquals(cluster.idOf(cluster.replica(1)), partition(cluster).leader());
    assertEquals(2, partition(cluster).isr().size());
    cluster.writeCommitted(cluster.replica(1));

    cluster.passSessions(STALL_SESSIONS - 1);
    assertFalse(first.isActive(), "its disk is still recovering");
    cluster.awaitIsrSize(3);
    cluster.awaitLeader(first);
    cluster.writeCommitted(first);
  }

  @Test
  void nothingMovesWhenAllDisksHang() {
    SequenceWorkload cluster = threeBrokers();
    PartitionImage before = partition(cluster);
    cluster.brokers().forEach(broker -> cluster.stalls().hang(broker, STALL_SESSIONS));
    cluster.passSessions(2 * STALL_SESSIONS);
    assertEquals(before, partition(cluster));
  }

  @Test
  void leaderWhoseDiskHangsKeepsItsSuccessorsInTheIsr() {
    SequenceWorkload healthy = withLaggingFollower();
    int tenthsUntilShrink = 0;
    while (partition(healthy).isr().size() == 3) {
      healthy.passSessions(0.1);
      assertTrue(++tenthsUntilShrink < 100, "a healthy leader shrinks the ISR");
    }

    SequenceWorkload cluster = withLaggingFollower();
    cluster.passSessions(tenthsUntilShrink / 10.0 - 0.7);
    cluster.stalls().hang(cluster.replica(0), STALL_SESSIONS);
    cluster.passSessions(3);

    assertEquals(cluster.idOf(cluster.replica(1)), partition(cluster).leader());
    cluster.writeCommitted(cluster.replica(1));
  }

  private static SequenceWorkload withLaggingFollower() {
    SequenceWorkload cluster = threeBrokers();
    cluster.disconnect(cluster.replica(0), cluster.replica(2));
    cluster.writeLocally(cluster.replica(0));
    return cluster;
  }

  private static SequenceWorkload threeBrokers() {
    var cluster = new Cluster(new World(1, false), FaultMix.calmBrokers(), SequenceWorkload::new);
    var workload = (SequenceWorkload) cluster.workload();
    workload.stalls().watch();
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    return workload;
  }

  private static PartitionImage partition(SequenceWorkload cluster) {
    return cluster.topic(ReplicationWorkload.TOPIC).orElseThrow().partitions().get(0);
  }
}
