package io.gofka.system.controller;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.TieredTopic;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters that lose their controllers' disks, and are recovered by the steps of the manual. */
class RecoveryIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("recovery", "256m")
          .with("offsets.topic.num.partitions", "3")
          .with("transaction.state.log.num.partitions", "3")
          .with("log.retention.check.interval.ms", "100")
          .with("min.insync.replicas", "2");

  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition LATER = new TopicPartition("later", 0);
  private static final TopicPartition SINGLE = new TopicPartition("single", 0);
  private static final Duration NEVER_EXPIRING = Duration.ofMinutes(15);
  private static final Map<String, String> COMMITTED = Map.of("isolation.level", "read_committed");

  @TempDir Path folder;

  private final Map<TopicPartition, List<String>> acknowledged = new LinkedHashMap<>();
  private final List<Producer<String, String>> producers = new ArrayList<>();
  private String bootstrap;

  @AfterEach
  void closeProducers() {
    producers.forEach(producer -> producer.close(Duration.ZERO));
  }

  @Test
  void twoOfThreeControllersLoseTheirMetadata() throws Exception {
    try (Cluster cluster = Cluster.combined(3, SETTINGS)) {
      cluster.start();
      bootstrap = cluster.bootstrap();
      long producerId;
      Producer<String, String> resumed;
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        awaitBrokers(admin, 3);
        // Without an authorizer, the command gets this credential only at a loopback address.
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        get(
            admin
                .alterUserScramCredentials(
                    List.of(new UserScramCredentialUpsertion("shop", scram, "secret")))
                .all());
        gofka("metadata", "export", file("export"), "--bootstrap", bootstrap);
        create(admin, new NewTopic("orders", Map.of(0, List.of(1, 2, 3))));
        create(admin, new NewTopic("single", Map.of(0, List.of(1))));
        writeTransaction(ORDERS);
        var halfCommitted = begin("half-committed", NEVER_EXPIRING);
        sendToCommit(halfCommitted, ORDERS, SINGLE);
        var halfAborted = begin("half-aborted", NEVER_EXPIRING);
        sendToAbort(halfAborted, ORDERS, SINGLE);
        // The survivor's metadata says that it leads, and its log lacks what follows.
        cluster.node(1).kill();
        // Only the partition that is still online gets the markers.
        halfCommitted.commitTransaction();
        halfAborted.abortTransaction();
        closeProducers();
        awaitStable(admin, ORDERS);
        assertEquals(TransactionState.PREPARE_COMMIT, state(admin, "half-committed"));
        assertEquals(TransactionState.PREPARE_ABORT, state(admin, "half-aborted"));
        writeTransaction(ORDERS);
        create(admin, new NewTopic("later", Map.of(0, List.of(2, 3))));
        write(LATER);
        get(
            admin
                .alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(7)))
                .all());
        resumed = begin("resumed", NEVER_EXPIRING);
        sendToCommit(resumed, ORDERS, LATER);
        var restarted = begin("restarted", NEVER_EXPIRING);
        sendToAbort(restarted, ORDERS, LATER);
        restarted.close(Duration.ZERO);
        producerId = highestProducerId(admin, LATER);
        // The results are the same if this transaction expires before the disaster.
        var abandoned = begin("abandoned", Duration.ofSeconds(10));
        var _ = abandoned.send(new ProducerRecord<>("orders", 0, null, "abandoned"));
        abandoned.flush();
        abandoned.close(Duration.ZERO);
      }
      assertTrue(
          refused("inspect", file("early"), "--config", config(cluster.node(2)))
              .contains("is used by"));
      loseMetadata(cluster.node(2), cluster.node(3));

      String plan = recover(cluster.nodes(), file("export"));
      assertTrue(plan.contains("the log of gofka-1") && plan.contains("later (1)"), plan);
      cluster.start();

      try (Admin admin = KafkaClients.admin(bootstrap)) {
        assertEquals(TransactionState.ONGOING, state(admin, "restarted"));
        assertTrue(lastStableOffset(admin, LATER) < offset(admin, LATER, OffsetSpec.latest()));
        resumed.commitTransaction();
        begin("restarted", NEVER_EXPIRING);
        List.of(ORDERS, LATER, SINGLE).forEach(partition -> awaitStable(admin, partition));
        assertAllRecords();
        // These records follow the aborted records, so a consumer has to pass over them.
        writeTransaction(ORDERS);
        write(LATER);
        write(SINGLE);
        assertAllRecords();
        assertTrue(highestProducerId(admin, LATER) > producerId + 1_000_000);
        var offsets =
            get(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata());
        assertEquals(7, offsets.get(ORDERS).offset());
        assertEquals(Set.of(1, 2, 3), voters(admin));
        create(admin, new NewTopic("afterwards", 1, (short) 3));
      }
    }
  }

  @Test
  @InLongRuns
  void allThreeControllersLoseTheirMetadataTwiceAfterOneExport() throws Exception {
    try (Cluster cluster = Cluster.combined(3, SETTINGS)) {
      cluster.start();
      bootstrap = cluster.bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        awaitBrokers(admin, 3);
        create(admin, new NewTopic("orders", 1, (short) 3).configs(Map.of("retention.ms", "1")));
        create(admin, new NewTopic("later", 1, (short) 3));
        KafkaClients.send(bootstrap, LATER, List.of("of the deleted topic"));
        gofka("metadata", "export", file("export"), "--bootstrap", bootstrap);
        assertEquals(
            "rw-------",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("export"))));

        setRetention(admin, "-1");
        get(admin.deleteTopics(List.of("later")).all());
        create(admin, new NewTopic("later", 1, (short) 3));
        get(admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all());
        write(new TopicPartition("orders", 1));
        write(LATER);
        writeTransaction(ORDERS);
      }
      for (int disaster = 1; disaster <= 2; disaster++) {
        int epoch = lastLeaderEpoch(ORDERS);
        loseMetadata(cluster.nodes().toArray(Broker[]::new));

        String plan = recover(cluster.nodes(), file("export"));
        assertTrue(
            plan.contains("Recovery " + disaster + "-") && plan.contains("orders (2)"), plan);
        cluster.start();

        writeTransaction(ORDERS);
        assertAllRecords();
        assertTrue(lastLeaderEpoch(ORDERS) > epoch + 1_000);
      }

      gofka("configs", "unset", "broker", "all", "gofka.recovery.hold", "--bootstrap", bootstrap);
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        Await.until(
            "the exported retention applies",
            () -> offset(admin, ORDERS, OffsetSpec.earliest()) > 0);
      }
    }
  }

  @Test
  @InLongRuns
  void brokersCopyMakesAQuorumThatRefusesTheOldControllers() throws Exception {
    var settings = SETTINGS.allowingInLog("The quorum of gofka-[23] was replaced");
    try (Cluster cluster = Cluster.separate(3, 1, settings)) {
      cluster.start();
      bootstrap = cluster.bootstrap();
      Broker broker = cluster.node(Cluster.FIRST_BROKER_ID);
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        create(admin, new NewTopic("orders", 1, (short) 1));
      }
      write(ORDERS);
      Path copy = broker.dataDir().resolve("metadata/copy");
      Await.until(
          "the copy has the topic",
          () ->
              Files.exists(copy)
                  && Files.readString(copy, StandardCharsets.ISO_8859_1).contains("orders"));
      Path ofController = cluster.node(2).dataDir().resolve("metadata");
      assertEquals(
          Files.getPosixFilePermissions(ofController),
          Files.getPosixFilePermissions(copy.getParent()));
      broker.kill();
      loseMetadata(cluster.node(1));
      cluster.node(2).kill();
      List<Broker> survivors = List.of(cluster.node(1), broker);
      List<String> plan = inspect(survivors);
      assertTrue(refused(plan.toArray(String[]::new)).contains("--lost gofka-2,gofka-3"));
      plan.add("--lost=gofka-2,gofka-3");
      assertTrue(refused(plan.toArray(String[]::new)).contains("gofka-3 is declared lost, but"));
      cluster.node(3).kill();

      assertTrue(recover(survivors, "--lost=gofka-2,gofka-3").contains("the copy of gofka-101"));
      survivors.forEach(Broker::launch);
      survivors.forEach(Broker::awaitReady);
      List<Broker> old = List.of(cluster.node(2), cluster.node(3));
      old.forEach(Broker::launch);
      for (Broker node : old) {
        Await.until(node::log, () -> !node.isRunning());
        assertTrue(node.log().contains("was replaced"), node.log());
        assertTrue(Files.exists(node.dataDir().resolve("metadata/replaced")));
      }
      write(ORDERS);
      assertAllRecords();

      for (Broker node : old) {
        TestFolders.delete(node.dataDir());
        node.start();
      }
      gofka("cluster", "add-controller", "2", "--bootstrap", bootstrap);
      gofka("cluster", "add-controller", "3", "--bootstrap", bootstrap);
      cluster.node(1).kill();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        create(admin, new NewTopic("afterwards", 1, (short) 1));
        assertEquals(Set.of(1, 2, 3), voters(admin));
      }
    }
  }

  @Test
  @InLongRuns
  void singleNodeGetsBackTheUploadsAfterItsExport() throws Exception {
    try (S3Server server = S3Server.seaweedFs();
        Broker node = server.node(SETTINGS)) {
      node.start();
      bootstrap = node.bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        KafkaClients.createTopic(admin, "orders", 1, TieredTopic.ONLY_IN_THE_BUCKET);
        writeToBucket(admin);
        gofka("metadata", "export", file("export"), "--bootstrap", bootstrap);
        writeToBucket(admin);
        loseMetadata(node);

        List<String> plan = inspect(List.of(node));
        plan.add(file("export"));
        assertTrue(refused(plan.toArray(String[]::new)).contains("Add --config"));
        plan.add(0, "metadata");
        plan.addAll(List.of("--config", config(node)));
        var command = GofkaProcess.shortLived("256m", List.of(), plan.toArray(String[]::new));
        try (var planning = ForkedProcess.start(command, server.environment(), null)) {
          assertEquals(0, planning.await(LIMIT).exitCode(), planning.err());
        }
        gofka("metadata", "recover", file("plan"), "--config", config(node), "--yes");
        node.start();

        assertAllRecords();
        writeToBucket(admin);
        assertAllRecords();
        assertTrue(gofka("tiered", "--bootstrap", bootstrap).contains("paused"));
        gofka("tiered", "claim", "--yes", "--bootstrap", bootstrap);
        gofka("tiered", "verify", "orders", "--content", "--bootstrap", bootstrap);
      }
    }
  }

  @Test
  @InLongRuns
  void mirrorWaitsSoThatALostPromotionCanBeRepeated() throws Exception {
    try (Broker source = new GofkaProcess(BrokerSettings.ofCluster("recovery-source", "256m"));
        Broker target = new GofkaProcess(SETTINGS)) {
      source.start();
      target.start();
      bootstrap = source.bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        create(admin, new NewTopic("orders", 1, (short) 1));
        create(admin, new NewTopic("later", 1, (short) 1));
      }
      write(ORDERS);
      write(LATER);
      bootstrap = target.bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        gofka("mirror", "create", "east", "--source", source.bootstrap(), "--bootstrap", bootstrap);
        awaitMirrored(admin, ORDERS);
        awaitMirrored(admin, LATER);
        gofka("metadata", "export", file("export"), "--bootstrap", bootstrap);
        gofka(
            "mirror",
            "promote",
            "east",
            "--topics",
            "orders",
            "--force",
            "--yes",
            "--bootstrap",
            bootstrap);
        write(ORDERS);
        KafkaClients.send(
            source.bootstrap(), ORDERS, KafkaClients.values("after the promotion", 50));
        loseMetadata(target);

        assertTrue(recover(List.of(target), file("export")).contains("promote them again"));
        target.start();
        gofka(
            "mirror",
            "promote",
            "east",
            "--topics",
            "orders",
            "--force",
            "--yes",
            "--bootstrap",
            bootstrap);
        gofka("configs", "unset", "broker", "all", "gofka.recovery.hold", "--bootstrap", bootstrap);

        write(ORDERS);
        KafkaClients.send(source.bootstrap(), LATER, List.of("after the hold"));
        acknowledged.get(LATER).add("after the hold");
        awaitMirrored(admin, LATER);
        assertAllRecords();
      }
    }
  }

  private void awaitMirrored(Admin admin, TopicPartition partition) {
    Await.until(
        partition + " is copied",
        () ->
            get(admin.listTopics().names()).contains(partition.topic())
                && offset(admin, partition, OffsetSpec.latest())
                    == acknowledged.get(partition).size());
  }

  private static void loseMetadata(Broker... nodes) {
    Stream.of(nodes).forEach(Broker::kill);
    Stream.of(nodes).forEach(node -> TestFolders.delete(node.dataDir().resolve("metadata")));
  }

  /** Returns the arguments of the next step. */
  private List<String> inspect(Collection<Broker> nodes) {
    List<String> plan = new ArrayList<>(List.of("plan", "--out", file("plan")));
    for (Broker node : nodes) {
      String inspection = file(node.port() + ".inspection");
      gofka("metadata", "inspect", inspection, "--config", config(node));
      plan.add(inspection);
    }
    return plan;
  }

  /** Returns the plan's text. */
  @CanIgnoreReturnValue
  private String recover(Collection<Broker> nodes, String... more) {
    List<String> arguments = inspect(nodes);
    arguments.add(0, "metadata");
    arguments.addAll(List.of(more));
    String plan = gofka(arguments.toArray(String[]::new));
    nodes.forEach(
        node -> gofka("metadata", "recover", file("plan"), "--config", config(node), "--yes"));
    return plan;
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private static String config(Broker node) {
    return node.dataDir().resolveSibling("node.yaml").toString();
  }

  @CanIgnoreReturnValue
  private static String gofka(String... arguments) {
    var calls = new CommandLineCalls();
    assertEquals(0, calls.run(List.of(arguments)), () -> calls.out + "\n" + calls.err);
    return calls.out.toString();
  }

  /** The error of a command below {@code metadata}. */
  private static String refused(String... arguments) {
    var calls = new CommandLineCalls();
    assertEquals(
        1,
        calls.run(Stream.concat(Stream.of("metadata"), Stream.of(arguments)).toList()),
        calls.out::toString);
    return calls.err.toString();
  }

  private static void awaitBrokers(Admin admin, int count) {
    Await.until(count + " brokers", () -> get(admin.describeCluster().nodes()).size() == count);
  }

  private static void create(Admin admin, NewTopic topic) throws Exception {
    get(admin.createTopics(List.of(topic)).all());
  }

  private static void setRetention(Admin admin, String ms) throws Exception {
    var change = new AlterConfigOp(new ConfigEntry("retention.ms", ms), AlterConfigOp.OpType.SET);
    get(
        admin
            .incrementalAlterConfigs(
                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), List.of(change)))
            .all());
  }

  private List<String> nextValues(TopicPartition partition) {
    List<String> all = acknowledged.computeIfAbsent(partition, key -> new ArrayList<>());
    List<String> values = KafkaClients.values(partition + "-" + all.size() + "-", 20);
    all.addAll(values);
    return values;
  }

  private void write(TopicPartition partition) throws Exception {
    KafkaClients.send(bootstrap, partition, nextValues(partition));
  }

  private void writeToBucket(Admin admin) throws Exception {
    write(ORDERS);
    Await.until(
        "the records have left the disk",
        () -> offset(admin, ORDERS, OffsetSpec.earliestLocal()) == acknowledged.get(ORDERS).size());
  }

  private void writeTransaction(TopicPartition partition) {
    try (var producer = KafkaClients.producer(bootstrap, Map.of("transactional.id", "shop"))) {
      producer.initTransactions();
      producer.beginTransaction();
      for (String value : nextValues(partition)) {
        var _ =
            producer.send(
                new ProducerRecord<>(partition.topic(), partition.partition(), null, value));
      }
      producer.commitTransaction();
    }
  }

  @CanIgnoreReturnValue
  private Producer<String, String> begin(String transactionalId, Duration timeout) {
    var producer =
        KafkaClients.producer(
            bootstrap,
            Map.of(
                "transactional.id",
                transactionalId,
                "transaction.timeout.ms",
                "" + timeout.toMillis(),
                "max.block.ms",
                "" + LIMIT.toMillis()));
    producers.add(producer);
    producer.initTransactions();
    producer.beginTransaction();
    return producer;
  }

  private void sendToCommit(Producer<String, String> producer, TopicPartition... partitions)
      throws Exception {
    for (TopicPartition partition : partitions) {
      KafkaClients.send(producer, partition, nextValues(partition));
    }
  }

  private static void sendToAbort(Producer<String, String> producer, TopicPartition... partitions)
      throws Exception {
    for (TopicPartition partition : partitions) {
      KafkaClients.send(producer, partition, KafkaClients.values("aborted-", 5));
    }
  }

  private static TransactionState state(Admin admin, String transactionalId) throws Exception {
    return get(admin.describeTransactions(List.of(transactionalId)).description(transactionalId))
        .state();
  }

  private static long lastStableOffset(Admin admin, TopicPartition partition) throws Exception {
    var options = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
    return get(admin
            .listOffsets(Map.of(partition, OffsetSpec.latest()), options)
            .partitionResult(partition))
        .offset();
  }

  private static void awaitStable(Admin admin, TopicPartition partition) {
    Await.until(
        "the last stable offset of " + partition + " is its end",
        () -> lastStableOffset(admin, partition) == offset(admin, partition, OffsetSpec.latest()));
  }

  private List<ConsumerRecord<String, String>> read(TopicPartition partition) {
    try (var consumer = KafkaClients.consumer(bootstrap, COMMITTED)) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      return KafkaClients.read(consumer, acknowledged.get(partition).size());
    }
  }

  private void assertAllRecords() {
    acknowledged.forEach(
        (partition, values) -> assertEquals(values, KafkaClients.valuesOf(read(partition))));
  }

  private int lastLeaderEpoch(TopicPartition partition) {
    return read(partition).stream()
        .mapToInt(record -> record.leaderEpoch().orElseThrow())
        .max()
        .orElseThrow();
  }

  private static long offset(Admin admin, TopicPartition partition, OffsetSpec spec)
      throws Exception {
    return get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition)).offset();
  }

  private static long highestProducerId(Admin admin, TopicPartition partition) throws Exception {
    return get(admin.describeProducers(List.of(partition)).partitionResult(partition))
        .activeProducers()
        .stream()
        .mapToLong(producer -> producer.producerId())
        .max()
        .orElseThrow();
  }

  private static Set<Integer> voters(Admin admin) throws Exception {
    return get(admin.describeMetadataQuorum().quorumInfo()).voters().stream()
        .map(ReplicaState::replicaId)
        .collect(Collectors.toSet());
  }
}
