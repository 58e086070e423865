package io.gofka.system;

import static io.gofka.system.KafkaClients.LIMIT;
import static io.gofka.system.KafkaClients.values;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.Ports;
import io.gofka.system.process.S3Server;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code gofka tiered} and a restore after all disks are lost, with SeaweedFS. */
@InLongRuns
class TieredRestoreIT {
  private static final BrokerSettings SETTINGS = BrokerSettings.named("tiered-restore");
  private static final List<String> RECORDS = values("click ", 300);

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
        LIMIT,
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
    assertEquals(
        IntStream.range(0, count).mapToObj(i -> Map.entry((long) i, RECORDS.get(i))).toList(),
        KafkaClients.readAll(node.bootstrap(), new TopicPartition(topic, 0), count).stream()
            .map(record -> Map.entry(record.offset(), record.value()))
            .toList());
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
      Await.until(
          "the check", LIMIT, () -> gofka(0, "tiered").contains("The bucket doesn't answer"));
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
      List<ObjectKey> keys =
          bucket.list(folder + "/0/", Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
              .map(it -> ObjectKey.parse(it.key()).orElseThrow())
              .toList();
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
              Await.until(name, LIMIT, () -> gofka(0, "tiered").contains(name));
              assertPrints(0, "tiered", "no broker reaches it");
              assertPrints(1, "tiered restore", name);
            });
  }
}
