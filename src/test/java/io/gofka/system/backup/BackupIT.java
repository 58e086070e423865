package io.gofka.system.backup;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.ReplicaLogs;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApplicationRecoverableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes start from earlier copies of their disks, while clients or other nodes keep running. */
@InLongRuns
class BackupIT {
  private static final BrokerSettings SINGLE =
      BrokerSettings.named("backup").with("transaction.state.log.num.partitions", "1");
  private static final BrokerSettings CLUSTER =
      BrokerSettings.ofCluster("backup", "256m").with("transaction.state.log.num.partitions", "1");
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition LATER = new TopicPartition("later", 0);
  private static final String LOST = "The controllers have lost metadata";
  private static final Map<String, String> BILLING = Map.of("transactional.id", "billing");

  @TempDir Path backups;

  private final List<Producer<String, String>> producers = new ArrayList<>();
  private String bootstrap;

  @AfterEach
  void closeProducers() {
    producers.forEach(producer -> producer.close(Duration.ZERO));
  }

  @Test
  void producersFromBeforeAndAfterRestoresLoseNoRecord() throws Exception {
    try (Broker node = Broker.create(SINGLE)) {
      bootstrap = node.bootstrap();
      restoreTwiceUnderProducers(List.of(node));
    }
  }

  @Test
  void producersLoseNoRecordWhenThreeNodesAreRestored() throws Exception {
    try (Cluster cluster = Cluster.combined(3, CLUSTER)) {
      bootstrap = cluster.bootstrap();
      restoreTwiceUnderProducers(cluster.nodes());
    }
  }

  private void restoreTwiceUnderProducers(Collection<Broker> nodes) throws Exception {
    start(nodes);
    create(ORDERS, nodes.size());
    backUp(nodes);
    for (int run = 0; run < 3; run++) {
      if (run > 0) {
        restore(nodes);
      }
      // With a producer for each broker in each run, two runs use the same block of ids.
      for (int i = 0; i < nodes.size(); i++) {
        send(producer(Map.of()), new TopicPartition("run-" + run, 0), List.of("has an id"));
      }
    }

    List<String> acknowledged = new ArrayList<>();
    for (var producer : producers) {
      for (String value : KafkaClients.values("from " + acknowledged.size() + ": ", 20)) {
        send(producer, ORDERS, List.of(value));
        acknowledged.add(value);
      }
    }
    assertEquals(acknowledged, committed(ORDERS));
  }

  @Test
  void transactionalProducerFromBeforeARestoreIsFencedByItsSuccessor() throws Exception {
    try (Broker node = Broker.create(SINGLE)) {
      bootstrap = node.bootstrap();
      restoreUnderTransactionalProducer(List.of(node));
    }
  }

  @Test
  void transactionalProducerIsFencedWhenThreeNodesAreRestored() throws Exception {
    try (Cluster cluster = Cluster.combined(3, CLUSTER)) {
      bootstrap = cluster.bootstrap();
      restoreUnderTransactionalProducer(cluster.nodes());
    }
  }

  private void restoreUnderTransactionalProducer(Collection<Broker> nodes) throws Exception {
    start(nodes);
    create(ORDERS, nodes.size());
    producer(BILLING).initTransactions();
    backUp(nodes);
    var old = producer(BILLING);
    old.initTransactions();
    restore(nodes);

    var successor = producer(BILLING);
    successor.initTransactions();
    successor.beginTransaction();
    send(successor, ORDERS, List.of("of the successor"));
    old.beginTransaction();
    var refusal = assertThrows(ExecutionException.class, () -> send(old, ORDERS, List.of("old")));
    successor.commitTransaction();

    // Fenced or unknown, depending on whether the election has preceded the first new block of ids.
    assertInstanceOf(ApplicationRecoverableException.class, refusal.getCause());
    assertEquals(List.of("of the successor"), committed(ORDERS));
  }

  @Test
  void oneNodeOfThreeCatchesUpFromAnOldSnapshot() throws Exception {
    try (Cluster cluster = Cluster.combined(3, CLUSTER)) {
      bootstrap = cluster.bootstrap();
      start(cluster.nodes());
      int active = cluster.activeController();
      List<Broker> follower = List.of(cluster.node(active % 3 + 1));
      backUp(follower);
      create(LATER, 3);
      send(bootstrap, LATER, List.of("kept"));

      restore(follower);

      try (Admin admin = KafkaClients.admin(bootstrap)) {
        Await.until(
            "all replicas are in sync",
            () ->
                get(admin.describeTopics(List.of("later")).allTopicNames())
                        .get("later")
                        .partitions()
                        .get(0)
                        .isr()
                        .size()
                    == 3);
      }
      cluster.node(active).stop();
      create(ORDERS, 2); // Needs the vote of the restored node.
      assertEquals(List.of("kept"), committed(LATER));
    }
  }

  @Test
  void brokersStopWhenTheOnlyControllerStartsFromAnOldSnapshot() throws Exception {
    try (Cluster cluster = Cluster.separate(1, 2, CLUSTER.allowingInLog(LOST))) {
      bootstrap = cluster.bootstrap();
      Broker controller = cluster.node(1);
      Broker running = cluster.node(Cluster.FIRST_BROKER_ID);
      Broker stopped = cluster.node(Cluster.FIRST_BROKER_ID + 1);
      start(cluster.nodes());
      backUp(List.of(controller));
      create(LATER, 2);
      send(bootstrap, LATER, List.of("kept"));
      stopped.stop();

      restore(List.of(controller));
      stopped.launch();

      assertStopsForLostMetadata(stopped);
      assertStopsForLostMetadata(running);
      controller.stop();
      Path metadata = controller.dataDir().resolve("metadata");
      Files.move(metadata, metadata.resolveSibling("old-metadata"));
      recover(cluster.nodes());
      assertEquals(List.of("kept"), committed(LATER));
    }
  }

  @Test
  void brokerThatARestoreHasLeftOutStopsAlthoughASnapshotHasReplacedItsEntry() throws Exception {
    BrokerSettings settings =
        CLUSTER.with("metadata.log.max.record.bytes.between.snapshots", "1").allowingInLog(LOST);
    try (Cluster cluster = Cluster.separate(1, 2, settings)) {
      Broker controller = cluster.node(1);
      Broker restored = cluster.node(Cluster.FIRST_BROKER_ID);
      Broker leftOut = cluster.node(Cluster.FIRST_BROKER_ID + 1);
      bootstrap = restored.bootstrap();
      start(cluster.nodes());
      restored.stop();
      controller.stop();
      TestFolders.copy(restored.dataDir(), backupOf(restored));
      TestFolders.copy(controller.dataDir(), backupOf(controller));
      start(List.of(controller, restored));
      create(LATER, 2);
      send(bootstrap, LATER, List.of("kept"));
      leftOut.stop();

      restore(List.of(controller, restored));
      for (int i = 0; i < 50; i++) {
        create(new TopicPartition("more-" + i, 0), 1);
      }
      controller.stop();
      start(List.of(controller));
      leftOut.launch();

      assertStopsForLostMetadata(leftOut);
    }
  }

  @Test
  void nodeStopsWhenALaggingNodeAndAnOldSnapshotHaveFormedTheMajority() throws Exception {
    try (Cluster cluster = Cluster.combined(3, CLUSTER.allowingInLog(LOST))) {
      bootstrap = cluster.bootstrap();
      start(cluster.nodes());
      backUp(List.of(cluster.node(2)));
      cluster.node(3).stop();
      create(LATER, 2);
      send(bootstrap, LATER, List.of("kept"));
      cluster.node(2).stop();
      cluster.node(1).stop();

      putBack(cluster.node(2));
      start(List.of(cluster.node(2), cluster.node(3)));
      cluster.node(1).launch();

      assertStopsForLostMetadata(cluster.node(1));
      cluster.node(2).kill();
      cluster.node(3).kill();
      recover(cluster.nodes());
      assertEquals(List.of("kept"), committed(LATER));
    }
  }

  /** Both parts write in the same leader epoch. A deletion leaves no batch to compare. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recoverySetsAsideOneBranchAfterARestoreOfTwoNodes(boolean deletesRecords) throws Exception {
    try (Cluster cluster = Cluster.combined(3, CLUSTER.allowingInLog(LOST))) {
      bootstrap = cluster.bootstrap();
      start(cluster.nodes());
      create(ORDERS, 3);
      send(bootstrap, ORDERS, List.of("backed up"));
      // The restored nodes don't have to wait for node 3, which leaves the ISR first.
      backUp(List.of(cluster.node(3), cluster.node(2), cluster.node(1)));
      awaitAllInSync();
      send(bootstrap, ORDERS, List.of("first branch", "is longer"));
      cluster.nodes().forEach(Broker::kill);
      List<Broker> restored = List.of(cluster.node(1), cluster.node(2));
      restore(restored);
      if (deletesRecords) {
        send(bootstrap, ORDERS, List.of("deleted"));
        try (Admin admin = KafkaClients.admin(bootstrap)) {
          get(admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(2))).all());
        }
      }
      send(bootstrap, ORDERS, List.of("second branch"));
      cluster.node(3).launch();
      // If node 3 wins an election, the restored nodes stop instead.
      Await.until("a node stops", () -> !cluster.nodes().stream().allMatch(Broker::isRunning));
      cluster.nodes().stream()
          .filter(node -> !node.isRunning())
          .forEach(BackupIT::assertStopsForLostMetadata);
      cluster.nodes().forEach(Broker::kill);

      recover(cluster.nodes());

      awaitAllInSync();
      List<String> found = new ArrayList<>(committed(ORDERS));
      for (Broker node : cluster.nodes()) {
        try (var kept = Files.newDirectoryStream(node.dataDir().resolve("logs"), "orders-0.*")) {
          for (Path folder : kept) {
            String[] words = {"set-aside", "print", "" + folder.getFileName(), "-b", bootstrap};
            var printed =
                ForkedProcess.run(GofkaProcess.shortLived("64m", List.of(), words), Hang.LIMIT);
            assertEquals(0, printed.exitCode(), printed.all());
            found.addAll(printed.out().lines().toList());
          }
        }
      }
      assertEquals(
          Set.of("backed up", "first branch", "is longer", "second branch"), Set.copyOf(found));
      cluster.nodes().forEach(Broker::kill);
      if (!deletesRecords) { // Deleted records stay in a segment, and no new replica copies them.
        assertEquals(List.of(), ReplicaLogs.differences(cluster, ORDERS.topic(), 1));
      }
    }
  }

  private void awaitAllInSync() {
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      Await.until(
          "three replicas are in sync",
          () -> {
            var topics = get(admin.describeTopics(List.of(ORDERS.topic())).allTopicNames());
            return topics.get(ORDERS.topic()).partitions().get(0).isr().size() == 3;
          });
    }
  }

  @Test
  void singleNodeOpensNoLogsThatAreNewerThanItsMetadata(@TempDir Path logs) throws Exception {
    try (Broker node =
        Broker.create(SINGLE.with("log.dirs", logs.toString()).allowingInLog(LOST))) {
      bootstrap = node.bootstrap();
      node.start();
      backUp(List.of(node));
      create(LATER, 1);
      send(bootstrap, LATER, List.of("kept"));
      node.stop();

      putBack(node);
      node.launch();

      assertStopsForLostMetadata(node);
      recover(List.of(node));
      assertEquals(List.of("kept"), committed(LATER));
    }
  }

  private static void assertStopsForLostMetadata(Broker node) {
    Await.until(node::log, () -> !node.isRunning() || node.log().contains("-stray"));
    assertFalse(node.log().contains("-stray"), node::log);
    assertTrue(node.log().contains(LOST) && node.log().contains("recover the cluster"), node::log);
  }

  private void recover(Collection<Broker> nodes) {
    String plan = backups.resolve("plan").toString();
    List<String> planning = new ArrayList<>(List.of("metadata", "plan", "--out", plan));
    for (Broker node : nodes) {
      String inspection = backupOf(node) + ".inspection";
      gofka(List.of("metadata", "inspect", inspection, "--config", configOf(node)));
      planning.add(inspection);
    }
    gofka(planning);
    nodes.forEach(
        node -> gofka(List.of("metadata", "recover", plan, "--config", configOf(node), "--yes")));
    start(nodes);
  }

  private static String configOf(Broker node) {
    return node.dataDir().resolveSibling("node.yaml").toString();
  }

  private static void gofka(List<String> arguments) {
    var calls = new CommandLineCalls();
    assertEquals(0, calls.run(arguments), () -> calls.out + "\n" + calls.err);
  }

  private static void start(Collection<Broker> nodes) {
    nodes.forEach(Broker::launch);
    nodes.forEach(Broker::awaitReady);
  }

  private void backUp(Collection<Broker> nodes) throws IOException {
    nodes.forEach(Broker::stop);
    for (Broker node : nodes) {
      TestFolders.copy(node.dataDir(), backupOf(node));
    }
    start(nodes);
  }

  private void restore(Collection<Broker> nodes) throws IOException {
    nodes.forEach(Broker::kill);
    for (Broker node : nodes) {
      putBack(node);
    }
    start(nodes);
  }

  private void putBack(Broker node) throws IOException {
    TestFolders.delete(node.dataDir());
    TestFolders.copy(backupOf(node), node.dataDir());
  }

  private Path backupOf(Broker node) {
    return backups.resolve(Integer.toString(node.port()));
  }

  private void create(TopicPartition partition, int replicas) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      Await.until("the brokers", () -> get(admin.describeCluster().nodes()).size() >= replicas);
      get(admin.createTopics(List.of(new NewTopic(partition.topic(), 1, (short) replicas))).all());
    }
  }

  private Producer<String, String> producer(Map<String, String> settings) {
    var producer = KafkaClients.producer(bootstrap, settings);
    producers.add(producer);
    return producer;
  }

  /** The last record is written without a producer id, so it can't pass for a duplicate. */
  private List<String> committed(TopicPartition partition) throws Exception {
    send(producer(Map.of("enable.idempotence", "false")), partition, List.of("end"));
    List<String> values = new ArrayList<>();
    try (var consumer =
        KafkaClients.consumer(bootstrap, Map.of("isolation.level", "read_committed"))) {
      consumer.assign(List.of(partition));
      Await.until(
          () -> "the end is read after " + values,
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.remove("end");
          });
    }
    return values;
  }
}
