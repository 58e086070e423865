package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Replicas, leaders and the settings of brokers are changed in the page and by commands. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@InLongRuns
class OperationsPagesIT {
  private static final String RATE = "follower.replication.throttled.rate";

  @RegisterExtension static final Browser BROWSER = new Browser();

  private static Cluster cluster;
  private static Admin admin;

  @BeforeAll
  static void start() {
    cluster =
        Cluster.combined(
            3,
            BrokerSettings.ofCluster("operations-pages", "256m")
                .with("auto.leader.rebalance.enable", "false"));
    cluster.start();
    admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
  }

  @AfterAll
  static void stop() {
    if (admin != null) {
      admin.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  private static void open(int node, String path) {
    BROWSER.open(Browser.pageOf(cluster.node(node)) + path);
  }

  private static String gofka(String line) {
    CommandLineCalls command = new CommandLineCalls();
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.addAll(List.of("--bootstrap", cluster.bootstrap()));
    assertEquals(0, command.run(words), command.err::toString);
    return command.out.toString();
  }

  private static void create(String topic, Integer... replicas) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas))))).all().get();
  }

  private static void awaitReplicas(String topic, Integer... replicas) {
    Await.until(
        topic + " is on " + List.of(replicas),
        () ->
            admin
                .describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .get(0)
                .replicas()
                .stream()
                .map(Node::id)
                .toList()
                .equals(List.of(replicas)));
  }

  @Test
  void replicationFactorAndLeadersChangeAsPreviewed() throws Exception {
    create("orders", 1);
    open(1, "/topics/orders");
    BROWSER.click(Kind.LINK, "Change replication factor");
    BROWSER.type("Replicas of each partition", "4");
    BROWSER.see("the cluster has 3 brokers");
    BROWSER.type("Replicas of each partition", "3");
    BROWSER.see("1 partition changes");
    BROWSER.click(Kind.BUTTON, "Give orders 3 replicas");
    BROWSER.see("done\n1 of 1 partition");
    assertFalse(gofka("configs broker 1").contains(RATE));

    var reordered = Optional.of(new NewPartitionReassignment(List.of(2, 1, 3)));
    admin
        .alterPartitionReassignments(Map.of(new TopicPartition("orders", 0), reordered))
        .all()
        .get();
    awaitReplicas("orders", 2, 1, 3);
    Await.until(
        "the command elects broker 2",
        () ->
            gofka("cluster elect-leaders --topic orders --yes")
                .contains("1 partitions have changed"));
    BROWSER.click(Kind.LINK, "★ broker 2");
    BROWSER.see("broker, leads");

    gofka("topics set-replicas orders --replicas 1 --yes");
    awaitReplicas("orders", 2);
  }

  @Test
  void settingsOfBrokersAreChangedAndAThrottleThatWasLeftIsShown() {
    open(1, "/nodes");
    BROWSER.type("Name contains", "log.dirs");
    BROWSER.see("read-only");
    BROWSER.type("Name contains", "log.retention.ms");
    BROWSER.type("log.retention.ms", "3 days");
    BROWSER.press(Keys.TAB);
    BROWSER.click(Kind.BUTTON, "Change 1 setting");
    BROWSER.see("set for broker 1");
    assertTrue(gofka("configs broker 1 log.retention.ms").contains("259200000"));

    gofka("configs set broker 1 " + RATE + "=1000");
    BROWSER.see("A throttle is set, but no partition is being moved.");
    assertTrue(gofka("cluster balance --dry-run").contains("the brokers [1] have a throttle"));
    BROWSER.click(Kind.BUTTON, "Remove all throttles");
    BROWSER.see("This ends the moves and throttles of all tools.");
    BROWSER.click(Kind.BUTTON, "Remove all throttles");
    BROWSER.seeNot("A throttle is set");
  }

  @Test
  void nodeThatStopsCancelsItsMovesAndOneThatIsKilledLeavesAWarning() throws Exception {
    create("large", 1);
    gofka("perf produce large --records 30000 --size 1000");
    startSlowMove(3);
    cluster.node(3).stop();
    awaitReplicas("large", 1);
    assertFalse(gofka("configs topic large").contains("throttled"));

    cluster.node(3).start();
    startSlowMove(2);
    cluster.node(2).kill();
    cluster.node(2).start();
    open(1, "/nodes");
    BROWSER.see("throttle is set");
    gofka("cluster balance --cancel");
    BROWSER.seeNot("throttle is set");
  }

  @Test
  @Order(Integer.MAX_VALUE) // The other tests need three nodes.
  void nodeIsRemovedInItsOwnPageWhenNoTopicNeedsIt() throws Exception {
    create("wide", 1, 2, 3);
    create("narrow", 3);
    open(3, "/nodes");
    BROWSER.click(Kind.LINK, "Broker 3");
    BROWSER.see("gofka-3");
    BROWSER.click(Kind.LINK, "Remove");
    BROWSER.see("Too few brokers would be left for replication factor 3 of wide-0");

    gofka("topics delete wide --yes");
    BROWSER.reload();
    BROWSER.see("Remove controller 3 from the voters");
    BROWSER.see("narrow-0");
    BROWSER.click(Kind.BUTTON, "Remove node 3");
    BROWSER.see("Node 3 is removed. Stop it if it still runs.");
    Await.until("two brokers are left", () -> admin.describeCluster().nodes().get().size() == 2);
  }

  private static void startSlowMove(int node) {
    open(node, "/topics/large#move?kind=replicas&topic=large&replicas=2");
    BROWSER.type("Throttle in MiB/s", "1");
    BROWSER.see("1 partition changes");
    BROWSER.click(Kind.BUTTON, "Give large 2 replicas");
    Await.until(
        "the move is under way",
        () -> !admin.listPartitionReassignments().reassignments().get().isEmpty());
    BROWSER.open("about:blank");
  }
}
