package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.MovableClock;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes that are killed and started again while their process goes on. */
@InCi
class MachineTest {
  private static final int MIB = 1 << 20;
  private static final TopicPartition PARTITION = new TopicPartition("records", 0);

  private TestNode node = TestNode.inMemory();

  /** Returns the settings for a client. */
  private Map<String, Object> start() {
    return node.with("http.port", 0).start().client(Map.of());
  }

  @AfterEach
  void close() {
    node.kill();
    node.close();
  }

  private static void createTopic(Map<String, Object> bootstrap, Map<String, String> configs)
      throws Exception {
    try (Admin admin = Admin.create(bootstrap)) {
      NewTopic topic = new NewTopic(PARTITION.topic(), 1, (short) 1).configs(configs);
      admin.createTopics(List.of(topic)).all().get();
    }
  }

  /** Sends numbered records and kills the node meanwhile. Returns the acknowledged, by offset. */
  private Map<Long, Integer> killUnderLoad(Map<String, Object> bootstrap) throws Exception {
    Map<Long, Integer> acknowledged = new ConcurrentHashMap<>();
    CompletableFuture<Void> queued = new CompletableFuture<>();
    CompletableFuture<Void> killed = new CompletableFuture<>();
    Map<String, Object> settings = new HashMap<>(bootstrap);
    settings.put("batch.size", 200); // Many requests, one of them under way at the kill.
    try (var producer =
        new KafkaProducer<>(settings, new IntegerSerializer(), new ByteArraySerializer())) {
      for (int i = 0; i < 20_000; i++) {
        int number = i;
        producer.send(
            new ProducerRecord<>(PARTITION.topic(), number, new byte[10]),
            (metadata, failure) -> {
              if (failure == null) {
                acknowledged.put(metadata.offset(), number);
                // This is the producer's network thread: it sends nothing while it waits here.
                queued.orTimeout(Hang.LIMIT_MS, TimeUnit.MILLISECONDS).join();
                if (acknowledged.size() == 300) {
                  node.kill();
                  killed.complete(null);
                }
              }
            });
      }
      queued.complete(null);
      killed.get(Hang.LIMIT_MS, TimeUnit.MILLISECONDS);
      producer.close(Duration.ZERO);
    }
    assertTrue(acknowledged.size() < 20_000, "the node was killed too late");
    return acknowledged;
  }

  private static Map<Long, Integer> records(Map<String, Object> bootstrap, long atLeast) {
    Map<Long, Integer> found = new HashMap<>();
    try (var consumer =
        new KafkaConsumer<>(bootstrap, new IntegerDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(PARTITION));
      consumer.seekToBeginning(List.of(PARTITION));
      long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
      assertTrue(end >= atLeast, "the log ends at " + end);
      while (consumer.position(PARTITION) < end) {
        consumer
            .poll(Duration.ofMillis(100))
            .forEach(record -> found.put(record.offset(), record.key()));
      }
    }
    return found;
  }

  private static void assertContains(Map<Long, Integer> all, Map<Long, Integer> some) {
    some.forEach((offset, number) -> assertEquals(number, all.get(offset), "offset " + offset));
  }

  @Test
  void killedNodeFindsEveryAcknowledgedRecordAgain() throws Exception {
    Map<String, Object> bootstrap = start();
    createTopic(bootstrap, Map.of());
    Map<Long, Integer> acknowledged = killUnderLoad(bootstrap);
    assertContains(records(start(), acknowledged.size()), acknowledged);
  }

  @Test
  void killedNodeFindsItsFoldersAsTheyWere() throws Exception {
    node = new TestNode(Machine.inFolders(new MovableClock(), 1));
    Map<String, Object> bootstrap = start();
    createTopic(bootstrap, Map.of());
    Map<Long, Integer> acknowledged = killUnderLoad(bootstrap);
    assertContains(records(start(), acknowledged.size()), acknowledged);
    node.stop(); // The folder is about to be removed.
  }

  @Test
  void powerFailureLosesOnlyWhatWasNotSynced() throws Exception {
    Map<String, Object> bootstrap = start();
    createTopic(bootstrap, Map.of("gofka.durability", "fsync"));
    Map<Long, Integer> acknowledged = killUnderLoad(bootstrap);
    node.losePower();
    assertContains(records(start(), acknowledged.size()), acknowledged);
  }

  @Test
  void killedNodeLeavesNoThreadNoPortAndNoLock() throws Exception {
    start();
    node.kill(); // Some threads belong to all nodes of a process.
    node.with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + Ports.free());
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    start();
    int port = node.port();
    assertEquals(
        List.of(), newThreads(before, thread -> !thread.isDaemon()), "a test may just end");
    node.kill();
    assertThrows(
        ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    Await.until(
        () -> "these end: " + newThreads(before, thread -> true),
        () -> newThreads(before, thread -> true).isEmpty());
    start();
  }

  private static List<String> newThreads(Set<Thread> before, Predicate<Thread> which) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread) && which.test(thread))
        .map(Thread::getName)
        .toList();
  }

  @Test
  void startEndsWhenTheMachineIsKilled() throws Exception {
    Future<GofkaNode> starting =
        node.with("http.port", 0)
            .with("server.node_id", "waits")
            .with("server.roles", "broker")
            .with("server.address", "127.0.0.1")
            .with("server.port", Ports.free())
            .with("broker.controller_address", "127.0.0.1:" + Ports.free())
            .launch();
    node.kill();
    ExecutionException failure = assertThrows(ExecutionException.class, () -> await(starting));
    assertEquals("The node was killed", failure.getCause().getMessage());
  }

  @Test
  void fullMemoryRefusesRecordsUntilSomeAreDeleted() throws Exception {
    node.with("kafka.log.segment.bytes", 4 * MIB);
    Map<String, Object> bootstrap = start();
    createTopic(bootstrap, Map.of());
    Map<String, Object> settings = new HashMap<>(bootstrap);
    settings.put("retries", 0);
    settings.put("max.request.size", 2 * MIB);
    try (var producer =
            new KafkaProducer<>(settings, new IntegerSerializer(), new ByteArraySerializer());
        Admin admin = Admin.create(bootstrap)) {
      ProducerRecord<Integer, byte[]> large =
          new ProducerRecord<>(PARTITION.topic(), 1, new byte[MIB - 1_000]);
      int accepted = 0;
      try {
        for (; accepted < 100; accepted++) {
          producer.send(large).get();
        }
      } catch (ExecutionException full) {
        assertTrue(full.getCause() instanceof KafkaException, full.toString());
      }
      assertTrue(accepted > 40 && accepted < 65, accepted + " MiB accepted");
      admin.deleteTopics(List.of(PARTITION.topic())).all().get();
      Await.until(
          "records are accepted again",
          () -> {
            if (!admin.listTopics().names().get().contains(PARTITION.topic())) {
              createTopic(bootstrap, Map.of());
            }
            return producer.send(large).get().hasOffset();
          });
    }
  }
}
