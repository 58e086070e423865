package io.gofka.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Amount;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.AdminLoad;
import io.gofka.system.KafkaClients;
import io.gofka.system.ReplicatedLoad;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/**
 * A cluster whose nodes change to this release one after the other, and back, while clients work at
 * their default settings.
 */
class RollingUpgradeIT {
  private static final int NODES = 3;

  /** How often all nodes change. */
  private static final int TIMES = Amount.rounds(1, 1);

  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("upgrade", "384m")
          // Every change of the controller is planned, also where a busy machine delays heartbeats.
          .with("controller.quorum.election.timeout.ms", "5000")
          .with("offsets.topic.num.partitions", "3")
          .with("group.initial.rebalance.delay.ms", "0");

  private static final Path NOW = GofkaProcess.jar();

  @Test
  void clientsHearNothingOfAnUpgradeAndOfTheWayBack() throws Exception {
    Path before = EarlierRelease.LATEST.jar();
    try (var cluster = Cluster.combined(NODES, SETTINGS)) {
      cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(before));
      cluster.start();
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "upgrade", List.of("none", "zstd"));
          var admin = new AdminLoad(cluster.bootstrap(), "upgrade-admin")) {
        load.start();
        load.awaitProgress();
        for (int i = 0; i < TIMES; i++) {
          replace(cluster.nodes(), NOW, load, admin);
          scrub(cluster, load.topic());
          replace(
              Amount.of(1, NODES) == 1 ? List.of(cluster.node(2)) : cluster.nodes(),
              before,
              load,
              admin);
        }
        assertTransactionCommits(cluster);
        assertEquals(List.of(), admin.endAndCheck());
        assertEquals(List.of(), load.endAndCheck());
        assertEquals(List.of(), load.history().surfaced());
      }
    }
  }

  /** Leaves the file {@code scrub-state} in each log's folder. */
  private static void scrub(Cluster cluster, String topic) {
    String[] words = {"scrub", topic, "--timeout", "600", "-b", cluster.bootstrap()};
    var result = ForkedProcess.run(GofkaProcess.shortLived("64m", List.of(), words), Hang.LIMIT);
    assertEquals(0, result.exitCode(), result.all());
  }

  @InLongRuns
  @Test
  void controllersAndBrokersOfTheirOwnAreUpgradedInAnyOrder() throws Exception {
    Path before = EarlierRelease.LATEST.jar();
    try (var cluster = Cluster.separate(NODES, NODES, SETTINGS)) {
      cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(before));
      cluster.start();
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "separate", List.of("none"));
          var admin = new AdminLoad(cluster.bootstrap(), "separate-admin")) {
        load.start();
        load.awaitProgress();
        var controllers = List.of(cluster.node(1), cluster.node(2), cluster.node(NODES));
        replace(controllers, NOW, load, admin);
        replace(controllers, before, load, admin);
        List<Broker> brokersFirst = new ArrayList<>(cluster.nodes());
        Collections.reverse(brokersFirst);
        replace(brokersFirst, NOW, load, admin);
        assertTransactionCommits(cluster);
        load.awaitProgress();
        assertEquals(List.of(), admin.endAndCheck());
        assertEquals(List.of(), load.endAndCheck());
        assertEquals(List.of(), load.history().surfaced());
      }
    }
  }

  /** Restarts each node that has another jar, while all clients work. */
  private static void replace(
      Collection<Broker> nodes, Path jar, ReplicatedLoad load, AdminLoad admin) throws Exception {
    for (Broker node : nodes) {
      if (((GofkaProcess) node).replaceJar(jar)) {
        node.stop();
        load.awaitProgress();
        node.start();
        load.awaitInSync();
        load.awaitProgress();
        admin.awaitProgress();
        load.checkCommits();
      }
    }
  }

  private static void assertTransactionCommits(Cluster cluster) throws Exception {
    try (var admin = KafkaClients.admin(cluster.bootstrap());
        var producer =
            KafkaClients.producer(cluster.bootstrap(), Map.of("transactional.id", "upgraded"))) {
      String topic = KafkaClients.createTopic(admin, "after-upgrade").topic();
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(topic, "committed"));
      producer.commitTransaction();
    }
  }
}
