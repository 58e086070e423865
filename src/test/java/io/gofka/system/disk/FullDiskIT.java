package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.valuesOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.SmallDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Test;

/** All that a node has lies on one small disk that is full to the last block. */
@Needs(Need.GOFKA_AS_BROKER)
class FullDiskIT {
  private static final int DISK_BYTES = 32 << 20;
  private static final int VALUE_BYTES = 20_000;
  private static final int SENT_AT_ONCE = 20;

  private final List<String> acknowledged = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();

  @Test
  void nodeStartsReadsAndDeletesUntilItTakesRecordsAgain() throws Exception {
    Broker broker = broker();
    SmallDisk disk = SmallDisk.mount(broker.dataDir(), DISK_BYTES);
    try {
      broker.start();
      try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
        TopicPartition partition = createTopic(admin, "full");
        fill(broker, partition);
        takeTheRestOf(disk.root());
        broker.kill();
        broker.start();
        assertEquals(acknowledged, valuesInGroup(broker, partition));
        assertFalse(refused.isEmpty());
        get(
            admin
                .deleteRecords(
                    Map.of(partition, RecordsToDelete.beforeOffset(acknowledged.size() / 2)))
                .all());
        try (var producer = producer(broker)) {
          Await.until("records are taken again", () -> isTaken(producer, partition));
        }
      }
    } finally {
      unmount(broker, disk);
    }
  }

  @Test
  void topicLeavesADiskAtOnceThatOnlyProducersHaveFilled() throws Exception {
    Broker broker = broker();
    SmallDisk disk = SmallDisk.mount(broker.dataDir(), DISK_BYTES);
    try {
      broker.start();
      try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
        fill(broker, createTopic(admin, "full"));
        get(admin.deleteTopics(List.of("full")).all());
        Await.until(
            "its room is free",
            () -> Files.getFileStore(disk.root()).getUsableSpace() > DISK_BYTES / 2);
      }
    } finally {
      unmount(broker, disk);
    }
  }

  private static Broker broker() throws IOException {
    return Broker.create(
        BrokerSettings.named("full-disk")
            .with("log.segment.bytes", "1048576")
            .with("log.segment.delete.delay.ms", "" + Hang.NEVER_MS)
            .allowingInLog("ShardFailures")
            .allowingInLog("GofkaNode"));
  }

  private static void unmount(Broker broker, SmallDisk disk) {
    broker.kill();
    disk.close();
    broker.close();
  }

  /** Each record is a batch, and is sent once. */
  private static Producer<String, String> producer(Broker broker) {
    return KafkaClients.producer(
        broker.bootstrap(),
        Map.of("retries", "0", "enable.idempotence", "false", "batch.size", "0", "acks", "all"));
  }

  /** Many at once, so that a write has several batches, of which some still find room. */
  private void fill(Broker broker, TopicPartition partition) throws Exception {
    try (var producer = producer(broker)) {
      int next = 0;
      while (refused.isEmpty()) {
        List<String> values = new ArrayList<>();
        List<Future<RecordMetadata>> answers = new ArrayList<>();
        for (int i = 0; i < SENT_AT_ONCE; i++) {
          values.add(next++ + "-" + "x".repeat(VALUE_BYTES));
          answers.add(producer.send(record(partition, values.get(i))));
        }
        for (int i = 0; i < SENT_AT_ONCE; i++) {
          try {
            answers.get(i).get();
            acknowledged.add(values.get(i));
          } catch (ExecutionException failed) {
            assertTrue(failed.getCause() instanceof KafkaStorageException, failed::toString);
            refused.add(values.get(i));
          }
        }
      }
    }
  }

  private static ProducerRecord<String, String> record(TopicPartition partition, String value) {
    return new ProducerRecord<>(partition.topic(), partition.partition(), null, value);
  }

  private static void takeTheRestOf(Path disk) throws IOException {
    try (var ballast =
        Files.newByteChannel(
            disk.resolve("ballast"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      while (true) {
        ballast.write(ByteBuffer.allocate(4096));
      }
    } catch (IOException full) {
      assertTrue(Files.size(disk.resolve("ballast")) > 0, full::toString);
    }
  }

  /** As a member of a group, whose place must be written down. */
  private List<String> valuesInGroup(Broker broker, TopicPartition partition) {
    try (var consumer =
        KafkaClients.consumer(
            broker.bootstrap(), Map.of("group.id", "readers", "auto.offset.reset", "earliest"))) {
      consumer.subscribe(List.of(partition.topic()));
      List<String> values =
          new ArrayList<>(valuesOf(KafkaClients.read(consumer, acknowledged.size())));
      consumer.commitSync();
      consumer.poll(Duration.ofMillis(500)).forEach(more -> values.add(more.value()));
      return values;
    }
  }

  private static boolean isTaken(Producer<String, String> producer, TopicPartition partition)
      throws InterruptedException {
    try {
      producer.send(record(partition, "again")).get();
      return true;
    } catch (ExecutionException refused) {
      return false;
    }
  }
}
