package io.gofka.system.reactive;

import static io.gofka.client.Position.ago;
import static io.gofka.client.Position.at;
import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.client.Position.offset;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.fresh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.TestFolders;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The client reads without a group what other clients have written. */
@InLongRuns
class ReadIT {

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("read"));

  private static Admin admin;
  private static Gofka kafka;

  @BeforeAll
  static void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
    kafka = Gofka.connect(FIXTURE.bootstrap());
  }

  @AfterAll
  static void disconnect() {
    kafka.close();
    admin.close();
  }

  private static List<String> valuesOf(Multi<KafkaRecord<String, String>> read) {
    return read.map(KafkaRecord::value).collect().asList().await().atMost(LIMIT);
  }

  private static Topic<String, String> topic(TopicPartition partition) {
    return Topic.ofStrings(partition.topic());
  }

  @Test
  void recordsOfAllCodecsComeWithKeysAndHeadersInTheirOrder() throws Exception {
    TopicPartition partition = createTopic(admin, fresh("codecs"));
    List<String> sent = new ArrayList<>();
    for (String codec : KafkaClients.CODECS) {
      try (var producer =
          KafkaClients.producer(FIXTURE.bootstrap(), Map.of("compression.type", codec))) {
        for (int i = 0; i < 3_000; i++) {
          var record =
              new ProducerRecord<>(partition.topic(), "k" + i, codec + "-".repeat(i % 500) + i);
          record.headers().add("n", KafkaClients.bytes("" + i)).add("none", null);
          producer.send(record);
          sent.add("k" + i + "=" + record.value() + " " + i);
        }
      }
    }
    List<String> read =
        kafka
            .read(topic(partition), earliest(), latest())
            .map(one -> one.key() + "=" + one.value() + " " + one.header("n").orElseThrow())
            .collect()
            .asList()
            .await()
            .atMost(LIMIT);
    assertEquals(sent, read);
  }

  @Test
  void rangeEndsByItself() throws Exception {
    TopicPartition partition = createTopic(admin, fresh("range"));
    KafkaClients.send(FIXTURE.bootstrap(), partition, KafkaClients.values("v", 1_000));
    Topic<String, String> topic = topic(partition);
    assertEquals(
        KafkaClients.values("v", 1_000), valuesOf(kafka.read(topic, earliest(), latest())));
    assertEquals(
        KafkaClients.values("v", 1_000).subList(17, 23),
        valuesOf(kafka.read(topic, offset(17), offset(23))));
    assertEquals(List.of("v42"), valuesOf(kafka.read(topic, 0, offset(42), offset(43))));
    assertEquals(List.of(), valuesOf(kafka.read(topic, latest(), latest())));
    assertEquals(List.of(), valuesOf(kafka.read(topic, offset(5), offset(5))));
    assertEquals(List.of(), valuesOf(kafka.read(topic, offset(7), offset(5))));
    assertEquals(
        KafkaClients.values("v", 1_000),
        valuesOf(kafka.read(topic, ago(Duration.ofHours(1)), offset(5_000))));
  }

  @Test
  void emptyTopicIsReadToItsEnd() throws Exception {
    Topic<String, String> empty = topic(createTopic(admin, fresh("empty"), 5, Map.of()));
    assertEquals(List.of(), valuesOf(kafka.read(empty, earliest(), latest())));
  }

  @Test
  void missingTopicAndPartitionAreRefused() throws Exception {
    Topic<String, String> one = topic(createTopic(admin, fresh("one")));
    assertTrue(
        refusal(kafka.read(one, 1, earliest(), latest()))
            .contains("has no partition 1, only partition 0"));
    Topic<String, String> missing = Topic.ofStrings("missing");
    assertTrue(refusal(kafka.read(missing, earliest())).contains("missing"));
  }

  private static String refusal(Multi<?> read) {
    return assertThrows(
            GofkaException.Refused.class, () -> read.collect().asList().await().atMost(LIMIT))
        .getMessage();
  }

  @Test
  void partitionsAreMixed() throws Exception {
    TopicPartition first = createTopic(admin, fresh("mixed"), 4, Map.of());
    for (int i = 0; i < 4; i++) {
      KafkaClients.send(
          FIXTURE.bootstrap(),
          new TopicPartition(first.topic(), i),
          KafkaClients.values(i + "-", 2_000));
    }
    List<KafkaRecord<String, String>> read =
        kafka.read(topic(first), earliest(), latest()).collect().asList().await().atMost(LIMIT);
    assertEquals(8_000, read.size());
    for (int i = 0; i < 4; i++) {
      int partition = i;
      assertEquals(
          KafkaClients.values(i + "-", 2_000),
          read.stream()
              .filter(one -> one.partition() == partition)
              .map(KafkaRecord::value)
              .toList());
    }
    Set<Integer> early = new TreeSet<>();
    read.subList(0, 1_000).forEach(one -> early.add(one.partition()));
    assertEquals(Set.of(0, 1, 2, 3), early);
  }

  @Test
  void newRecordsArriveWithoutAnEnd() throws Exception {
    TopicPartition partition = createTopic(admin, fresh("tail"));
    KafkaClients.send(FIXTURE.bootstrap(), partition, KafkaClients.values("old", 10));
    var read =
        kafka
            .read(topic(partition), at(java.time.Instant.EPOCH))
            .map(KafkaRecord::value)
            .select()
            .first(20)
            .collect()
            .asList()
            .subscribeAsCompletionStage();
    KafkaClients.send(FIXTURE.bootstrap(), partition, KafkaClients.values("new", 10));
    List<String> all = new ArrayList<>(KafkaClients.values("old", 10));
    all.addAll(KafkaClients.values("new", 10));
    assertEquals(all, read.get(LIMIT.toSeconds(), java.util.concurrent.TimeUnit.SECONDS));
  }

  @Test
  void onlyCommittedRecordsAreRead() throws Exception {
    TopicPartition partition = createTopic(admin, fresh("transactions"));
    Topic<String, String> topic = topic(partition);
    Map<String, String> settings = Map.of("transactional.id", partition.topic());
    List<String> committed = new ArrayList<>();
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), settings)) {
      producer.initTransactions();
      for (int i = 0; i < 20; i++) {
        producer.beginTransaction();
        List<String> values = KafkaClients.values(i + "-", 100);
        KafkaClients.send(producer, partition, values);
        if (i % 3 == 0) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
          committed.addAll(values);
        }
      }
      awaitCommitted(topic, committed);
      // The last offsets are those of an abort marker, or of an open transaction.
      producer.beginTransaction();
      KafkaClients.send(producer, partition, KafkaClients.values("aborted", 10));
      producer.abortTransaction();
      assertEquals(committed, valuesOf(kafka.read(topic, earliest(), latest())));
      producer.beginTransaction();
      KafkaClients.send(producer, partition, KafkaClients.values("open", 10));
      assertEquals(committed, valuesOf(kafka.read(topic, earliest(), latest())));
      assertEquals(committed, valuesOf(kafka.read(topic, earliest(), offset(1_000_000))));
      producer.commitTransaction();
    }
    committed.addAll(KafkaClients.values("open", 10));
    awaitCommitted(topic, committed);
  }

  /** Kafka acknowledges a commit before its records can be read. */
  private static void awaitCommitted(Topic<String, String> topic, List<String> values) {
    Await.until(
        "the last record can be read",
        () ->
            valuesOf(kafka.read(topic, earliest(), latest()))
                .contains(values.get(values.size() - 1)));
    assertEquals(values, valuesOf(kafka.read(topic, earliest(), latest())));
  }

  @Test
  void rangeOfACompactedTopicEnds() throws Exception {
    TopicPartition partition =
        createTopic(
            admin,
            fresh("compacted"),
            1,
            Map.of(
                "cleanup.policy", "compact",
                "min.cleanable.dirty.ratio", "0.001",
                "segment.ms", "100",
                "max.compaction.lag.ms", "100",
                "delete.retention.ms", "0"));
    Topic<String, String> topic = topic(partition);
    Await.until(
        "old values are gone",
        () -> {
          try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
            for (int i = 0; i < 100; i++) {
              producer.send(new ProducerRecord<>(partition.topic(), "k" + i % 5, "v" + i));
              producer.send(new ProducerRecord<>(partition.topic(), "dead", null));
            }
          }
          var all = kafka.read(topic, earliest(), latest()).collect().asList();
          List<KafkaRecord<String, String>> read = all.await().atMost(LIMIT);
          return read.size() < read.get(read.size() - 1).offset() / 2;
        });
  }

  @Test
  @Needs(Need.KCAT)
  void kcatsRecordsAreRead() throws Exception {
    TopicPartition partition = createTopic(admin, fresh("kcat"));
    List<String> sent = new ArrayList<>();
    Path file = TestFolders.create("kcat").resolve("lines");
    for (String codec : KafkaClients.CODECS) {
      List<String> values = KafkaClients.values(codec + "-", 1_000);
      Files.write(file, values);
      Kcat.run(
          FIXTURE.bootstrap(), file, "-P", "-t", partition.topic(), "-z", codec, "-H", "by=kcat");
      sent.addAll(values);
    }
    TestFolders.delete(file.getParent());
    assertEquals(
        sent,
        valuesOf(
            kafka
                .read(topic(partition), earliest(), latest())
                .filter(record -> record.header("by").orElse("").equals("kcat"))));
  }

  /** 100 MB wait in the topic. */
  @Test
  void slowSubscriberCostsNoMemory() throws Exception {
    TopicPartition partition = createTopic(admin, fresh("slow"), 5, Map.of());
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      for (int i = 0; i < 10_000; i++) {
        producer.send(new ProducerRecord<>(partition.topic(), i % 5, null, "x".repeat(10_000)));
      }
    }
    long before = usedBytes();
    AssertSubscriber<KafkaRecord<String, String>> slow =
        kafka
            .read(topic(partition), earliest())
            .subscribe()
            .withSubscriber(AssertSubscriber.create());
    for (int i = 1; i <= 100; i++) {
      slow.request(1);
      slow.awaitItems(i, LIMIT);
    }
    long used = usedBytes() - before;
    slow.cancel();
    assertTrue(used < 5_000_000, used + " bytes for 100 records of 10 KB");
  }

  private static long usedBytes() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
