package io.gofka.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.support.Amount;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.AdminLoad;
import io.gofka.system.KafkaClients;
import io.gofka.system.ReplicatedLoad;
import io.gofka.system.process.Await;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

/**
 * A cluster whose nodes change to this release one after the other, and back, while clients work at
 * their default settings.
 */
class RollingUpgradeIT {
  private static final EarlierRelease WITHOUT_NEW_GROUPS =
      new EarlierRelease("b2f60b52e22dd80a78efd29572f1202b037003ea");

  private static final int NODES = 3;

  /** The features that it doesn't have. */
  private static final List<String> NEW_FEATURES =
      List.of("group.version", "share.version", "streams.version");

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
    upgradeAndGoBack(EarlierRelease.LATEST.jar());
  }

  @InLongRuns
  @Test
  void clientsHearNothingOfAnUpgradeFromRelease030AndOfTheWayBack() throws Exception {
    upgradeAndGoBack(EarlierRelease.V0_3_0.jar());
  }

  @InLongRuns
  @Test
  void clientsHearNothingOfAnUpgradeFromRelease020AndOfTheWayBack() throws Exception {
    upgradeAndGoBack(EarlierRelease.V0_2_0.jar());
  }

  private static void upgradeAndGoBack(Path before) throws Exception {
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

  /** Leaves the file {@code scrub-state} in each log's folder. Releases before 0.4.0 ignore it. */
  private static void scrub(Cluster cluster, String topic) {
    String[] words = {"scrub", topic, "--timeout", "600", "-b", cluster.bootstrap()};
    var result = ForkedProcess.run(GofkaProcess.shortLived("64m", List.of(), words), Hang.LIMIT);
    assertEquals(0, result.exitCode(), result.all());
  }

  @InLongRuns
  @Test
  void featuresAreRaisedWhenAllNodesHaveThemAndKeepOthersOut() throws Exception {
    Path before = WITHOUT_NEW_GROUPS.jar();
    try (var cluster = Cluster.combined(NODES, SETTINGS)) {
      cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(before));
      cluster.start();
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "features", List.of("none"));
          var admin = new AdminLoad(cluster.bootstrap(), "features-admin")) {
        load.start();
        load.awaitProgress();
        upgradeFromBefore020(List.of(cluster.node(1), cluster.node(2)), load, admin);
        assertFeaturesStayOff(cluster);
        upgradeFromBefore020(cluster.nodes(), load, admin);
        finish(cluster);
        assertRefused((GofkaProcess) cluster.node(3), before);
        load.awaitProgress();
        assertEquals(List.of(), admin.endAndCheck());
        assertEquals(List.of(), load.endAndCheck());
        assertEquals(List.of(), load.history().surfaced());
      }
    }
  }

  @InLongRuns
  @Test
  void controllersAndBrokersOfTheirOwnAreUpgradedInAnyOrder() throws Exception {
    Path before = EarlierRelease.V0_1_0.jar();
    try (var cluster = Cluster.separate(NODES, NODES, SETTINGS)) {
      cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(before));
      cluster.start();
      try (var load = new ReplicatedLoad(cluster.bootstrap(), "separate", List.of("none"));
          var admin = new AdminLoad(cluster.bootstrap(), "separate-admin")) {
        load.start();
        load.awaitProgress();
        var controllers = List.of(cluster.node(1), cluster.node(2), cluster.node(NODES));
        upgradeFromBefore020(controllers, load, admin);
        replace(controllers, before, load, admin);
        List<Broker> brokersFirst = new ArrayList<>(cluster.nodes());
        Collections.reverse(brokersFirst);
        upgradeFromBefore020(brokersFirst, load, admin);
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
    replace(nodes, jar, load, admin, Broker::stop);
  }

  /** Before release 0.2.0, a controller hands over before its own disk has the last change. */
  private static void upgradeFromBefore020(
      Collection<Broker> nodes, ReplicatedLoad load, AdminLoad admin) throws Exception {
    replace(
        nodes,
        NOW,
        load,
        admin,
        node -> {
          if (admin.activeController() == ((GofkaProcess) node).id()) {
            admin.betweenRounds(node::stop);
          } else {
            node.stop();
          }
        });
  }

  private interface Stop {
    void of(Broker node) throws Exception;
  }

  private static void replace(
      Collection<Broker> nodes, Path jar, ReplicatedLoad load, AdminLoad admin, Stop stop)
      throws Exception {
    for (Broker node : nodes) {
      if (((GofkaProcess) node).replaceJar(jar)) {
        stop.of(node);
        load.awaitProgress();
        node.start();
        load.awaitInSync();
        load.awaitProgress();
        admin.awaitProgress();
        load.checkCommits();
      }
    }
  }

  private static KafkaFuture<Void> raise(Admin admin, String feature) {
    var update = new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE);
    return admin.updateFeatures(Map.of(feature, update), new UpdateFeaturesOptions()).all();
  }

  private static void assertFeaturesStayOff(Cluster cluster) throws Exception {
    try (var admin = KafkaClients.admin(cluster.bootstrap())) {
      for (String feature : NEW_FEATURES) {
        assertInstanceOf(
            InvalidUpdateVersionException.class, KafkaClients.failureOf(raise(admin, feature)));
      }
    }
  }

  private static void finish(Cluster cluster) throws Exception {
    try (var admin = KafkaClients.admin(cluster.bootstrap())) {
      assertInstanceOf(UnsupportedVersionException.class, describeUnknownShareGroup(admin));
      for (String feature : NEW_FEATURES) {
        KafkaClients.get(raise(admin, feature));
      }
    }
    Await.until(
        () -> "share groups are offered",
        () -> {
          // A new client each time, because it remembers which APIs a broker has listed.
          try (var admin = KafkaClients.admin(cluster.bootstrap())) {
            return describeUnknownShareGroup(admin) instanceof GroupIdNotFoundException;
          }
        });
    assertTransactionCommits(cluster);
  }

  private static Throwable describeUnknownShareGroup(Admin admin) throws Exception {
    return KafkaClients.failureOf(admin.describeShareGroups(List.of("unknown")).all());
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

  /** The node then works again in this release. */
  private static void assertRefused(GofkaProcess node, Path before) {
    node.stop();
    node.replaceJar(before);
    int length = node.log().length();
    node.launch();
    Await.until(
        () -> "it says why it is refused:\n" + node.log().substring(length),
        () ->
            NEW_FEATURES.stream()
                .anyMatch(
                    feature ->
                        node.log()
                            .substring(length)
                            .contains("the cluster has " + feature + " at level 1")));
    node.kill();
    node.replaceJar(NOW);
    node.start();
  }
}
