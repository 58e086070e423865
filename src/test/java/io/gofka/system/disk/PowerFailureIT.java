package io.gofka.system.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.Seeds;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerProcess;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/**
 * Nodes with default settings lose their power, and with it all unsynced writes, under a {@link
 * PowerFailureLoad}. In every second round the boot id stays the same, as when network storage
 * loses writes without a reboot.
 */
@Needs({Need.LOOP_AND_FUSE_DEVICES, Need.GOFKA_AS_BROKER, Need.PROMETHEUS})
class PowerFailureIT {
  private static final int ROUNDS = Amount.rounds(2, 20);
  private static final BrokerSettings DEFAULTS = BrokerSettings.ofCluster("power", "256m");

  private final Random random = new Random(Seeds.singleOrNewInLongRuns(1));
  private final List<Machine> machines = new ArrayList<>();

  @Test
  void singleNodeKeepsAllThatItHasAcknowledged() throws Exception {
    try (Broker node = onNewMachine(DEFAULTS)) {
      node.start();
      cutPowerUnderLoad(node.bootstrap(), () -> machines);
    }
  }

  @Test
  @InLongRuns
  void clusterKeepsAllThatItHasAcknowledgedWhenAllNodesFailAtOnce() throws Exception {
    try (Cluster cluster = Cluster.combined(3, DEFAULTS, this::onNewMachine)) {
      cluster.start();
      cutPowerUnderLoad(cluster.bootstrap(), () -> machines);
    }
  }

  @Test
  @InLongRuns
  void clusterKeepsAllThatItHasAcknowledgedWhenOneNodeFails() throws Exception {
    try (Cluster cluster = Cluster.combined(3, DEFAULTS, this::onNewMachine)) {
      cluster.start();
      cutPowerUnderLoad(cluster.bootstrap(), () -> List.of(machines.get(random.nextInt(3))));
    }
  }

  /** A control: a power failure that lost no writes would let the other tests pass too. */
  @Test
  @InLongRuns
  void nodeThatDoesNotSyncLosesAcknowledgedRecords() throws Exception {
    assertLosesAcknowledgedRecords(new GofkaProcess(DEFAULTS.with("gofka.durability", "os")));
  }

  @Test
  @InLongRuns
  void apacheKafkaWithItsDefaultsLosesAcknowledgedRecords() throws Exception {
    assertLosesAcknowledgedRecords(new ApacheKafkaProcess(DEFAULTS.withHeap("512m")));
  }

  private void assertLosesAcknowledgedRecords(BrokerProcess node) throws Exception {
    try (node) {
      var machine = new Machine(node);
      node.start();
      try (Admin admin = KafkaClients.admin(node.bootstrap())) {
        KafkaClients.createTopic(admin, "unsynced", NumberedRecords.PARTITIONS, Map.of());
      }
      var records = new NumberedRecords("unsynced");
      var producer = PowerFailureLoad.patientProducer(node.bootstrap(), Map.of());
      try {
        records.sendToAllPartitions(producer);
        machine.sync(); // The broker's own files and the topic survive, so that it starts again.
        try (var producing = PowerFailureLoad.producing(producer, records)) {
          producing.awaitSuccesses(100);
          Machine.freeze(List.of(machine));
          Machine.cutPower(List.of(machine));
        }
      } finally {
        producer.close(Duration.ZERO);
      }

      machine.changeBootId();
      node.start();

      var lost = records.compare(node.bootstrap()).lost();
      assertFalse(lost.isEmpty(), "no record was lost");
      assertTrue(lost.stream().allMatch(place -> place.offset() > 0), "a synced record was lost");
      System.out.println(lost.size() + " of " + records.acknowledged().size() + " records lost");
    }
  }

  private Broker onNewMachine(BrokerSettings settings) {
    machines.add(new Machine(new GofkaProcess(settings)));
    return machines.getLast().node();
  }

  private void cutPowerUnderLoad(String bootstrap, Supplier<List<Machine>> victims)
      throws Exception {
    try (var load = new PowerFailureLoad(bootstrap, machines.size())) {
      for (int round = 0; round < ROUNDS; round++) {
        load.awaitProgress(random);
        List<Machine> failing = victims.get();
        Machine.freeze(failing);
        load.holdCommits();
        Machine.cutPower(failing);

        for (Machine machine : failing) {
          if (round % 2 == 0) {
            machine.changeBootId();
          }
          machine.node().launch();
        }
        failing.forEach(machine -> machine.node().awaitReady());

        load.checkCommits();
        Aftermath.awaitAllReplicasInSync(machines.stream().map(Machine::node).toList());
        Aftermath.assertNoFileIsLeft(machines);
      }
      Aftermath.assertNeedsNoOperator(machines);
      load.awaitProgress(random);
      load.finishAndCheck();
      Aftermath.assertNoFileIsLeft(machines);
      System.out.println(load.summary() + " over " + ROUNDS + " power failures");
    }
  }
}
