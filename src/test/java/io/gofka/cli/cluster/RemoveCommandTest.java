package io.gofka.cli.cluster;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@code gofka cluster remove} and the active controller refuse. */
@InLongRuns
class RemoveCommandTest {
  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void close() {
    TestNode.closeAll(nodes);
  }

  /** All nodes are brokers, and the first nodes are voters, too. */
  private void start(int count, int voters) {
    List<Integer> ports = IntStream.range(0, count).mapToObj(each -> Ports.free()).toList();
    String peers =
        IntStream.rangeClosed(1, voters)
            .mapToObj(id -> "n" + id + "=127.0.0.1:" + ports.get(id - 1))
            .collect(Collectors.joining(","));
    for (int id = 1; id <= count; id++) {
      nodes.add(
          TestNode.inMemory()
              .with("server.id", id)
              .with("server.node_id", "n" + id)
              .with("server.roles", id <= voters ? "broker, controller" : "broker")
              .with("server.address", "127.0.0.1")
              .with("server.port", ports.get(id - 1))
              .with("server.cluster.peers", peers)
              .with(
                  "kafka.authorizer.class.name",
                  "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
              .with("kafka.allow.everyone.if.no.acl.found", true));
    }
    TestNode.startAll(nodes);
  }

  private TestNode node(int id) {
    return nodes.get(id - 1);
  }

  private Set<Integer> brokers(boolean fencedToo) throws Exception {
    var options = new DescribeClusterOptions().includeFencedBrokers(fencedToo);
    return get(node(1).admin().describeCluster(options).nodes()).stream()
        .map(broker -> broker.id())
        .collect(Collectors.toSet());
  }

  /** Returns the standard output of a success, or the standard error of a failure. */
  private String gofka(int exitCode, int askedNode, String line) {
    CommandLineCalls command = new CommandLineCalls();
    String[] words = (line + " --bootstrap " + node(askedNode).address()).split(" ", -1);
    assertEquals(exitCode, command.run(List.of(words)), () -> command.out + "" + command.err);
    return (exitCode == 0 ? command.out : command.err).toString();
  }

  private void create(String topic, int broker) throws Exception {
    var only = new NewTopic(topic, Map.of(0, List.of(broker)));
    get(node(1).admin().createTopics(List.of(only)).all());
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static void assertRefused(String part, Uni<?> request) {
    assertHas(
        part,
        assertThrows(GofkaException.Refused.class, () -> request.await().atMost(LIMIT))
            .getMessage());
  }

  @Test
  void unknownNodeIsAnErrorUnlessTheOptionAllowsIt() {
    start(1, 1);
    String unknown = "Node 44 is not in the cluster, which has the nodes [1].";
    assertHas(unknown, gofka(1, 1, "cluster remove 44 --yes"));
    assertHas(unknown, gofka(1, 1, "cluster remove 44 --dry-run"));
    assertHas("\"UNKNOWN_NODE\"", gofka(1, 1, "cluster remove 44 --yes --json"));

    assertHas(unknown, gofka(0, 1, "cluster remove 44 --yes --if-exists"));
    assertHas(unknown, gofka(0, 1, "cluster remove 44 --dry-run --if-exists"));
    var json = new JsonObject(gofka(0, 1, "cluster remove 44 --yes --if-exists --json"));
    assertFalse(json.getBoolean("removed"));
  }

  /** The replica stands for a replica that has arrived after the command's last plan. */
  @Test
  void controllerKeepsABrokerWithAReplicaRegistered() throws Exception {
    start(2, 1);
    create("late", 2);
    try (Gofka client = Gofka.connect(node(2).address())) {
      assertRefused("1 replica", Tools.of(client).registrations().removeEmptyBroker(2));
    }
    assertHas("Node 2 is removed.", gofka(0, 2, "cluster remove 2 --yes"));

    create("later", 1);
    Await.until(
        "the removed broker follows", () -> gofka(0, 2, "topics --names").contains("later"));
    assertEquals(Set.of(1), brokers(true));
  }

  @Test
  void brokerThatWasDeadDuringItsRemovalComesBackCordoned() throws Exception {
    start(2, 1);
    node(2).stop();
    Await.until("broker 2 is fenced", () -> brokers(false).equals(Set.of(1)));

    String output = gofka(0, 1, "cluster remove 2 --yes");
    node(2).start();
    Await.until("broker 2 is back", () -> brokers(false).equals(Set.of(1, 2)));

    assertHas("cordoned", gofka(1, 1, "topics create wide --replicas 2"));
    String remedy = "configs unset broker 2 cordoned.log.dirs";
    assertHas(remedy, output);
    gofka(0, 1, remedy);
    gofka(0, 1, "topics create wide --replicas 2");
  }

  @Test
  void deadBrokerWithTheOnlyReplicaOfAHiddenTopicStays() throws Exception {
    start(2, 1);
    create("secret", 2);
    gofka(0, 1, "acls deny ANONYMOUS all --topic secret");
    Await.until("the topic is hidden", () -> !gofka(0, 1, "topics").contains("secret"));
    node(2).stop();
    Await.until("broker 2 is fenced", () -> brokers(false).equals(Set.of(1)));

    String error = gofka(1, 1, "cluster remove 2 --yes --json");

    assertHas("\"REPLICAS_LEFT\"", error);
    assertFalse(error.contains("secret"), error);
    assertEquals(Set.of(1, 2), brokers(true));
  }

  /** The request stands for a plan that was made before another voter was removed or died. */
  @Test
  void controllerKeepsAVoteThatTheMajorityNeeds() throws Exception {
    start(3, 3);
    node(3).stop();
    try (Gofka client = Gofka.connect(node(1).address())) {
      Tools tools = Tools.of(client);
      Await.until("the leader has missed controller 3", () -> silenceMs(tools, 3) >= 5_000);

      assertRefused("n3", tools.voters().removeIfMajorityRuns(2));

      tools.voters().removeIfMajorityRuns(3).await().atMost(LIMIT);
    }
  }

  /** A leader that has never heard of the controller has missed it for ever. */
  private static long silenceMs(Tools tools, int id) {
    var cluster = tools.nodes().describe().await().atMost(LIMIT);
    var controller = cluster.node(id).flatMap(Node::controller).orElseThrow();
    return controller.lastFetchAgoMs().orElse(Long.MAX_VALUE);
  }
}
