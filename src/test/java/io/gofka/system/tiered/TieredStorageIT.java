package io.gofka.system.tiered;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.valuesOf;
import static io.gofka.system.TieredTopic.ONLY_IN_THE_BUCKET;
import static io.gofka.system.tiered.TieredRestoreIT.assertPrints;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.cli.CommandLineCalls;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Piece;
import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.ShareQueue;
import io.gofka.system.TieredTopic;
import io.gofka.system.browser.Browser;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.S3Server;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Uploads, reads and a restore, with one node and SeaweedFS for all tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TieredStorageIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("tiered")
          .with("gofka.remote.delete.delay.ms", "3000")
          .with("log.retention.check.interval.ms", "200")
          .with("group.share.min.heartbeat.interval.ms", "100")
          .with("group.share.heartbeat.interval.ms", "100")
          .with("offsets.topic.num.partitions", "1")
          .with("transaction.state.log.num.partitions", "1")
          .with("share.coordinator.state.topic.num.partitions", "1");

  private S3Server server;
  private Bucket bucket;
  private Broker node;
  private Admin admin;

  S3Server startServer() throws IOException {
    return S3Server.seaweedFs();
  }

  /** Not before all, so that each test counts as skipped without the server's program. */
  @BeforeEach
  void startOnce() throws IOException {
    if (server == null) {
      server = startServer();
      bucket = server.open(Map.of());
      startEmptyNode();
    }
  }

  private void startEmptyNode() {
    node = server.node(SETTINGS);
    admin = KafkaClients.admin(node.bootstrap());
    node.start();
  }

  @AfterAll
  @SuppressWarnings("try") // Closes those that aren't null, also if one fails.
  void stop() {
    try (S3Server s = server;
        Bucket b = bucket;
        Broker n = node;
        Admin a = admin) {}
  }

  @Test
  void recordsAreUploadedLeaveTheDiskAndAreDeletedWithTheirTopic() throws Exception {
    KafkaClients.createTopic(admin, "views", 1, ONLY_IN_THE_BUCKET);
    var topic = new TieredTopic("views", admin, bucket);
    List<String> values = KafkaClients.values("x".repeat(10_000), 130);
    KafkaClients.send(node.bootstrap(), topic.partition(), values);

    topic.awaitOffset(OffsetSpec.earliestLocal(), 130);
    topic.assertUploaded(values);
    assertEquals(0, topic.offset(OffsetSpec.earliest()));

    var deleted = admin.deleteRecords(Map.of(topic.partition(), RecordsToDelete.beforeOffset(7)));
    assertEquals(7, get(deleted.lowWatermarks().get(topic.partition())).lowWatermark());
    assertEquals(7, topic.offset(OffsetSpec.earliest()));

    String foreign = "unknown/views-1/0/1-0-00000000.log";
    bucket.put(foreign, new byte[1]);
    get(admin.deleteTopics(List.of("views")).all());
    Await.until(() -> "an empty folder: " + topic.keys(), () -> topic.keys().size() <= 1);
    assertEquals(Set.of(foreign), topic.keys());
    assertFalse(node.log().contains("Tiered storage fails"));
  }

  @Test
  @InLongRuns
  void verifyNamesADamagedObjectAndItsRemedyWorks() throws Exception {
    KafkaClients.createTopic(admin, "verify", 2, ONLY_IN_THE_BUCKET);
    var topic = new TieredTopic("verify", admin, bucket);
    var other = new TopicPartition("verify", 1);
    KafkaClients.send(node.bootstrap(), topic.partition(), List.of("lost"));
    topic.awaitOffset(OffsetSpec.earliestLocal(), 1);
    assertPrints(node, 0, "tiered verify verify --content", "3 objects .* no problem");
    assertEquals(
        0, new CommandLineCalls().run(List.of("tiered", "-b", node.bootstrap(), "--", "verify")));

    Piece piece = TierObjects.manifest(bucket, topic.newestManifest()).pieces().get(0);
    bucket.put(piece.key().toString(), new byte[piece.sizeBytes()]);
    KafkaClients.send(node.bootstrap(), other, List.of("kept"));
    String remedy = "records delete verify --partition 0 --before 1";
    assertPrints(
        node,
        1,
        "tiered verify verify --content",
        "offsets 0 to 0: " + piece.key() + " is damaged.*" + remedy);

    assertPrints(node, 0, remedy + " --yes", "");
    assertPrints(node, 0, "tiered verify verify --content --json", "problemCount. : 0");
    var earliest = admin.listOffsets(Map.of(other, OffsetSpec.earliest()));
    assertEquals(0, get(earliest.partitionResult(other)).offset());
    get(admin.deleteTopics(List.of("verify")).all());
  }

  private void awaitOnPage(String path, String pattern) {
    var request =
        HttpRequest.newBuilder(URI.create(Browser.pageOf(node) + "/api/v1" + path)).build();
    HttpClient http = HttpClient.newHttpClient();
    String[] last = {""};
    Await.until(
        () -> pattern + " in " + last[0],
        () -> {
          last[0] = http.send(request, BodyHandlers.ofString()).body();
          return last[0].matches(pattern);
        });
  }

  @Test
  @InLongRuns
  void dashboardShowsAndReadsBothTiers() throws Exception {
    KafkaClients.createTopic(admin, "shown", 1, ONLY_IN_THE_BUCKET);
    var topic = new TieredTopic("shown", admin, bucket);
    KafkaClients.send(node.bootstrap(), topic.partition(), List.of("old0", "old1"));
    topic.awaitOffset(OffsetSpec.earliestLocal(), 2);
    topic.set("local.retention.ms", "3600000");
    KafkaClients.send(node.bootstrap(), topic.partition(), List.of("new"));

    awaitOnPage("/views/topic?topic=shown", ".*\"start\":0,\"end\":3,.*\"localStart\":2,.*");
    awaitOnPage("/topics/shown/export?format=csv&query=from%3D1h", ".*old0.*old1.*new.*");
    awaitOnPage("/topics/shown/partitions/0/records/0/batch", ".\"first\":0,.*");
    awaitOnPage("/record-times?records=shown/0/1", ".*\"offset\":1,\"at\":.*");
    get(admin.deleteTopics(List.of("shown")).all());
  }

  @Test
  @Needs(Need.KCAT)
  @InLongRuns
  void consumersReadTransactionsAndSeekByTime() throws Exception {
    try (ShareQueue queue = new ShareQueue(node.bootstrap())) {
      queue.create(ONLY_IN_THE_BUCKET).set("share.isolation.level", "read_committed");
      var topic = new TieredTopic(queue.name, admin, bucket);
      Map<String, Long> timesMs = writeTransactions(topic, "a", "x", "b");
      topic.awaitOffset(OffsetSpec.earliestLocal(), 9);
      assertEquals(0, topic.offset(OffsetSpec.earliest()));
      assertEquals(8, topic.offset(OffsetSpec.latestTiered()));
      assertEquals(8, topic.offset(OffsetSpec.maxTimestamp()), "the marker");
      topic.set("gofka.remote.upload.ms", "3600000");
      queue.send("local");
      assertEquals(9, topic.offset(OffsetSpec.earliestPendingUpload()));

      List<String> all = List.of("a0", "a1", "x0", "x1", "b0", "b1", "local");
      List<String> committed = List.of("a0", "a1", "b0", "b1", "local");
      assertEquals(all, read(topic, "read_uncommitted", 0, 7));
      assertEquals(committed, read(topic, "read_committed", 0, 5));
      assertEquals(all.subList(3, 7), read(topic, "read_uncommitted", timesMs.get("x1"), 4));
      assertEquals(committed.subList(2, 5), read(topic, "read_committed", timesMs.get("x1"), 3));

      queue.set("share.auto.offset.reset", "by_duration:P1D");
      var member = queue.member(Map.of());
      List<String> shared = new ArrayList<>();
      while (shared.size() < committed.size()) {
        shared.addAll(valuesOf(ShareQueue.next(member)));
      }
      assertEquals(committed, shared);

      String[] fromA1 = {
        "-C", "-t", queue.name, "-p", "0", "-c", "4", "-o", "s@" + timesMs.get("a1")
      };
      String printed = Kcat.run(node.bootstrap(), Path.of("/dev/null"), fromA1);
      assertEquals(committed.subList(1, 5), printed.lines().toList());
    }
  }

  @Test
  @InLongRuns
  void topicOfALostClusterIsRestoredReadAndWritten() throws Exception {
    KafkaClients.createTopic(admin, "clicks", 2, ONLY_IN_THE_BUCKET);
    var lost = new TieredTopic("clicks", admin, bucket);
    writeTransactions(lost, "a", "x", "b");
    lost.awaitOffset(OffsetSpec.latestTiered(), 8);
    String folder = lost.newestManifest().folder().replaceFirst("/0$", "");
    assertPrints(node, 0, "tiered", "Bucket archive: the broker reaches it.*\\nclicks +[1-9]");
    assertPrints(node, 1, "tiered restore " + folder + " --as other", "belongs to topic 'clicks'");

    admin.close();
    node.kill();
    node.close(); // Deletes its data directory.
    startEmptyNode();

    assertPrints(node, 0, "tiered restore", "clicks +" + folder + " +2 .* ago");
    assertPrints(
        node,
        0,
        "tiered restore clicks",
        "Topic 'clicks' is restored with its settings: 2 partitions, up to 9 records, the latest from .*"
            + "Partition 1 has no upload: it is empty, and begins at offset 0\\.");
    assertPrints(node, 1, "tiered restore clicks", "exists. Choose another name with --as.");
    var topic = new TieredTopic("clicks", admin, bucket);
    writeTransactions(topic, "c", "xx", "d");
    topic.awaitOffset(OffsetSpec.earliestLocal(), 18);
    assertEquals(
        List.of("a0", "a1", "x0", "x1", "b0", "b1", "c0", "c1", "xx0", "xx1", "d0", "d1"),
        read(topic, "read_uncommitted", 0, 12));
    assertEquals(
        List.of("a0", "a1", "b0", "b1", "c0", "c1", "d0", "d1"),
        read(topic, "read_committed", 0, 8));
    assertPrints(node, 0, "tiered clicks", "\\n +0 +0 +18 +17 .*Also reads: " + folder);
  }

  /**
   * Two records for each name; the names that begin with x are aborted.
   *
   * @return the time of each value; a second record is later than all before it, markers included
   */
  private Map<String, Long> writeTransactions(TieredTopic topic, String... names) throws Exception {
    var settings =
        Map.of("transactional.id", topic.name(), "compression.type", "lz4", "linger.ms", "0");
    Map<String, Long> timesMs = new HashMap<>();
    try (Producer<String, String> producer = KafkaClients.producer(node.bootstrap(), settings)) {
      producer.initTransactions();
      for (String name : names) {
        producer.beginTransaction();
        for (String value : KafkaClients.values(name, 2)) {
          var sent = producer.send(new ProducerRecord<>(topic.name(), 0, "k", value));
          timesMs.put(value, sent.get().timestamp());
          long nowMs = System.currentTimeMillis();
          Await.until("the next millisecond", () -> System.currentTimeMillis() > nowMs);
        }
        if (name.startsWith("x")) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
        }
      }
    }
    return timesMs;
  }

  private List<String> read(TieredTopic topic, String isolation, long fromMs, int count) {
    var settings =
        Map.of(
            "isolation.level", isolation, "auto.offset.reset", "none", "fetch.max.wait.ms", "50");
    try (var consumer = KafkaClients.consumer(node.bootstrap(), settings)) {
      consumer.assign(List.of(topic.partition()));
      var found = consumer.offsetsForTimes(Map.of(topic.partition(), fromMs));
      consumer.seek(topic.partition(), found.get(topic.partition()).offset());
      return valuesOf(KafkaClients.read(consumer, count));
    }
  }
}
