package io.gofka.cli.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's own clients write each source, and read each copy. */
@InCi
class CopyTopicTest {
  @RegisterExtension
  static final TestNode HERE = TestNode.inMemory().with("kafka.log.retention.ms", -1);

  @RegisterExtension
  static final TestNode THERE =
      TestNode.inMemory().with("kafka.log.retention.hours", 1).with("kafka.gofka.durability", "os");

  private static String gofka(int exitCode, String arguments) {
    CommandLineCalls command = new CommandLineCalls();
    List<String> words = List.of((arguments + " -b " + HERE.address()).split(" "));
    assertEquals(exitCode, command.run(words), command.err::toString);
    return (command.err.toString() + command.out).strip();
  }

  private static void assertTells(int exitCode, String arguments, String part) {
    String told = gofka(exitCode, arguments);
    assertTrue(told.contains(part), told);
  }

  /** Twelve records in two partitions, which aren't the partitions of their keys. */
  private static void fill(String topic, String options) {
    gofka(0, "topics create " + topic + " -p 2" + options);
    try (var producer = HERE.producer(Map.of())) {
      for (int i = 0; i < 12; i++) {
        var record =
            new ProducerRecord<>(
                topic, i % 2, 1_767_258_840_000L + i, "k" + i, i == 5 ? null : "v" + i);
        record.headers().add("h", new byte[] {(byte) i}).add("h", null);
        producer.send(record);
      }
    }
  }

  private static List<ConsumerRecord<String, String>> records(TestNode node, String topic) {
    List<ConsumerRecord<String, String>> records = new ArrayList<>();
    try (var consumer = node.consumer(Map.of("fetch.max.wait.ms", 10))) {
      var partitions =
          consumer.partitionsFor(topic).stream()
              .map(it -> new TopicPartition(topic, it.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(it -> consumer.position(it) < ends.get(it))) {
        consumer.poll(Duration.ofMillis(50)).forEach(records::add);
      }
    }
    records.sort(Comparator.comparingInt(ConsumerRecord::partition));
    return records;
  }

  private static List<String> contents(TestNode node, String topic) {
    return records(node, topic).stream()
        .map(
            it ->
                "%s %s %s=%s %s"
                    .formatted(it.partition(), it.timestamp(), it.key(), it.value(), it.headers()))
        .toList();
  }

  private static List<String> keys(String topic) {
    return records(HERE, topic).stream().map(ConsumerRecord::key).toList();
  }

  private static String setting(TestNode node, String topic, String name) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return node.admin()
        .describeConfigs(List.of(resource))
        .all()
        .get()
        .get(resource)
        .get(name)
        .value();
  }

  @Test
  void anotherClusterGetsRecordsSettingsAndTheSourcesDefaultRetention() throws Exception {
    fill("orders", " -c segment.ms=1d -c gofka.remote.upload.ms=1h");
    gofka(
        0,
        "configs set topic orders message.timestamp.type=LogAppendTime message.timestamp.before.max.ms=1h");

    assertTells(
        0,
        "topics copy orders --target-bootstrap " + THERE.address(),
        "left out: gofka.remote.upload.ms.");

    assertEquals(contents(HERE, "orders"), contents(THERE, "orders"));
    assertEquals("86400000", setting(THERE, "orders", "segment.ms"));
    assertEquals("-1", setting(THERE, "orders", "retention.ms"));
    assertEquals("fsync", setting(THERE, "orders", "gofka.durability"));
    assertEquals("LogAppendTime", setting(THERE, "orders", "message.timestamp.type"));
  }

  @Test
  void filterAndSearchChooseTheRecords() {
    fill("mixed", "");

    assertTells(0, "topics copy mixed chosen --filter offset>=4 --search v1", "2 records copied");

    assertEquals(List.of("k10", "k11"), keys("chosen"));
    assertTells(2, "topics copy mixed never --filter value>", "--help");
  }

  /** Otherwise a deleted key would come back for good. */
  @Test
  void filteredCopyOfACompactedTopicKeepsTheTombstones() {
    fill("latest", " -c cleanup.policy=compact");

    assertTells(0, "topics copy latest filtered-latest --filter value=v4", "keeps its older value");
    assertTells(
        0,
        "topics copy latest filtered-latest --filter value=v6 --append",
        "keeps its older value");

    assertEquals(List.of("k4", "k6", "k5", "k5"), keys("filtered-latest"));
  }

  @Test
  void rangeIsCopiedOnceUnlessItIsAppended() {
    fill("all", "");
    String copy = "topics copy all part --from 1 --to @1767258840005";

    assertTells(0, copy + " --dry-run", "Up to 3 records of all would be copied to the new topic");
    assertEquals("3 records copied from all to part.", gofka(0, copy));
    assertTells(1, copy, "give --append");
    gofka(0, "topics copy all part --from 5 --append");

    assertEquals(List.of("k2", "k4", "k10", "k3", "k11"), keys("part"));
    assertTells(2, "topics copy all --append --target-bootstrap " + HERE.address(), "same topic");
    assertTells(2, "topics copy all part --append -p 3", "leave out --partitions");
  }

  @Test
  void withMorePartitionsKeysLieWhereKafkasProducerPutsThem() throws Exception {
    fill("narrow", "");

    assertTells(0, "topics copy narrow wide -p 5", "12 records copied");

    var producer = HERE.producer(Map.of());
    for (var record : records(HERE, "wide")) {
      assertEquals(
          producer.send(new ProducerRecord<>("wide", record.key(), "")).get().partition(),
          record.partition());
    }
  }

  @Test
  void abortedRecordsAreLeftOutAndAnOpenTransactionCutsNothingOff() throws Exception {
    gofka(0, "topics create payments -p 1");
    var producer = HERE.producer(Map.of("transactional.id", "pay"));
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("payments", "aborted", "")).get();
    producer.abortTransaction();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("payments", "committed", ""));
    producer.commitTransaction();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("payments", "open", "")).get();

    HERE.producer(Map.of()).send(new ProducerRecord<>("payments", "behind", "")).get();

    gofka(1, "topics copy payments paid --timeout 1");
    producer.abortTransaction();
    gofka(0, "topics copy payments paid");

    assertEquals(List.of("committed", "behind"), keys("paid"));
  }

  @Test
  void refusedRecordMakesTheCopyFail() throws Exception {
    gofka(0, "topics create keyless -p 1");
    HERE.producer(Map.of()).send(new ProducerRecord<>("keyless", "value")).get();

    String told = gofka(1, "topics copy keyless table -c cleanup.policy=compact");

    assertTrue(told.matches("(?s)Record keyless-0@0: .*The copy is incomplete.*"), told);
  }

  @Test
  void targetThatWouldDeleteWhatTheSourceKeepsGetsItOnlyOnRequest() {
    fill("archive", "");
    String elsewhere = " --no-settings --target-bootstrap " + THERE.address();

    assertTells(1, "topics copy archive brief" + elsewhere, "add --config retention.ms=-1");
    assertTells(1, "topics copy archive brief --append" + elsewhere, "older than the 1 hour");
    assertEquals(List.of(), contents(THERE, "brief"));
    assertTells(0, "topics copy archive brief --append --allow-old-records" + elsewhere, "12 rec");
  }

  @Test
  void recordsThatArePastTheSourcesRetentionTooAreCopied() {
    fill("due", " -c retention.ms=1d");

    String told = gofka(0, "topics copy due also-due");

    assertTrue(told.matches("(?s)Warning: .*as at the source.*12 records copied.*"), told);
  }

  @Test
  void topicWithTheCommandsNameIsStillDescribed() {
    gofka(0, "topics create other");
    assertTells(2, "topics copy other", "Name the source and the target");
    gofka(0, "topics create copy");

    assertEquals(gofka(0, "topics describe copy"), gofka(0, "topics copy"));
    assertEquals(gofka(0, "topics describe other copy"), gofka(0, "topics other copy"));
  }
}
