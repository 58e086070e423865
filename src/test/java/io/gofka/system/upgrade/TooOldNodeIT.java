package io.gofka.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Nodes of release 0.4.0 and of this release form no cluster, and say what to do instead. */
@InLongRuns
class TooOldNodeIT {
  private static final String CAUSE = "a release before 0.5.0";
  private static final String REMEDY = "go through 0.5.0, or stop the whole cluster";
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @Test
  void nodeOfTheOtherReleaseIsRefusedAndAStopOfTheWholeClusterUpgrades() throws Exception {
    Path tooOld = EarlierRelease.V0_4_0.jar();
    var settings = BrokerSettings.ofCluster("too-old", "128m").allowingInLog(CAUSE);
    try (Cluster cluster = Cluster.separate(1, 1, settings)) {
      var broker = (GofkaProcess) cluster.node(Cluster.FIRST_BROKER_ID);
      start(cluster, tooOld);
      try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
        KafkaClients.createTopic(admin, ORDERS.topic());
      }
      assertRefused(broker, GofkaProcess.jar());
      start(cluster, tooOld);
      KafkaClients.send(cluster.bootstrap(), ORDERS, List.of("kept"));

      cluster.stop();
      start(cluster, GofkaProcess.jar());
      assertRefused(broker, tooOld);
      start(cluster, GofkaProcess.jar());
      assertEquals(
          List.of("kept"),
          KafkaClients.valuesOf(KafkaClients.readAll(cluster.bootstrap(), ORDERS, 1)));
    }
  }

  private static void start(Cluster cluster, Path jar) {
    cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(jar));
    cluster.start();
  }

  private static void assertRefused(GofkaProcess node, Path jar) {
    node.stop();
    assertTrue(node.replaceJar(jar));
    int logged = node.log().length();
    node.launch();
    Await.until(
        () -> "the node ends:\n" + node.log().substring(logged),
        () -> !node.isRunning() || node.log().substring(logged).contains(" is ready "));
    String log = node.log().substring(logged);
    assertFalse(log.contains(" is ready "), log);
    assertTrue(log.contains(CAUSE) && log.contains(REMEDY), log);
  }
}
