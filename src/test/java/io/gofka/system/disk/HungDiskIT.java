package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.DiskHealth;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.WireClient;
import io.gofka.system.CountingProducer;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.StallingCalls;
import io.gofka.system.process.StallingCalls.Stall;
import io.gofka.system.process.StallingDisk;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The disk of a leader stalls, in a cluster of three nodes. */
@Needs(Need.GOFKA_AS_BROKER)
@InLongRuns
class HungDiskIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("hung-disk", "256m")
          .with("min.insync.replicas", "2")
          .with("gofka.durability", "fsync");

  private final List<String> acknowledged = new ArrayList<>();

  /** Each node has a device. The device of the active controller answers nothing. */
  @Test
  @Needs({Need.LOOP_AND_FUSE_DEVICES, Need.BINDFS})
  void nodeHandsOverWhileItsDiskHangsAndLeadsAgainAfterwards() throws Exception {
    try (StallingDisk first = StallingDisk.mount();
        StallingDisk second = StallingDisk.mount();
        StallingDisk third = StallingDisk.mount();
        Cluster cluster = Cluster.combined(3, SETTINGS)) {
      List<StallingDisk> disks = List.of(first, second, third);
      for (int id = 1; id <= 3; id++) {
        putOn(disks.get(id - 1), cluster.node(id));
      }
      cluster.start();
      int hung = cluster.activeController();
      List<Integer> replicas = Stream.of(hung, 1, 2, 3).distinct().toList();
      String healthy = cluster.node(replicas.get(1)).bootstrap();
      try (Admin admin = KafkaClients.admin(healthy);
          Producer<String, String> producer = KafkaClients.producer(healthy, Map.of())) {
        get(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, replicas)))).all());
        write(producer, "before");

        disks.get(hung - 1).stall();
        try {
          write(producer, "during");
          Await.until("another controller is active", () -> isNotController(admin, hung));
          assertNodeNamesItsDisk(cluster.node(hung), DiskHealth.HUNG);
          assertDoctorNamesTheDisk(healthy, cluster.node(hung), hung, DiskHealth.HUNG);
        } finally {
          disks.get(hung - 1).resume();
        }

        Await.slowlyUntil(() -> "the node leads again", () -> leadsWithFullIsr(admin, hung));
        write(producer, "after");
      }
      assertAllIsReadOnce(healthy);
    }
  }

  /**
   * With the durability "os", an event loop writes the records, so the stall blocks that loop. With
   * "fsync", these small records wait for a sync of the journal, not of their segment.
   */
  @ParameterizedTest
  @CsvSource({
    "WRITES_HANG, *, os, false",
    "WRITES_HANG, *, os, true",
    "SYNCS_HANG, *, fsync, false",
    "SYNCS_HANG, *, fsync, true",
    "WRITES_TAKE_4_S, *, os, false",
    "WRITES_TAKE_4_S, *, os, true",
    "WRITES_HANG, */orders-0/*.log, os, false",
    "SYNCS_HANG, */journal.*, fsync, true"
  })
  @Needs({Need.LINUX, Need.GCC, Need.CONFLUENT_PYTHON})
  void librdkafkaReachesANewLeaderWhileCallsStall(
      Stall stall, String files, String durability, boolean atController, @TempDir Path folder)
      throws Exception {
    var calls = new StallingCalls(folder);
    BrokerSettings settings = SETTINGS.with("gofka.durability", durability);
    try (Cluster cluster = Cluster.combined(3, settings, calls::node)) {
      cluster.start();
      int leader = atController ? cluster.activeController() : cluster.activeController() % 3 + 1;
      List<Integer> replicas = Stream.of(leader, 1, 2, 3).distinct().toList();
      String healthy = cluster.node(replicas.get(1)).bootstrap();
      try (Admin admin = KafkaClients.admin(healthy)) {
        get(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, replicas)))).all());
      }
      try (var producer = new CountingProducer(cluster.bootstrap(), ORDERS.topic())) {
        producer.awaitWrite();

        long beginNanos = System.nanoTime();
        calls.begin(stall, cluster.node(leader), files);
        try {
          Await.until("another broker leads", () -> leaderKnownTo(healthy) == replicas.get(1));
          producer.awaitWrite();
          System.out.printf(
              "%s of %s, at the controller: %s. Writes go on after %d ms%n",
              stall, files, atController, (System.nanoTime() - beginNanos) / 1_000_000);
          producer.assertNoRequestTimedOut();
          DiskHealth health =
              stall == Stall.WRITES_TAKE_4_S ? DiskHealth.CRAWLING : DiskHealth.HUNG;
          assertNodeNamesItsDisk(cluster.node(leader), health);
          assertEquals(200, ask(cluster.node(leader), "/api/v1/topics").statusCode());
          assertHas(ask(cluster.node(leader), "/api/v1/doctor").body(), health.predicate());
          assertDoctorNamesTheDisk(healthy, cluster.node(leader), leader, health);
          try (Admin admin = KafkaClients.admin(healthy)) {
            Await.until("another controller is active", () -> isNotController(admin, leader));
          }
        } finally {
          calls.end(stall);
        }
        producer.awaitWrite();
        producer.assertAllIsReadOnce(healthy);
      }
    }
  }

  /** An admin client might ask the stalled broker instead. */
  private static int leaderKnownTo(String broker) throws IOException {
    try (var client = new WireClient(broker)) {
      var metadata =
          client.ask(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class);
      return metadata.topics().find(ORDERS.topic()).partitions().get(0).leaderId();
    }
  }

  private static void putOn(StallingDisk disk, Broker node) throws IOException {
    Files.createSymbolicLink(node.dataDir(), Files.createDirectory(disk.root().resolve("data")));
  }

  private void write(Producer<String, String> producer, String value) throws Exception {
    producer
        .send(new ProducerRecord<>(ORDERS.topic(), value))
        .get(Hang.LIMIT_MS, TimeUnit.MILLISECONDS);
    acknowledged.add(value);
  }

  private static boolean isNotController(Admin admin, int id) throws Exception {
    int active = get(admin.describeMetadataQuorum().quorumInfo()).leaderId();
    return active > 0 && active != id;
  }

  private static boolean leadsWithFullIsr(Admin admin, int id) throws Exception {
    TopicPartitionInfo partition =
        get(admin.describeTopics(List.of(ORDERS.topic())).allTopicNames())
            .get(ORDERS.topic())
            .partitions()
            .get(0);
    return partition.isr().size() == 3 && partition.leader().id() == id;
  }

  private static void assertNodeNamesItsDisk(Broker node, DiskHealth health) throws Exception {
    String directory = node.dataDir().toAbsolutePath().toString();
    assertEquals(200, ask(node, "/health/live").statusCode());
    assertEquals(200, ask(node, "/").statusCode());
    assertEquals(503, ask(node, "/health/ready").statusCode());
    assertHas(
        ask(node, "/health/ready").body(), "the disk of " + directory + " " + health.predicate());
    assertHas(
        ask(node, "/metrics").body(),
        "gofka_directory_stalled{directory=\"" + directory + "\"} 1\n");
    assertHas(ask(node, "/api/v1/events").body(), "The disk of " + directory + " on gofka-");
  }

  private static void assertDoctorNamesTheDisk(
      String bootstrap, Broker node, int id, DiskHealth health) {
    ForkedProcess.Result doctor =
        ForkedProcess.run(
            GofkaProcess.shortLived(
                "128m", List.of(), "doctor", "-b", bootstrap, "--timeout", "30"),
            Hang.LIMIT);
    String report = doctor.all().replaceAll("\\s+", " ");
    assertHas(
        report, node.dataDir().toAbsolutePath() + " on node " + id + " " + health.predicate());
    assertHas(report, "Fenced, because of a stalled disk: broker " + id);
    assertFalse(report.contains("firewall"), report);
    assertEquals(3, doctor.exitCode());
  }

  private void assertAllIsReadOnce(String bootstrap) {
    try (var consumer = KafkaClients.consumer(bootstrap, Map.of())) {
      consumer.assign(List.of(ORDERS));
      assertEquals(
          acknowledged,
          KafkaClients.read(consumer, acknowledged.size()).stream()
              .map(ConsumerRecord::value)
              .toList());
    }
  }

  private static HttpResponse<String> ask(Broker node, String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(node.httpAddress() + path)).timeout(Hang.LIMIT);
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part), () -> part + " is missing in " + text);
  }
}
