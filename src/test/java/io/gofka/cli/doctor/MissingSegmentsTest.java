package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.LogLines;
import io.gofka.log.partition.MissingStart;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments of a stopped single node are deleted by hand. Each segment has one record. */
@InCi
class MissingSegmentsTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String OFFLINE = "replicas failure LOG_OFFLINE";

  @TempDir Path data;

  private final TestNode node = new TestNode().with("kafka.log.cleaner.backoff.ms", Hang.NEVER_MS);

  @AfterEach
  void stop() {
    node.close();
  }

  private void writeFourSegmentsAndStop(String cleanupPolicy) throws Exception {
    node.with("server.data_dir", data).start();
    var settings =
        Map.of(
            "segment.bytes",
            "1048576",
            "cleanup.policy",
            cleanupPolicy,
            "min.compaction.lag.ms",
            "" + Hang.NEVER_MS);
    node.admin()
        .createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1).configs(settings)))
        .all()
        .get();
    var producer = node.producer(Map.of());
    for (int i = 0; i < 4; i++) {
      producer.send(new ProducerRecord<>(ORDERS.topic(), "k" + i, "v".repeat(600_000))).get();
    }
    node.stop();
  }

  private Path file(long offset, String suffix) {
    return data.resolve("logs/orders-0/%020d%s".formatted(offset, suffix));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(data.resolve("logs/orders-0"))) {
      return files.sorted().toList();
    }
  }

  private void assertServesTheLastTwoRecords() {
    var consumer = node.consumer(Map.of("auto.offset.reset", "earliest"));
    consumer.assign(List.of(ORDERS));
    List<String> keys = new ArrayList<>();
    Await.until(
        "two records",
        () -> {
          consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
          return keys.size() >= 2;
        });
    assertEquals(List.of("k2", "k3"), keys);
    assertFalse(Doctor.at(node.address()).problems().contains(OFFLINE));
  }

  /** With the default timeout, because the doctor waits a part of it for the log's producers. */
  private void assertDoctorFails() {
    Await.slowlyUntil(
        () -> "the doctor fails for orders-0",
        () -> {
          Doctor doctor = Doctor.run(List.of("-b", node.address()));
          return doctor.problems().contains(OFFLINE)
              && doctor.text("replicas").contains("written: partition orders-0")
              && doctor.exitCode() == 3;
        });
  }

  @Test
  void restIsServedAndTheLogNamesTheMissingOffsetsOnce() throws Exception {
    writeFourSegmentsAndStop("delete");
    Files.delete(file(0, ".log"));
    Files.delete(file(1, ".log"));
    Files.delete(file(1, ".gidx"));

    try (var log = new LogLines(MissingStart.class)) {
      node.start();
      assertServesTheLastTwoRecords();
      node.restart();
      assertServesTheLastTwoRecords();
      assertEquals(1, log.count("offsets 0 to 1 are missing"));
    }
  }

  @Test
  @InLongRuns
  void compactedTopicWaitsForTheRemedyThatTheLogNames() throws Exception {
    writeFourSegmentsAndStop("compact");
    Files.delete(file(0, ".log"));
    Files.delete(file(1, ".log"));
    Path remedy = file(1, ".log.deleted");

    try (var log = new LogLines(ShardFailures.class)) {
      node.start();
      assertEquals(1, log.count("the empty file orders-0/" + remedy.getFileName()));
    }
    assertDoctorFails();

    Files.createFile(remedy);
    node.restart();
    assertServesTheLastTwoRecords();
  }

  @Test
  @InLongRuns
  void logWithAnotherGapStaysUnchangedAndTheDoctorFails() throws Exception {
    writeFourSegmentsAndStop("delete");
    Files.delete(file(0, ".log"));
    Files.delete(file(2, ".log"));
    List<Path> before = files();

    node.start();

    Doctor doctor = Doctor.run(List.of("-b", node.address()));
    assertEquals(3, doctor.exitCode());
    assertTrue(doctor.text("damage").contains("orders-0 on broker 1, from offset 2 on"));
    assertEquals(before, files());
  }
}
