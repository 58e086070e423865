package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.mirror.Side.Seen;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics of Apache Kafka that need more than a plain copy. */
@InLongRuns
class UnusualSourcesIT {
  private static final String LARGE = String.valueOf(200 << 20);

  private final Broker kafka =
      new ApacheKafkaProcess(
          MirrorFixture.SOURCE
              .with("log.cleaner.backoff.ms", "100")
              .with("log.cleaner.dedupe.buffer.size", "4000000")
              .with("socket.request.max.bytes", LARGE));
  private final Broker gofka = new GofkaProcess(MirrorFixture.TARGET);
  private final Side source = new Side(kafka);
  private final MirrorFixture both = new MirrorFixture(source, new Side(gofka));

  @AfterEach
  void stop() {
    both.close();
  }

  /** Each topic gets one partition with three records. */
  private void create(Map<String, String> settings, String... topics) throws Exception {
    for (String topic : topics) {
      source.createTopic(topic, 1, settings);
      source.send(Map.of(), topic, 3);
    }
  }

  private static void assertContains(String part, String printed) {
    assertTrue(printed.contains(part), printed);
  }

  @Test
  void topicThatMissedTombstonesAndAnAbortMarkerInAShortOutageIsNotPromoted() throws Exception {
    var settings = new HashMap<>(CopyingIT.COMPACTED);
    settings.put("delete.retention.ms", "2000");
    create(settings, "whole", "missed");
    try (var producer =
        source.producer(Map.of("transactional.id", "writer", "transaction.timeout.ms", "600000"))) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("missed", "aborted", "value")).get();
      both.create("old");
      both.awaitSame("whole");
      both.awaitSame("missed");
      gofka.kill();
      producer.abortTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("missed", "k1", null));
      producer.commitTransaction();
    }
    try (var producer = source.producer(Map.of())) {
      Await.until(
          "the tombstone is gone",
          () -> {
            producer.send(new ProducerRecord<>("missed", "k2", "rolls")).get();
            return source.read("missed", "read_committed").stream()
                .noneMatch(it -> it.key().equals("k1"));
          });
    }
    gofka.start();

    var refused = both.run("promote", "old");

    assertContains("Topic missed may have missed deletions", refused.all());
    assertEquals(1, refused.exitCode());
    both.awaitStatus("old", "whole +1 +copying", "missed +1 +unsure");
    assertContains("has a value only here", both.run("verify", "old").out());
  }

  @Test
  void onlyMetricsAreLeftOutAndTheyDoNotHoldUpThePromotion() throws Exception {
    create(
        Map.of(), "orders", "__connect-offsets", "__debezium-heartbeat.shop", "_confluent-metrics");
    assertContains("copies 3 topics", both.create("old"));
    assertEquals(3, both.awaitSame("__connect-offsets").size());

    both.mirror("set", "old", "--topics", ".*");
    both.awaitSame("_confluent-metrics");
    var promoted = CompletableFuture.supplyAsync(() -> both.mirror("promote", "old"));
    try (var reporter = source.producer(Map.of("linger.ms", "200"))) {
      while (!promoted.isDone()) {

        reporter.send(new ProducerRecord<>("_confluent-metrics", "load")).get();
      }
    }

    assertContains("3 topics accept writes", promoted.get());
    assertContains("_confluent-metrics", promoted.get());
    assertFalse(promoted.get().contains("__connect-offsets"), promoted.get());
    assertContains("3 topics accept writes", both.mirror("promote", "old"));
  }

  @Test
  void oversizedBatchPausesOnlyItsTopicUntilTheLimitIsRaised(@TempDir Path folder)
      throws Exception {
    create(Map.of("max.message.bytes", LARGE), "a", "huge", "y", "z");
    try (var producer =
        source.producer(Map.of("max.request.size", LARGE, "buffer.memory", LARGE))) {
      producer.send(new ProducerRecord<>("huge", "x".repeat(110_000_000))).get();
    }
    both.run("create", "old", "--source", source.bootstrap());

    both.awaitStatus("old", "; 1 paused", "huge +1 +paused", "offset 3 .* fetch.max.bytes");
    for (String topic : List.of("a", "y", "z")) {
      source.send(Map.of(), topic, 1);
      assertEquals(4, both.awaitSame(topic).size());
    }

    Path raised = Files.writeString(folder.resolve("old.properties"), "fetch.max.bytes=110000149");
    both.mirror("set", "old", "--source-config", raised.toString());
    Await.until("the batch is here", () -> both.target.ends("huge").get(0) == 4);
  }

  @Test
  void logThatEndsInAGapIsPromotedWithTheEndAndOffsetsOfTheSource() throws Exception {
    create(Map.of("cleanup.policy", "compact"), "table");
    var offsets = Map.of(new TopicPartition("table", 0), new OffsetAndMetadata(10));
    get(source.admin().alterConsumerGroupOffsets("readers", offsets).all());
    kafka.kill();
    // What a cleaner leaves that has removed the last batches (KAFKA-17076).
    Files.createFile(Side.firstSegment(kafka, "table-0").resolveSibling("%020d.log".formatted(10)));
    kafka.start();
    Await.until("the source ends in a gap", () -> source.ends("table").get(0) == 10);
    both.create("old");
    Await.until("the gap is here", () -> both.target.ends("table").get(0) == 10);
    gofka.kill();
    gofka.start();

    assertEquals("table: 3 keys have the same values.\n", both.mirror("verify", "old"));
    assertEquals(3, both.target.read("table", "read_committed").size());
    both.mirror("promote", "old");

    both.target.send(Map.of(), "table", 1);
    assertEquals(
        List.of(0L, 1L, 2L, 10L),
        both.target.read("table", "read_committed").stream().map(Seen::offset).toList());
    assertEquals(
        offsets,
        get(
            both.target
                .admin()
                .listConsumerGroupOffsets("readers")
                .partitionsToOffsetAndMetadata()));
  }
}
