package io.gofka.system.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.log.tier.format.LoanKey;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.Ports;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code gofka tiered} and a restore after a deletion or the loss of all disks, with SeaweedFS. */
@InLongRuns
class TieredRestoreIT {
  private static final BrokerSettings SETTINGS = BrokerSettings.named("tiered-restore");
  private static final List<String> RECORDS = KafkaClients.values("click ", 300);

  private S3Server server;
  private Broker node;

  @BeforeEach
  void start() throws IOException {
    server = S3Server.seaweedFs();
    node = server.node(SETTINGS);
    node.start();
  }

  @AfterEach
  void stop() {
    try {
      if (node != null) {
        node.close();
      }
    } finally {
      if (server != null) { // Null if the test is skipped.
        server.close();
      }
    }
  }

  /** Closing a node deletes its data directory. */
  private void loseTheCluster(BrokerSettings next) {
    node.kill();
    node.close();
    node = server.node(next);
    node.start();
  }

  private String gofka(int exitCode, String line) {
    return gofka(node, exitCode, line);
  }

  static String gofka(Broker node, int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(List.of((line + " -b " + node.bootstrap()).split(" ")));
    String printed = calls.out.toString() + calls.err;
    assertEquals(exitCode, code, printed);
    return printed;
  }

  private void assertPrints(int exitCode, String line, String pattern) {
    assertPrints(node, exitCode, line, pattern);
  }

  static void assertPrints(Broker node, int exitCode, String line, String pattern) {
    String printed = gofka(node, exitCode, line);
    assertTrue(printed.matches("(?s).*" + pattern + ".*"), printed);
  }

  private JsonObject status(String topic) {
    return new JsonObject(gofka(0, "tiered --json " + topic))
        .getJsonArray("topics")
        .getJsonObject(0);
  }

  /** Into partition 0; returns the topic's folder. */
  private String upload(String topic, int from, int end) throws Exception {
    KafkaClients.send(node.bootstrap(), new TopicPartition(topic, 0), RECORDS.subList(from, end));
    awaitUpload(topic, end);
    return status(topic).getString("folder");
  }

  private void awaitUpload(String topic, int end) {
    Await.until(
        "the upload",
        () ->
            status(topic)
                    .getJsonArray("partitions")
                    .getJsonObject(0)
                    .getInteger("uploadedEndOffset", 0)
                == end);
  }

  private String createAndUpload() throws Exception {
    gofka(
        0,
        "topics create clicks --partitions 2 -c remote.storage.enable=true -c gofka.remote.upload.ms=1");
    return upload("clicks", 0, 100);
  }

  private void assertReads(String topic, int count) {
    assertReads(topic, 0, count);
  }

  private void assertReads(String topic, int start, int end) {
    assertEquals(
        IntStream.range(start, end).mapToObj(i -> Map.entry((long) i, RECORDS.get(i))).toList(),
        KafkaClients.readAll(node.bootstrap(), new TopicPartition(topic, 0), end - start).stream()
            .map(record -> Map.entry(record.offset(), record.value()))
            .toList());
  }

  /** Of partition 0. */
  private static List<ObjectKey> keys(Bucket bucket, String folder) {
    return bucket.list(folder + "/0/", Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
        .map(it -> ObjectKey.parse(it.key()).orElseThrow())
        .toList();
  }

  private JsonObject listed() {
    return new JsonObject(gofka(0, "tiered restore --json"))
        .getJsonArray("folders")
        .getJsonObject(0);
  }

  @Test
  void deletedAndDisabledTopicsAreTakenBackWithoutTheirDeletedRecords() throws Exception {
    String folder = createAndUpload();
    gofka(0, "configs set topic clicks gofka.remote.upload.ms=1h");
    TopicPartition first = new TopicPartition("clicks", 0);
    TopicPartition second = new TopicPartition("clicks", 1);
    KafkaClients.send(node.bootstrap(), first, KafkaClients.values("lost", 7));
    KafkaClients.send(node.bootstrap(), second, KafkaClients.values("lost", 5));
    try (Admin admin = KafkaClients.admin(node.bootstrap())) {
      KafkaClients.get(
          admin
              .deleteRecords(
                  Map.of(
                      first,
                      RecordsToDelete.beforeOffset(40),
                      second,
                      RecordsToDelete.beforeOffset(3)))
              .all());
    }

    assertPrints(
        0,
        "topics delete clicks --yes",
        "restored for 1 d with `gofka tiered restore clicks`. Up to 9 records aren't uploaded");
    assertPrints(0, "tiered restore", "TIME LEFT.*clicks +" + folder + " .* ago +(1 d|23 h)");
    createAndUpload();
    assertPrints(1, "tiered restore clicks", "Choose another name with --as");
    assertPrints(
        0,
        "configs set topic clicks remote.storage.enable=false remote.log.delete.on.disable=true",
        "deletes the records that are only in the bucket: \\d+ of 100 offsets");
    assertPrints(1, "tiered restore clicks", "'clicks' has 2 folders");

    assertPrints(
        0, "tiered restore " + folder + " --as deleted -c gofka.remote.upload.ms=1", "60 records");
    assertEquals(folder, upload("deleted", 100, 200));
    assertReads("deleted", 40, 200);
    TopicPartition withoutUpload = new TopicPartition("deleted", 1);
    KafkaClients.send(node.bootstrap(), withoutUpload, List.of("new"));
    assertEquals(3, KafkaClients.readAll(node.bootstrap(), withoutUpload, 1).get(0).offset());
    gofka(0, "tiered restore clicks --as disabled");
    assertReads("disabled", 100);
    assertPrints(0, "tiered restore", "The bucket has no uploads");
  }

  /** After the first restore, the cluster gives producer ids that restored topics accept. */
  @Test
  void producerOfADeletedTopicWritesToItUnderItsNewName() throws Exception {
    createAndUpload();
    gofka(0, "topics delete clicks --yes");
    gofka(0, "tiered restore clicks");
    try (var producer = KafkaClients.producer(node.bootstrap(), Map.of())) {
      for (String value : RECORDS.subList(100, 110)) {
        KafkaClients.send(producer, new TopicPartition("clicks", 0), List.of(value));
      }
      awaitUpload("clicks", 110);
      gofka(0, "topics delete clicks --yes");
      gofka(0, "tiered restore clicks --as views");

      for (int offset = 110; offset < 130; offset++) {
        var sent = producer.send(new ProducerRecord<>("views", 0, null, RECORDS.get(offset)));
        assertEquals(offset, sent.get().offset());
      }
    }
    assertReads("views", 130);
  }

  @Test
  void lostManifestsAreMadeAgain() throws Exception {
    String folder = createAndUpload();
    upload("clicks", 100, 200);
    loseTheCluster(SETTINGS.allowingInLog("manifest"));
    deleteManifests(folder);

    assertPrints(
        0,
        "tiered restore clicks -c gofka.remote.upload.ms=1",
        "200 records.*has lost its manifest.*settings are lost");
    assertReads("clicks", 200);
    String own = upload("clicks", 200, 300);

    gofka(0, "topics delete clicks --yes");
    deleteManifests(own);
    assertPrints(0, "tiered restore " + own, "300 records.*has lost its manifest");
    assertReads("clicks", 300);
  }

  private void deleteManifests(String folder) {
    try (Bucket bucket = server.open(Map.of())) {
      keys(bucket, folder).stream()
          .filter(it -> it.kind() == Kind.MANIFEST)
          .forEach(it -> bucket.delete(it.toString()));
    }
  }

  @Test
  void partitionWithAHoleBeginsAfterItAndBorrowsItsFolder() throws Exception {
    String folder = createAndUpload();
    upload("clicks", 100, 200);
    try (Bucket bucket = server.open(Map.of())) {
      ObjectKey middle =
          keys(bucket, folder).stream()
              .filter(it -> it.kind() == Kind.LOG)
              .max(Comparator.comparingLong(ObjectKey::generation))
              .orElseThrow();
      upload("clicks", 200, 300);
      loseTheCluster(SETTINGS);
      bucket.delete(middle.toString());

      assertPrints(
          0,
          "tiered restore clicks",
          "only offsets 200 to 299.*left out.*seems to be still running");
      assertEquals(
          List.of(folder),
          bucket.list("", Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
              .flatMap(it -> LoanKey.parse(it.key()).stream())
              .map(LoanKey::folder)
              .toList());
    }
    assertReads("clicks", 200, 300);

    String own = status("clicks").getString("folder");
    gofka(0, "topics delete clicks --yes");
    gofka(0, "tiered restore " + own);
    assertReads("clicks", 200, 300);
  }

  @Test
  void restoredTopicOutlivesItsDeletionInTheOldCluster() throws Exception {
    loseTheCluster(SETTINGS.with("gofka.remote.delete.delay.ms", "1000"));
    createAndUpload();
    gofka(0, "topics create unlent -c remote.storage.enable=true -c gofka.remote.upload.ms=1");
    String unlent = upload("unlent", 0, 1);
    try (Broker owner = node;
        Bucket bucket = server.open(Map.of())) {
      node = server.node(SETTINGS);
      node.start();
      assertPrints(0, "tiered restore clicks", "seems to be still running");

      gofka(owner, 0, "topics delete clicks unlent --yes");
      Await.until("the other folder is emptied", () -> keys(bucket, unlent).isEmpty());
      assertReads("clicks", 100);
    }
  }

  @Test
  void uploadsOfAClusterAndOfItsCopyStayApart() throws Exception {
    createAndUpload();
    node.stop();
    try (Broker original = node;
        Broker copy = server.node(SETTINGS)) {
      TestFolders.copy(original.dataDir(), copy.dataDir());
      node = copy;
      copy.start();
      for (int end = 101; end <= 105; end++) {
        KafkaClients.send(copy.bootstrap(), new TopicPartition("clicks", 0), List.of("staging"));
        awaitUpload("clicks", end);
      }
      copy.kill();
      node = original;
      original.start();
      upload("clicks", 100, 101);
      node = server.node(SETTINGS);
      node.start();

      assertPrints(1, "tiered restore clicks", "Choose --history .* or --history");
      Set<List<String>> endings = new HashSet<>();
      for (Object id : listed().getJsonArray("histories")) {
        int count =
            new JsonObject(gofka(0, "tiered restore clicks --json --as " + id + " --history " + id))
                .getInteger("records");
        var records =
            KafkaClients.readAll(node.bootstrap(), new TopicPartition(id.toString(), 0), count);
        endings.add(KafkaClients.valuesOf(records).subList(100, count));
      }
      assertEquals(Set.of(RECORDS.subList(100, 101), Collections.nCopies(5, "staging")), endings);

      gofka(original, 0, "tiered claim --yes");
      assertPrints(0, "tiered restore clicks", "101 records");
      assertReads("clicks", 101);
    }
  }

  @Test
  void restoredTopicIsRestoredAgainInAClusterWithOtherDefaults() throws Exception {
    String first = createAndUpload();
    loseTheCluster(SETTINGS);
    gofka(0, "tiered restore clicks");
    String second = upload("clicks", 100, 200);

    loseTheCluster(SETTINGS.with("log.cleanup.policy", "compact"));

    assertPrints(0, "tiered restore", second + " continues " + first);
    assertPrints(1, "tiered restore clicks", "'clicks' has 2 folders");
    assertPrints(
        1, "tiered restore " + second, "cleanup.policy.*Give another value with --config.");
    var restored =
        new JsonObject(
            gofka(0, "tiered restore " + second + " --as again -c cleanup.policy=delete --json"));
    assertEquals(200, restored.getInteger("records"));
    upload("again", 200, 300);
    assertReads("again", 300);

    server.pause();
    try {
      Await.until("the check", () -> gofka(0, "tiered").contains("The bucket doesn't answer"));
      assertPrints(1, "tiered restore clicks --timeout 1", "took too long, and nothing is changed");
    } finally {
      server.resume();
    }
  }

  @Test
  void partitionWithoutItsLastUploadEndsBeforeIt() throws Exception {
    String folder = createAndUpload();
    upload("clicks", 100, 200);
    loseTheCluster(SETTINGS);
    try (Bucket bucket = server.open(Map.of())) {
      List<ObjectKey> keys = keys(bucket, folder);
      long last = keys.stream().mapToLong(ObjectKey::generation).max().orElseThrow();
      keys.stream()
          .filter(it -> it.kind() == (it.generation() == last ? Kind.LOG : Kind.MANIFEST))
          .forEach(it -> bucket.delete(it.toString()));
    }

    assertPrints(0, "tiered restore", "Partition 0 has only offsets 0 to ");
    int end = new JsonObject(gofka(0, "tiered restore clicks --json")).getInteger("records");
    assertTrue(100 <= end && end < 200, () -> "it ends at " + end);
    assertReads("clicks", end);
    String second = upload("clicks", end, 300);

    loseTheCluster(SETTINGS);
    gofka(0, "tiered restore " + second);
    assertReads("clicks", 300);
  }

  @Test
  void replicasOfARestoredTopicSurviveTheirLeader() throws Exception {
    createAndUpload();
    BrokerSettings replicated = BrokerSettings.ofCluster("tiered-restore", "256m");
    loseTheCluster(replicated);
    assertPrints(1, "tiered restore clicks -r 3", "only 1 broker.*another number with --replicas");
    node.close();

    String folder;
    try (Cluster cluster = Cluster.combined(3, replicated, server::node)) {
      cluster.start();
      node = cluster.node(1);
      gofka(0, "tiered restore clicks --replication-factor 3");
      upload("clicks", 100, 200);
      assertPrints(0, "tiered", "all 3 brokers reach it");

      int leader;
      try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
        var topics = KafkaClients.get(admin.describeTopics(List.of("clicks")).allTopicNames());
        leader = topics.get("clicks").partitions().get(0).leader().id();
      }
      cluster.node(leader).kill();
      node = cluster.node(leader % 3 + 1);
      assertPrints(0, "tiered", "2 of 3 brokers reach it.*: No answer");
      upload("clicks", 200, 300);
      assertReads("clicks", 300);
      folder = status("clicks").getString("folder");
    }
    node = server.node(SETTINGS);
    node.start();
    assertPrints(0, "tiered restore " + folder, "The replication factor is 1 in place of 3");
    assertReads("clicks", 300);
  }

  @Test
  void transactionsWithoutTheirMarkersEndAsTheyDidAndOutliveAShorterDefaultRetention()
      throws Exception {
    gofka(0, "topics create clicks -c remote.storage.enable=true -c gofka.remote.upload.ms=1");
    TopicPartition partition = new TopicPartition("clicks", 0);
    List<Producer<String, String>> producers = new ArrayList<>();
    try {
      for (String name : List.of("aborted", "committed", "open")) {
        var producer = KafkaClients.producer(node.bootstrap(), Map.of("transactional.id", name));
        producers.add(producer);
        producer.initTransactions();
        producer.beginTransaction();
        KafkaClients.send(producer, partition, List.of(name));
      }
      producers.get(0).abortTransaction();
      producers.get(1).commitTransaction();
      awaitUpload("clicks", 2);
    } finally {
      producers.forEach(producer -> producer.close(Duration.ZERO));
    }

    loseTheCluster(
        SETTINGS.with("log.retention.ms", "1").with("log.retention.check.interval.ms", "100"));

    gofka(0, "tiered restore clicks");
    KafkaClients.send(node.bootstrap(), partition, List.of("later"));
    awaitUpload("clicks", 5);
    try (var consumer =
        KafkaClients.consumer(node.bootstrap(), Map.of("isolation.level", "read_committed"))) {
      consumer.assign(List.of(partition));
      assertEquals(
          List.of("committed", "later"), KafkaClients.valuesOf(KafkaClients.read(consumer, 2)));
    }
  }

  @Test
  void wrongEndpointBucketOrKeyIsToldWithItsRemedy() {
    assertPrints(1, "tiered clicks", "there is no tiered topic 'clicks'");
    assertPrints(0, "tiered restore", "The bucket has no uploads.*gofka.remote.prefix must be");
    Map.of(
            "gofka.remote.endpoint", "http://127.0.0.1:" + Ports.free(),
            "gofka.remote.bucket", "other",
            "AWS_SECRET_ACCESS_KEY", "wrong")
        .forEach(
            (name, value) -> {
              node.close();
              node = server.node(SETTINGS, Map.of(name, value));
              node.start();
              Await.until(name, () -> gofka(0, "tiered").contains(name));
              assertPrints(0, "tiered", "no broker reaches it");
              assertPrints(1, "tiered restore", name);
            });
  }
}
