package io.gofka.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Protected topics and restores while a controller and its only broker leave release 0.3.0. */
@InLongRuns
class ProtectionUpgradeIT {
  private static final String RULE = "gofka.topic.policy.protected.pattern";
  private static final String PROTECT = "configs set broker all " + RULE + "=orders";
  private static final String TOO_OLD = "the cluster has gofka.version at level 4";
  private static final String BY_NAME = "upgrade or remove them first: ";
  private static final String BY_RELEASE = "all nodes run a later release than 0.3.0";
  private static final List<String> VALUES = List.of("a", "b", "c");

  @TempDir Path folder;
  private String bootstrap;

  @Test
  void bothWaitForTheLastNodeAndThenKeepTheEarlierReleaseOut() throws Exception {
    Path earlier = EarlierRelease.V0_3_0.jar();
    var settings =
        BrokerSettings.ofCluster("protection-upgrade", "256m")
            .with("offsets.topic.num.partitions", "1")
            .allowingInLog(TOO_OLD);
    try (Cluster cluster = Cluster.separate(1, 1, settings)) {
      var controller = (GofkaProcess) cluster.node(1);
      var broker = (GofkaProcess) cluster.node(Cluster.FIRST_BROKER_ID);
      assertTrue(controller.replaceJar(earlier));
      cluster.start();
      bootstrap = cluster.bootstrap();
      gofka(0, "topics create orders --partitions 1 --replication-factor 1");
      KafkaClients.send(bootstrap, new TopicPartition("orders", 0), VALUES);
      gofka(0, "backup run " + folder);
      assertBothAreRefused(BY_NAME + "gofka-1", BY_NAME + "gofka-1");

      restart(broker, earlier);
      assertBothAreRefused("Unknown broker config name: " + RULE, BY_RELEASE);

      restart(controller, GofkaProcess.jar());
      assertBothAreRefused(BY_NAME + "gofka-101", BY_NAME + "gofka-101");

      restart(broker, GofkaProcess.jar());
      gofka(0, PROTECT);
      gofka(0, restore());

      assertKeptOut(broker, earlier);
      assertKeptOut(controller, earlier);
      restart(controller, GofkaProcess.jar());
      restart(broker, GofkaProcess.jar());
      assertHas("is protected", gofka(1, "topics delete orders --yes"));
      for (String topic : List.of("orders", "copy")) {
        var records = KafkaClients.readAll(bootstrap, new TopicPartition(topic, 0), VALUES.size());
        assertEquals(VALUES, KafkaClients.valuesOf(records));
      }
    }
  }

  private static void restart(GofkaProcess node, Path jar) {
    if (node.isRunning()) {
      node.stop();
    }
    assertTrue(node.replaceJar(jar));
    node.start();
  }

  private String restore() {
    return "backup restore " + folder + " --topic orders --as copy --yes";
  }

  private static void assertKeptOut(GofkaProcess node, Path jar) {
    node.stop();
    assertTrue(node.replaceJar(jar));
    int logged = node.log().length();
    node.launch();
    Await.until(() -> "the node ends", () -> !node.isRunning());
    assertHas(TOO_OLD, node.log().substring(logged));
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private void assertBothAreRefused(String ofProtection, String ofRestore) {
    assertHas(ofProtection, gofka(1, PROTECT));
    assertHas(ofRestore, gofka(1, restore()));
    assertFalse(gofka(0, "configs broker all").contains(RULE));
    assertEquals("orders", gofka(0, "topics --names").strip());
    assertFalse(gofka(0, "mirror").contains("restore-"));
  }

  /** Returns the standard output and the standard error. */
  @CanIgnoreReturnValue
  private String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    int actual = calls.run(List.of((line + " --timeout 600 -b " + bootstrap).split(" ", -1)));
    String printed = calls.out + "" + calls.err;
    assertEquals(exitCode, actual, printed);
    return printed;
  }
}
