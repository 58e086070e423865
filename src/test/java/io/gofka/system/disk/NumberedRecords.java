package io.gofka.system.disk;

import io.gofka.support.Hang;
import io.gofka.system.KafkaClients;
import io.gofka.system.TopicReader;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Sends records whose keys count up, and compares a topic with those that were acknowledged. */
final class NumberedRecords {
  static final int PARTITIONS = 20;

  /** Above the size from which a log syncs its own segment, in place of the journal. */
  private static final int LARGE_BYTES = 140_000;

  private static final int LARGE_EVERY = 200;

  record Place(int partition, long offset) {
    static Place of(ConsumerRecord<?, ?> record) {
      return new Place(record.partition(), record.offset());
    }
  }

  private final String topic;
  private final int partitionCount;
  private final Map<Integer, Place> acknowledged = new ConcurrentHashMap<>();
  private int nextNumber;

  NumberedRecords(String topic) {
    this(topic, PARTITIONS);
  }

  NumberedRecords(String topic, int partitionCount) {
    this.topic = topic;
    this.partitionCount = partitionCount;
  }

  /** Waits for the answers, and returns the place of each number. For one thread. */
  Map<Integer, Place> send(Producer<String, String> producer, int count)
      throws ExecutionException, InterruptedException {
    return send(producer, count, _ -> null);
  }

  /** Sends a record to each partition, and expects these records. */
  void sendToAllPartitions(Producer<String, String> producer)
      throws ExecutionException, InterruptedException {
    expect(send(producer, partitionCount, index -> index));
  }

  /**
   * @param partitionOf null lets the key decide
   */
  private Map<Integer, Place> send(
      Producer<String, String> producer, int count, IntFunction<Integer> partitionOf)
      throws ExecutionException, InterruptedException {
    Map<Integer, Future<RecordMetadata>> answers = new HashMap<>();
    for (int i = 0; i < count; i++) {
      int number = nextNumber++;
      var record = new ProducerRecord<>(topic, partitionOf.apply(i), "" + number, value(number));
      answers.put(number, producer.send(record));
    }
    Map<Integer, Place> places = new HashMap<>();
    for (var answer : answers.entrySet()) {
      RecordMetadata stored = answer.getValue().get();
      places.put(answer.getKey(), new Place(stored.partition(), stored.offset()));
    }
    return places;
  }

  private static String value(int number) {
    return number + "x".repeat(number % LARGE_EVERY == 0 ? LARGE_BYTES : number % 300);
  }

  void expect(Map<Integer, Place> places) {
    acknowledged.putAll(places);
  }

  Map<Integer, Place> acknowledged() {
    return acknowledged;
  }

  /**
   * @param lost the acknowledged records that are not at their offsets
   * @param unexpected the records that are duplicates, aborted or changed
   */
  record Differences(List<Place> lost, List<Place> unexpected) {
    static final Differences NONE = new Differences(List.of(), List.of());
  }

  /** Reads the topic with {@code read_committed}, after the last record was sent. */
  Differences compare(String bootstrap) {
    Map<Integer, Place> unread = new HashMap<>(acknowledged);
    List<Place> unexpected = new ArrayList<>();
    List<TopicPartition> partitions = TopicReader.partitionsOf(topic, partitionCount);
    try (var uncommitted = KafkaClients.consumer(bootstrap, Map.of());
        var reader =
            KafkaClients.consumer(bootstrap, Map.of("isolation.level", "read_committed"))) {
      // Not the last stable offsets: a transaction that stays open must fail the test.
      Map<TopicPartition, Long> ends = uncommitted.endOffsets(partitions, Hang.LIMIT);
      reader.assign(partitions);
      Await.until(
          topic + " is read up to " + ends,
          () -> {
            for (var record : reader.poll(Duration.ofMillis(100))) {
              int number = Integer.parseInt(record.key());
              if (!record.value().equals(value(number))
                  || !unread.remove(number, Place.of(record))) {
                unexpected.add(Place.of(record));
              }
            }
            return partitions.stream().allMatch(each -> reader.position(each) >= ends.get(each));
          });
    }
    return new Differences(List.copyOf(unread.values()), unexpected);
  }
}
