package io.gofka.system.disk;

import static io.gofka.support.Hang.LONG_LIMIT;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.KafkaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs a few transactions a second, and aborts a quarter of them. Each writes values and tombstones
 * to all partitions, and an offset of {@link #GROUP} for the first partition.
 */
final class SteadyTransactions implements AutoCloseable {
  static final String GROUP = "steady";

  private static final int PAUSE_MS = 150;
  private static final int KEYS = 500;
  private static final int RECORDS_PER_PARTITION = 2;

  /** A record as a consumer must get it. The value of a tombstone is null. */
  record Written(
      TopicPartition partition, long offset, long timestampMs, String key, String value) {
    static Written of(ConsumerRecord<String, String> read) {
      var partition = new TopicPartition(read.topic(), read.partition());
      return new Written(partition, read.offset(), read.timestamp(), read.key(), read.value());
    }
  }

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Queue<Written> committed = new ConcurrentLinkedQueue<>();
  private final List<TopicPartition> partitions;
  private final Random random;
  private final Producer<String, String> producer;
  private final ConsumerGroupMetadata group;
  private volatile long committedGroupOffset;
  private volatile Exception failure;
  private long transactions;

  SteadyTransactions(String bootstrap, List<TopicPartition> partitions, Random random) {
    this.partitions = partitions;
    this.random = random;
    try (var consumer = KafkaClients.consumer(bootstrap, Map.of("group.id", GROUP))) {
      group = consumer.groupMetadata();
    }
    String limitMs = "900000"; // The longest transaction that a broker allows.
    producer =
        KafkaClients.producer(
            bootstrap,
            Map.of(
                "transactional.id", "steady",
                "transaction.timeout.ms", limitMs,
                "delivery.timeout.ms", limitMs,
                "max.block.ms", limitMs));
    producer.initTransactions();
    thread.scheduleWithFixedDelay(this::transact, 0, PAUSE_MS, MILLISECONDS);
  }

  private void transact() {
    try {
      transactions++;
      producer.beginTransaction();
      List<Written> written = write();
      producer.sendOffsetsToTransaction(
          Map.of(partitions.get(0), new OffsetAndMetadata(transactions)), group);
      if (random.nextInt(4) == 0) {
        producer.abortTransaction();
      } else {
        committed.addAll(written); // A consumer may get the records before the commit returns.
        producer.commitTransaction();
        committedGroupOffset = transactions;
      }
    } catch (ExecutionException | InterruptedException | RuntimeException e) {
      failure = e;
      thread.shutdown();
    }
  }

  private List<Written> write() throws ExecutionException, InterruptedException {
    List<ProducerRecord<String, String>> records = new ArrayList<>();
    for (TopicPartition partition : partitions) {
      for (int i = 0; i < RECORDS_PER_PARTITION; i++) {
        // High keys are rare, so their last values lie in old segments.
        String key = "key-" + random.nextInt(1 + random.nextInt(KEYS));
        String value =
            random.nextInt(8) == 0 ? null : transactions + "x".repeat(random.nextInt(200));
        records.add(new ProducerRecord<>(partition.topic(), partition.partition(), key, value));
      }
    }
    List<Future<RecordMetadata>> answers = records.stream().map(producer::send).toList();
    List<Written> written = new ArrayList<>();
    for (int i = 0; i < records.size(); i++) {
      ProducerRecord<String, String> sent = records.get(i);
      RecordMetadata answer = answers.get(i).get();
      var partition = new TopicPartition(sent.topic(), sent.partition());
      written.add(
          new Written(partition, answer.offset(), answer.timestamp(), sent.key(), sent.value()));
    }
    return written;
  }

  /** The records whose commit has begun, by offset. */
  List<Written> committed(TopicPartition partition) {
    assertNoFailure();
    return committed.stream().filter(record -> record.partition().equals(partition)).toList();
  }

  long committedGroupOffset() {
    return committedGroupOffset;
  }

  /** Waits for the end of the current transaction. */
  void finish() throws InterruptedException {
    thread.shutdown();
    assertTrue(thread.awaitTermination(LONG_LIMIT.toMillis(), MILLISECONDS), "a transaction hangs");
    assertNoFailure();
  }

  private void assertNoFailure() {
    if (failure != null) {
      throw new AssertionError("a transaction has failed", failure);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    producer.close(Duration.ZERO);
  }
}
