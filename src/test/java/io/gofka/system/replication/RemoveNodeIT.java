package io.gofka.system.replication;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ReplicatedLoad;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code gofka cluster remove} on real nodes, with Kafka's clients. */
@InLongRuns
class RemoveNodeIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("remove-node", "256m")
          .with("offsets.topic.num.partitions", "2")
          .with("group.initial.rebalance.delay.ms", "0");

  /** Of 1,000 bytes each: at 1 MiB per second, their move takes some seconds. */
  private static final int BULK_RECORDS = 5_000;

  private Cluster cluster;
  private Admin admin;
  private String bootstrap;

  private void start(Cluster nodes) {
    cluster = nodes;
    cluster.start();
    bootstrap = cluster.bootstrap();
    admin = KafkaClients.admin(bootstrap);
  }

  @AfterEach
  void stop() {
    if (admin != null) {
      admin.close();
    }
    cluster.close();
  }

  private String[] words(String line) {
    return (line + " --bootstrap " + bootstrap).split(" ", -1);
  }

  /** Returns the standard output of a success, or the standard error of a failure. */
  private String gofka(int exitCode, String line) {
    CommandLineCalls command = new CommandLineCalls();
    assertEquals(exitCode, command.run(List.of(words(line))), () -> command.out + "" + command.err);
    return (exitCode == 0 ? command.out : command.err).toString();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private void create(String topic, Integer... replicas) throws Exception {
    get(admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas))))).all());
    Await.until(topic + " is known", () -> gofka(0, "topics").contains(topic));
  }

  private void awaitMembers(List<Integer> brokers, List<Integer> voters) {
    var fencedToo = new DescribeClusterOptions().includeFencedBrokers(true);
    Await.until(
        "the brokers are " + brokers,
        () ->
            get(admin.describeCluster(fencedToo).nodes()).stream()
                .map(Node::id)
                .collect(Collectors.toSet())
                .equals(Set.copyOf(brokers)));
    Await.until(
        "the voters are " + voters,
        () ->
            get(admin.describeMetadataQuorum().quorumInfo()).voters().stream()
                .map(ReplicaState::replicaId)
                .collect(Collectors.toSet())
                .equals(Set.copyOf(voters)));
  }

  /** Waits until the brokers have noticed that a node is dead. */
  private void awaitPreview(int id, String part) {
    Await.until(
        "the preview says: " + part,
        () -> {
          CommandLineCalls command = new CommandLineCalls();
          command.run(List.of(words("cluster remove " + id + " --dry-run")));
          return (command.out + "" + command.err).contains(part);
        });
  }

  /** Starts the removal in a process of its own, and returns when it moves the topic "bulk". */
  private ForkedProcess startSlowRemoval(int id) {
    String[] arguments = words("cluster remove " + id + " --yes --throttle 1");
    ForkedProcess command =
        ForkedProcess.start(GofkaProcess.shortLived("128m", List.of(), arguments));
    Await.until(
        "the removal moves the topic, or has ended",
        () ->
            !command.isAlive()
                || get(admin.listPartitionReassignments().reassignments())
                    .containsKey(new TopicPartition("bulk", 0)));
    return command;
  }

  private void createBulk(int id) throws Exception {
    create("bulk", id);
    gofka(0, "perf produce bulk --records " + BULK_RECORDS + " --size 1000");
  }

  private void assertBulkIsWhole() {
    try (var consumer = KafkaClients.consumer(cluster.bootstrap(), Map.of())) {
      consumer.assign(List.of(new TopicPartition("bulk", 0)));
      assertEquals(BULK_RECORDS, KafkaClients.read(consumer, BULK_RECORDS).size());
    }
  }

  private void awaitCordon() {
    Await.until("a running broker is cordoned", () -> gofka(0, "brokers").contains("cordoned"));
  }

  private void awaitNoThrottle() {
    Await.until("no throttle is left", () -> !gofka(0, "configs topic bulk").contains("throttled"));
  }

  @Test
  void runningNodeAndDeadNodeAreRemovedUnderLoad() throws Exception {
    start(Cluster.combined(5, SETTINGS));
    List<Integer> members = new ArrayList<>(List.of(1, 2, 3, 4, 5));
    try (var load = new ReplicatedLoad(bootstrap, "orders", List.of("none"))) {
      load.start();
      Integer running = cluster.activeController();
      createBulk(running);
      load.awaitProgress();

      bootstrap = cluster.node(running).bootstrap(); // It must answer until the end.
      assertHas("Nothing has been changed.", gofka(0, "cluster remove " + running + " --dry-run"));
      assertFalse(gofka(0, "brokers").contains("cordoned"));
      try (ForkedProcess first = startSlowRemoval(running)) {
        first.kill();
      }
      JsonObject second = new JsonObject(gofka(0, "cluster remove " + running + " --yes --json"));
      assertTrue(second.getBoolean("removed"), second::encodePrettily);
      members.remove(/* element */ running);
      awaitMembers(members, members);
      Await.until(
          "the node says that it is removed",
          () -> cluster.node(running).log().contains("was removed from the cluster"));
      awaitNoThrottle();
      load.awaitProgress();

      Integer dead = withoutBulk(members);
      // Each command asks the broker whose metadata the test has waited for.
      bootstrap = cluster.node(members.get(members.get(0).equals(dead) ? 1 : 0)).bootstrap();
      create("lone", dead);
      cluster.node(dead).kill();
      awaitPreview(dead, "may have the last in-sync replica of lone-0");
      assertHas("\"NO_LEADER\"", gofka(1, "cluster remove " + dead + " --yes --json"));
      get(admin.deleteTopics(List.of("lone")).all());
      awaitPreview(dead, "To remove node");
      assertHas("Node " + dead + " is removed.", gofka(0, "cluster remove " + dead + " --yes"));
      members.remove(/* element */ dead);
      awaitMembers(members, members);
      assertHas("is not in the cluster", gofka(1, "cluster remove " + running + " --yes"));
      assertHas("replication factor 3", gofka(1, "cluster remove " + members.get(0) + " --yes"));

      cluster.node(running).stop();
      load.awaitInSync();
      load.awaitProgress();
      assertEquals(List.of(), load.endAndCheck());
      assertEquals(List.of(), load.history().surfaced());
    }
    assertBulkIsWhole();
  }

  private Integer withoutBulk(List<Integer> members) throws Exception {
    var bulk = get(admin.describeTopics(List.of("bulk")).allTopicNames()).get("bulk");
    List<Integer> replicas = bulk.partitions().get(0).replicas().stream().map(Node::id).toList();
    return members.stream().filter(id -> !replicas.contains(id)).findFirst().orElseThrow();
  }

  @Test
  void brokerIsRemovedAfterCtrlCAndComesBackCordoned() throws Exception {
    start(Cluster.separate(2, 2, SETTINGS));
    createBulk(102);
    try (ForkedProcess first = startSlowRemoval(102)) {
      first.terminate();
      assertHas("Node 102 is ", first.await(LIMIT).out());
    }
    assertEquals(Map.of(), get(admin.listPartitionReassignments().reassignments()));
    awaitNoThrottle();
    gofka(0, "cluster remove 102 --yes");
    awaitMembers(List.of(101), List.of(1, 2));
    assertBulkIsWhole();

    cluster.node(102).stop();
    cluster.node(102).start();
    Await.until(
        "the broker names its cordon",
        () -> cluster.node(102).log().contains("gofka configs unset broker 102 cordoned.log.dirs"));
    assertHas("cordoned", gofka(1, "topics create wide --replicas 2"));
    gofka(0, "configs unset broker 102 cordoned.log.dirs");
    gofka(0, "topics create wide --replicas 2");

    int active = cluster.activeController();
    assertHas("is removed", gofka(0, "cluster remove " + active + " --yes"));
    cluster.node(active).stop();
    awaitMembers(List.of(101, 102), List.of(3 - active));
    assertHas("last voter", gofka(1, "cluster remove " + (3 - active) + " --yes"));
  }

  @Test
  void nodeThatWasFrozenStaysOutAndANodeThatWasDeadJoinsCordoned() throws Exception {
    start(Cluster.combined(3, SETTINGS));
    bootstrap = cluster.node(1).bootstrap();
    create("kept", 3, 1);
    cluster.node(3).pause();
    awaitPreview(3, "doesn't run");
    gofka(0, "cluster remove 3 --yes");
    cluster.node(3).resume();
    Await.until(
        "the node says that it is removed",
        () -> cluster.node(3).log().contains("was removed from the cluster"));
    awaitMembers(List.of(1, 2), List.of(1, 2));

    cluster.node(3).kill();
    cluster.node(3).start();
    awaitCordon();
    gofka(0, "configs unset broker 3 cordoned.log.dirs");
    create("later", 3, 1);
    cluster.node(3).kill();
    awaitPreview(3, "doesn't run");
    gofka(0, "cluster remove 3 --yes");
    cluster.node(3).start();
    awaitMembers(List.of(1, 2, 3), List.of(1, 2));
    awaitCordon();
    gofka(0, "cluster remove 3 --yes");
    awaitMembers(List.of(1, 2), List.of(1, 2));
  }

  @Test
  void runningBrokerOfApacheKafkaIsRemoved() throws Exception {
    start(
        Cluster.separate(
            1, 2, BrokerSettings.ofCluster("remove-kafka", "384m"), ApacheKafkaProcess::new));
    createBulk(102);
    assertHas("Node 102 is removed.", gofka(0, "cluster remove 102 --yes"));
    cluster.node(102).kill();
    awaitMembers(List.of(101), List.of(1));
    assertBulkIsWhole();
  }
}
