package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.MovableClock;
import io.gofka.platform.disk.StrictDisks;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A whole node on disks with the rules of Windows and macOS. */
@InCi
class WindowsRulesTest {
  private static final int RECORDS = 8;
  private static final String A = Path.of("/a").toAbsolutePath().toString();
  private static final String B = Path.of("/b").toAbsolutePath().toString();

  private final MovableClock clock = new MovableClock();
  private final StrictDisks disks = new StrictDisks(clock);
  private final Map<String, Object> client =
      Map.of(
          "auto.offset.reset", "earliest",
          "fetch.max.wait.ms", 10,
          "linger.ms", 0,
          "retry.backoff.ms", 10);

  @RegisterExtension
  final TestNode node =
      new TestNode(new Machine(Optional.of(clock), 2, disks, Optional.empty()))
          .with("server.data_dir", A)
          .with("http.port", 0)
          .with("kafka.log.dirs", A + "," + B)
          .with("kafka.auto.create.topics.enable", false)
          .with("kafka.log.segment.delete.delay.ms", 1)
          .with("kafka.log.cleaner.backoff.ms", 20)
          .with("kafka.metadata.log.max.record.bytes.between.snapshots", 200);

  @AfterEach
  void stop() throws Exception {
    node.stop();
    assertEquals(List.of(), disks.refused());
    assertEquals(List.of(), disks.openFiles(), "a test's folder could not be removed");
  }

  /** Each record gets a segment of its own. */
  private void create(String topic, String policy) throws Exception {
    Map<String, String> configs =
        Map.of(
            "internal.segment.bytes", "400",
            "cleanup.policy", policy,
            "gofka.durability", "fsync",
            "min.cleanable.dirty.ratio", "0.01");
    node.admin()
        .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
        .all()
        .get();
  }

  private static List<String> values(String topic, int from) {
    return IntStream.range(from, RECORDS)
        .mapToObj(number -> "%-255s%d".formatted(topic, number))
        .toList();
  }

  private void fill(List<String> topics) throws Exception {
    try (var producer = node.producer(client)) {
      for (String topic : topics) {
        for (String value : values(topic, 0)) {
          producer
              .send(new ProducerRecord<>(topic, "key", value))
              .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
      }
    }
  }

  private static TopicPartition partition(String topic) {
    return new TopicPartition(topic, 0);
  }

  private List<String> read(String topic) {
    List<TopicPartition> partition = List.of(partition(topic));
    List<String> values = new ArrayList<>();
    try (var consumer = node.consumer(client)) {
      consumer.assign(partition);
      long end = consumer.endOffsets(partition).get(partition(topic));
      while (consumer.position(partition(topic)) < end) {
        consumer.poll(Duration.ofMillis(10)).forEach(record -> values.add(record.value()));
      }
    }
    return values;
  }

  private void move(String topic, String directory) throws Exception {
    int broker = node.admin().describeCluster().nodes().get().iterator().next().id();
    var replica = new TopicPartitionReplica(topic, 0, broker);
    node.admin().alterReplicaLogDirs(Map.of(replica, directory)).all().get();
    Await.until(
        topic + " is in " + directory,
        () -> {
          var where =
              node.admin().describeReplicaLogDirs(List.of(replica)).all().get().get(replica);
          return directory.equals(where.getCurrentReplicaLogDir())
              && where.getFutureReplicaLogDir() == null;
        });
  }

  private List<String> stored(String... folders) throws IOException {
    List<String> names = new ArrayList<>();
    for (String folder : folders) {
      names.addAll(disks.stored(folder));
    }
    return names;
  }

  @Test
  void logsAreCleanedDeletedAndMovedWhileTheyAreRead() throws Exception {
    List<String> topics = List.of("compacted", "expiring", "cut", "moved", "deleted");
    for (String topic : topics) {
      create(topic, topic.equals("compacted") ? "compact" : "delete");
    }
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Void> reading =
        CompletableFuture.runAsync(
            () -> {
              try (var consumer = node.consumer(client)) {
                consumer.assign(topics.stream().map(WindowsRulesTest::partition).toList());
                while (!done.get()) {
                  if (!consumer.poll(Duration.ofMillis(10)).isEmpty()) {
                    consumer.assignment().forEach(each -> consumer.seek(each, 0));
                  }
                }
              }
            },
            task -> new Thread(task).start());
    try {
      fill(topics);
      move("moved", A);
      move("moved", B);
      node.admin()
          .deleteRecords(Map.of(partition("cut"), RecordsToDelete.beforeOffset(5)))
          .all()
          .get();
      node.admin().deleteTopics(List.of("deleted")).all().get();
      create("deleted", "delete");
      fill(List.of("deleted"));
      assertEquals(values("cut", 5), read("cut"));
      assertEquals(values("moved", 0), read("moved"));
      assertEquals(values("deleted", 0), read("deleted"));
      clock
          .advance(Duration.ofDays(8))
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      var first = node.admin().listOffsets(Map.of(partition("expiring"), OffsetSpec.earliest()));
      assertEquals(RECORDS, first.partitionResult(partition("expiring")).get().offset());
      Await.until("the log is compacted", () -> read("compacted").size() <= 2);
      Await.until(
          "deleted folders are gone",
          () -> stored(A + "/logs", B + "/logs").stream().noneMatch(name -> name.contains("-0.")));
    } finally {
      done.set(true);
    }
    reading.get();
    assertTrue(stored(A + "/metadata").stream().anyMatch(name -> name.endsWith(".snapshot")));

    stop();
    node.start();
    assertTrue(read("compacted").containsAll(values("compacted", RECORDS - 1)));
    assertEquals(List.of(), read("expiring"));
  }

  @Test
  void topicsThatDifferInCaseOrAreNamedLikeDevicesKeepTheirOwnRecords() throws Exception {
    String longest = "x".repeat(249);
    List<String> topics =
        List.of("Orders", "orders", "ORDERS", "con", "aux.x", "AUX.x", longest, "X".repeat(249));
    for (String topic : topics) {
      create(topic, "delete");
      fill(List.of(topic));
      move(topic, B);
    }
    assertTrue(stored(B + "/logs").containsAll(List.of("Orders-0", "con-0", longest + "-0")));
    node.admin().deleteTopics(List.of("Orders", "AUX.x")).all().get();
    create("Orders", "delete");
    create("AUX.x", "delete");
    fill(List.of("Orders", "AUX.x"));
    move("ORDERS", A);

    node.kill();
    disks.losePower();
    node.start();
    for (String topic : topics) {
      assertEquals(values(topic, 0), read(topic));
    }
  }
}
