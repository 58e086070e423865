package io.gofka.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class GofkaClusterTest {
  private static GofkaCluster cluster;

  @BeforeAll
  static void start() {
    cluster = GofkaCluster.start("orders", "bills");
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  private static KafkaProducer<String, String> producer() {
    return new KafkaProducer<>(
        Map.of("bootstrap.servers", cluster.bootstrap()),
        new StringSerializer(),
        new StringSerializer());
  }

  @Test
  void kafkasOwnClientsProduceAndConsume() throws Exception {
    try (var producer = producer()) {
      ProducerRecord<String, String> order = new ProducerRecord<>("orders", "o-1", "950 cents");
      order.headers().add("source", "web".getBytes(java.nio.charset.StandardCharsets.UTF_8));
      producer.send(order).get();
    }
    StoredRecord stored = cluster.awaitRecords("orders", 1).get(0);
    assertEquals("orders-0@0 o-1: 950 cents", stored.toString());
    assertEquals(Map.of("source", "web"), stored.headers());

    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            cluster.bootstrap(),
            "group.id",
            "billing",
            "auto.offset.reset",
            "earliest");
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      assertEquals("950 cents", consumer.poll(Hang.LIMIT).iterator().next().value());
      consumer.commitSync();
    }
  }

  @Test
  void topicHasThePartitionsAndSettingsItIsCreatedWith() throws Exception {
    try (GofkaCluster own = GofkaCluster.start("orders", "bills");
        Admin admin = Admin.create(Map.of("bootstrap.servers", own.bootstrap()))) {
      own.createTopic("visits", 3, Map.of("cleanup.policy", "compact"));
      assertEquals(Set.of("orders", "bills", "visits"), admin.listTopics().names().get());
      assertEquals(
          3,
          admin
              .describeTopics(List.of("visits"))
              .allTopicNames()
              .get()
              .get("visits")
              .partitions()
              .size());
      IllegalStateException twice =
          assertThrows(IllegalStateException.class, () -> own.createTopic("visits", 3));
      assertTrue(twice.getMessage().contains("visits is there already"), twice::getMessage);
    }
  }

  @Test
  void waitForMissingRecordsEndsAtItsLimit() {
    AssertionError missing =
        assertThrows(
            AssertionError.class,
            () -> cluster.awaitRecords("orders", 1_000, Duration.ofSeconds(1)));
    assertTrue(missing.getMessage().endsWith(" (waited 1.0 s)"), missing::getMessage);
  }

  /** The first record must be read within the limit, in real time. */
  @Test
  @InLongRuns
  void missingRecordsAreNamed() {
    cluster.createTopic("letters", 1);
    cluster.send("letters", "a", "1");
    AssertionError missing =
        assertThrows(
            AssertionError.class, () -> cluster.awaitRecords("letters", 2, Duration.ofSeconds(2)));
    assertEquals(
        "letters has 1 of 2 records: [letters-0@0 a: 1] (waited 2.0 s)", missing.getMessage());
  }

  @Test
  void clustersOfOneProcessDontKnowEachOther() {
    try (GofkaCluster other = GofkaCluster.start("notes")) {
      assertNotEquals(cluster.bootstrap(), other.bootstrap());
      cluster.createTopic("notes", 1);
      IntStream.range(0, 10).forEach(i -> other.send("notes", null, "other " + i));
      cluster.send("notes", null, "own");
      assertEquals(10, other.records("notes").size());
      assertEquals("own", cluster.records("notes").get(0).value());
    }
    cluster.send("notes", null, "still there");
    assertEquals(2, cluster.records("notes").size());
  }

  @Test
  void timeCanPass() {
    cluster.createTopic("news", 1, Map.of("retention.ms", "3600000"));
    cluster.send("news", "a", "old");
    cluster.advance(Duration.ofHours(2));
    assertEquals(List.of(), cluster.records("news"));
    cluster.send("news", "b", "new");
    cluster.advance(Duration.ofMinutes(50));
    assertEquals("[news-0@1 b: new]", cluster.records("news").toString());
  }

  @Test
  void topicsAreCompactedWhenTimeHasPassed() {
    cluster.createTopic("prices", 1, Map.of("cleanup.policy", "compact"));
    for (String price : List.of("10", "11", "12")) {
      cluster.send("prices", "book", price);
    }
    cluster.advance(Duration.ofDays(8));
    cluster.send("prices", "pen", "1"); // Compaction leaves the newest segment as it is.
    cluster.advance(Duration.ofDays(1));
    assertEquals("[prices-0@2 book: 12, prices-0@3 pen: 1]", cluster.records("prices").toString());
  }

  @Test
  void wrongSettingsAreNamed() {
    IllegalArgumentException mistakes =
        assertThrows(
            IllegalArgumentException.class,
            () ->
                GofkaCluster.builder()
                    .setting("num.partitions", "many")
                    .setting("num.partition", "1")
                    .start());
    assertTrue(mistakes.getMessage().contains("num.partitions"), mistakes::getMessage);
    assertTrue(mistakes.getMessage().contains("num.partition is"), mistakes::getMessage);
  }
}
