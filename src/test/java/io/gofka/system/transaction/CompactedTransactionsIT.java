package io.gofka.system.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compaction of committed, aborted and open transactions of real clients, over a restart. */
@InLongRuns
class CompactedTransactionsIT {
  private static final String TICK = "tick";
  private static final String GROUP = "group";

  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("compacted-transactions")
          .with("log.cleaner.backoff.ms", "100")
          .with("offsets.topic.num.partitions", "1")
          .with("transaction.state.log.num.partitions", "1")
          .with("log.segment.delete.delay.ms", "0");

  /** Small segments, which are compacted at once. */
  private static final Map<String, String> EAGER =
      Map.of(
          "cleanup.policy", "compact",
          "segment.ms", "50",
          "min.cleanable.dirty.ratio", "0.01",
          "delete.retention.ms", "0");

  private Broker broker;
  private Admin admin;
  private Producer<String, String> ticker;
  private TopicPartition partition;

  @ParameterizedTest(name = "transaction.version {0}")
  @ValueSource(shorts = {1, 2})
  void compactionKeepsWhatIsCommittedAndNeverShowsWhatIsAborted(short version) throws Exception {
    try (Broker started = Broker.create(SETTINGS)) {
      broker = started;
      broker.start();
      try (var itsAdmin = KafkaClients.admin(broker.bootstrap());
          var plain = KafkaClients.producer(broker.bootstrap(), Map.of())) {
        admin = itsAdmin;
        ticker = plain;
        useTransactionVersion(version);
        partition = KafkaClients.createTopic(admin, "state", 1, EAGER);
        try (var first = transactional("first");
            var second = transactional("second")) {
          run(first, second);
        }
      }
    }
  }

  private void useTransactionVersion(short version) throws Exception {
    var update = new FeatureUpdate(version, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
    KafkaClients.get(
        admin
            .updateFeatures(Map.of("transaction.version", update), new UpdateFeaturesOptions())
            .all());
  }

  private void run(Producer<String, String> first, Producer<String, String> second)
      throws Exception {
    write(first, 1, "a=old", "b=1", "c=deleted");
    first.commitTransaction();
    compactOffsetsEagerly();
    write(first, 2, "a=2", "c=");
    write(second, 3, "b=aborted", "d=aborted");
    first.commitTransaction();
    second.abortTransaction();
    write(first, 4, "a=", "e=aborted");
    first.abortTransaction();
    awaitCompacted(List.of("b=1", "a=2"));

    // Everything after the first record of an open transaction stays, also what is aborted.
    write(second, 5, "b=open");
    write(first, 6, "a=aborted");
    first.abortTransaction();
    write(first, -1, "f=7");
    first.commitTransaction();
    List<String> everything = List.of("b=1", "a=2", "b=open", "a=aborted", "f=7");
    for (Runnable stop : List.<Runnable>of(broker::stop, broker::kill)) {
      tick();
      stop.run();
      broker.start();
      assertEquals(List.of("b=1", "a=2"), read(partition, "read_committed"));
      assertEquals(everything, read(partition, "read_uncommitted"));
      assertEquals(2, committedOffset());
    }

    second.commitTransaction();
    List<String> committed = read(partition, "read_committed");
    assertFalse(committed.contains("a=aborted"), committed::toString);
    awaitCompacted(List.of("a=2", "b=open", "f=7"));
    Await.until(
        "only the last committed offset of the group is left",
        () -> {
          tick();
          return read(new TopicPartition("__consumer_offsets", 0), "read_uncommitted").size() == 1;
        });
    broker.kill();
    broker.start();
    assertEquals(List.of("a=2", "b=open", "f=7"), read(partition, "read_committed"));
    assertEquals(5, committedOffset());
  }

  private Producer<String, String> transactional(String id) {
    var producer =
        KafkaClients.producer(
            broker.bootstrap(), Map.of("transactional.id", id, "transaction.timeout.ms", "300000"));
    producer.initTransactions();
    return producer;
  }

  /**
   * Begins a transaction.
   *
   * @param offset of the group, -1 for none
   * @param records {@code key=value}, or {@code key=} for a tombstone
   */
  @SuppressWarnings("removal") // The group has no member whose metadata could be used.
  private void write(Producer<String, String> producer, long offset, String... records)
      throws Exception {
    producer.beginTransaction();
    for (String record : records) {
      String key = record.substring(0, 1);
      String value = record.length() == 2 ? null : record.substring(2);
      producer.send(new ProducerRecord<>(partition.topic(), 0, key, value)).get();
    }
    if (offset >= 0) {
      producer.sendOffsetsToTransaction(
          Map.of(partition, new OffsetAndMetadata(offset)), new ConsumerGroupMetadata(GROUP));
    }
  }

  private void compactOffsetsEagerly() throws Exception {
    List<AlterConfigOp> changes = new ArrayList<>();
    EAGER.forEach(
        (key, value) ->
            changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets");
    KafkaClients.get(admin.incrementalAlterConfigs(Map.of(topic, changes)).all());
  }

  /** Writes to both topics, because their last segments are not compacted. */
  private void tick() throws Exception {
    ticker.send(new ProducerRecord<>(partition.topic(), 0, TICK, "tock")).get();
    KafkaClients.get(
        admin.alterConsumerGroupOffsets(TICK, Map.of(partition, new OffsetAndMetadata(0))).all());
  }

  private void awaitCompacted(List<String> expected) {
    Await.until(
        () -> "only " + expected + " are left of " + read(partition, "read_uncommitted"),
        () -> {
          tick();
          return read(partition, "read_uncommitted").equals(expected);
        });
    assertEquals(expected, read(partition, "read_committed"));
  }

  private long committedOffset() throws Exception {
    var offsets = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata();
    return KafkaClients.get(offsets).get(partition).offset();
  }

  /** All that a consumer with this isolation level gets now, without the ticks. */
  private List<String> read(TopicPartition from, String isolationLevel) {
    Map<String, String> settings =
        Map.of("isolation.level", isolationLevel, "fetch.max.wait.ms", "10");
    try (var consumer = KafkaClients.consumer(broker.bootstrap(), settings)) {
      consumer.assign(List.of(from));
      long end = consumer.endOffsets(List.of(from)).get(from);
      List<String> records = new ArrayList<>();
      Await.until(
          "all of " + from + " is read",
          () -> {
            for (var record : consumer.poll(Duration.ofMillis(20))) {
              if (!record.key().contains(TICK)) {
                records.add(record.key() + "=" + (record.value() == null ? "" : record.value()));
              }
            }
            return consumer.position(from) >= end;
          });
      return records;
    }
  }
}
