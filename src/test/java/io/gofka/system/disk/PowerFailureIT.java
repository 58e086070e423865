package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogDirectory;
import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.Seeds;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.junit.jupiter.api.Test;

/**
 * Nodes with default settings lose their power, and with it all unsynced writes, under a {@link
 * PowerFailureLoad}. In every second round the boot id stays the same, as when network storage
 * loses writes without a reboot.
 */
@Needs({Need.LOOP_AND_FUSE_DEVICES, Need.GOFKA_AS_BROKER})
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

  /** The control: a power failure that lost no writes would let the other tests pass too. */
  @Test
  @InLongRuns
  void nodeThatDoesNotSyncLosesAcknowledgedRecords() throws Exception {
    try (Broker node = onNewMachine(DEFAULTS.with("gofka.durability", "os"))) {
      node.start();
      try (Admin admin = KafkaClients.admin(node.bootstrap())) {
        KafkaClients.createTopic(admin, "unsynced", NumberedRecords.PARTITIONS, Map.of());
      }
      var records = new NumberedRecords("unsynced");
      try (var producer = PowerFailureLoad.patientProducer(node.bootstrap(), Map.of());
          var producing = PowerFailureLoad.producing(producer, records)) {
        producing.awaitSuccesses(100);
        Machine.freeze(machines);
        Machine.cutPower(machines);
        machines.getFirst().changeBootId();
        node.start();
        producing.finish();
      }

      var lost = records.compare(node.bootstrap()).lost();
      assertFalse(lost.isEmpty(), "no record was lost");
      System.out.println(lost.size() + " of " + records.acknowledged().size() + " records lost");
    }
  }

  private Broker onNewMachine(BrokerSettings settings) {
    machines.add(new Machine(settings));
    return machines.getLast().node();
  }

  private void cutPowerUnderLoad(String bootstrap, Supplier<List<Machine>> victims)
      throws Exception {
    try (var load = new PowerFailureLoad(bootstrap, machines.size());
        Admin admin = KafkaClients.admin(bootstrap)) {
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
        awaitAllReplicasInSync(admin);
        assertNothingIsLeftBehind();
      }
      load.awaitProgress(random);
      load.finishAndCheck();
      assertNothingIsLeftBehind();
      System.out.println(load.summary() + " over " + ROUNDS + " power failures");
    }
  }

  private void awaitAllReplicasInSync(Admin admin) throws Exception {
    Set<String> topics = get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    Await.slowlyUntil(
        () -> "all partitions have a leader, and all replicas are in sync",
        () ->
            get(admin.describeTopics(topics).allTopicNames()).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(each -> each.leader() != null && each.isr().size() == machines.size()));
  }

  /** Errors in a node's log fail the test when the node is closed. */
  private void assertNothingIsLeftBehind() throws IOException {
    for (Machine machine : machines) {
      assertEquals(List.of(), filesEndingIn(LogFiles.DAMAGED, machine));
      assertEquals(List.of(), filesEndingIn(LogDirectory.STRAY_SUFFIX, machine));
      Await.until(
          "the controller knows of every cut",
          () -> filesEndingIn(LogFiles.UNREPORTED_CUT, machine).isEmpty());
      // As after a kill, a former leader sets its uncommitted end aside, and deletes it later.
      for (Path path : filesEndingIn(LogDirectory.ASIDE_SUFFIX, machine)) {
        Path note = path.resolve(SetAsideNote.FILE);
        Await.until(
            path + " has only uncommitted records",
            () -> !Files.isDirectory(path) || Files.readString(note).contains("reason: DIVERGED"));
      }
    }
  }

  private static List<Path> filesEndingIn(String suffix, Machine machine) throws IOException {
    return machine.files().stream().filter(file -> file.toString().endsWith(suffix)).toList();
  }
}
