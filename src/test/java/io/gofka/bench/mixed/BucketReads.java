package io.gofka.bench.mixed;

import io.gofka.system.process.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads each record of a tiered topic after it has left the leader's disk. From time to time it
 * deletes old records, so that the bucket stays small.
 */
final class BucketReads implements Work {
  /** The load waits while more records than this haven't come back from the bucket. */
  private static final int MAX_BACKLOG = 20 * NumberedWriter.RECORDS_PER_TURN;

  private static final int TURNS_BETWEEN_READS = 3;
  private static final int TURNS_BETWEEN_DELETIONS = 10;

  private final Clients clients;
  private final AdminCalls admin;
  private final AdminCalls deleting;
  private final Written written;
  private final OrderCheck check;
  private final Map<TopicPartition, Long> readUpTo = new HashMap<>();
  private Map<TopicPartition, Long> nextDeletion = Map.of();

  /**
   * @param deleting for the cluster in which the topic is written; a mirror follows its source
   */
  BucketReads(Clients clients, AdminCalls admin, AdminCalls deleting, Written written) {
    this.clients = clients;
    this.admin = admin;
    this.deleting = deleting;
    this.written = written;
    this.check = new OrderCheck(written);
    written.partitions().forEach(partition -> readUpTo.put(partition, 0L));
  }

  @Override
  public void turn(long number) {
    if (number % TURNS_BETWEEN_READS == 0) {
      readUntilBacklogIs(MAX_BACKLOG);
    }
    if (number % TURNS_BETWEEN_DELETIONS == 0) {
      if (!nextDeletion.isEmpty()) {
        deleting.deleteRecordsBefore(nextDeletion);
      }
      nextDeletion = check.positions();
    }
  }

  @Override
  public void finish() {
    readUntilBacklogIs(0);
    check.requireAcknowledgedOffsets();
  }

  private void readUntilBacklogIs(int records) {
    Await.slowlyUntil(
        () -> check.missing() + " records of " + written.topic() + " come from the bucket",
        Clients.LIMIT,
        () -> {
          readBelow(admin.offsets(written.partitions(), OffsetSpec.earliestLocal()));
          return check.missing() <= records;
        });
  }

  /** Takes a new consumer, because an old consumer has fetched ahead from the leader's disk. */
  private void readBelow(Map<TopicPartition, Long> ends) {
    List<TopicPartition> behind =
        written.partitions().stream().filter(it -> readUpTo.get(it) < ends.get(it)).toList();
    if (behind.isEmpty()) {
      return;
    }
    try (var consumer = clients.consumer(Map.of("auto.offset.reset", "none"))) {
      consumer.assign(behind);
      behind.forEach(partition -> consumer.seek(partition, readUpTo.get(partition)));
      Clients.pollUntil(
          () -> "the records below " + ends + " arrive; the consumer is at " + check.positions(),
          () -> consumer.paused().containsAll(behind),
          () -> poll(consumer, ends));
    } catch (KafkaException failed) {
      throw new AssertionError("the records from " + readUpTo + " on can't be read", failed);
    }
    behind.forEach(partition -> readUpTo.put(partition, ends.get(partition)));
  }

  /** Pauses each partition at its end. */
  private void poll(Consumer<String, String> consumer, Map<TopicPartition, Long> ends) {
    for (ConsumerRecord<String, String> record : consumer.poll(Reader.POLL)) {
      if (record.offset() < ends.get(new TopicPartition(record.topic(), record.partition()))) {
        check.onRecord(record);
      }
    }
    consumer.pause(
        consumer.assignment().stream()
            .filter(it -> consumer.position(it) >= ends.get(it))
            .toList());
  }
}
