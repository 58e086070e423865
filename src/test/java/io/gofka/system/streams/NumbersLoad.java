package io.gofka.system.streams;

import static io.gofka.system.streams.NumbersApplication.ACCOUNTS;
import static io.gofka.system.streams.NumbersApplication.ECHOES;
import static io.gofka.system.streams.NumbersApplication.END;
import static io.gofka.system.streams.NumbersApplication.NUMBERS;
import static io.gofka.system.streams.NumbersApplication.RATED;
import static io.gofka.system.streams.NumbersApplication.RATES;
import static io.gofka.system.streams.NumbersApplication.RATE_KEYS;
import static io.gofka.system.streams.NumbersApplication.WINDOWS;
import static io.gofka.system.streams.NumbersApplication.WINDOW_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes the input of {@link NumbersApplication} with Kafka's own clients, and compares each record
 * of its output with what plain loops compute.
 */
final class NumbersLoad implements AutoCloseable {
  private static final int PARTITIONS = 6;

  /** The key of a number is its remainder, so each key's echoes must come in steps of this size. */
  private static final int KEYS = 997;

  private final Producer<String, String> producer;
  private final Consumer<String, String> consumer;
  private final AtomicReference<Exception> sendFailure = new AtomicReference<>();

  private final long[] totals = new long[ACCOUNTS];
  private final long[] echoesOfKey = new long[KEYS];

  /** The sums of the windows whose result hasn't come yet. */
  private final Map<String, Long> openWindows = new HashMap<>();

  private final Map<String, String> rated = new HashMap<>();
  private long sent;
  private long echoed;
  private int rate;

  NumbersLoad(String bootstrap, int replicas) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      List<NewTopic> topics =
          Stream.of(NUMBERS, RATES, ECHOES, WINDOWS, RATED)
              .map(name -> new NewTopic(name, PARTITIONS, (short) replicas))
              .toList();
      KafkaClients.get(admin.createTopics(topics).all());
      List<String> names = topics.stream().map(NewTopic::name).toList();
      Await.until(
          "the topics are known",
          () -> KafkaClients.get(admin.describeTopics(names).allTopicNames()) != null);
    }
    // With more in flight, a first batch that a new leader refuses can be overtaken by the second.
    producer =
        KafkaClients.producer(bootstrap, Map.of("max.in.flight.requests.per.connection", "1"));
    consumer =
        KafkaClients.consumer(
            bootstrap, Map.of("isolation.level", "read_committed", "max.poll.records", "10000"));
    consumer.assign(
        Stream.of(ECHOES, WINDOWS, RATED)
            .flatMap(
                topic -> IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition(topic, i)))
            .toList());
  }

  /** Changes all rates, and sends the next numbers. Doesn't wait for the brokers. */
  void send(int count) {
    rate++;
    IntStream.range(0, RATE_KEYS)
        .forEach(key -> send(new ProducerRecord<>(RATES, "" + key, rateOf(key))));
    for (long end = sent + count; sent < end; sent++) {
      int account = (int) (sent % ACCOUNTS);
      totals[account] += sent;
      openWindows.merge(account + "@" + (sent - sent % WINDOW_MS), sent, Long::sum);
      send(new ProducerRecord<>(NUMBERS, "" + sent % KEYS, "" + sent));
    }
  }

  /** Moves the time of each partition behind all windows. */
  void sendEnd() {
    IntStream.range(0, PARTITIONS)
        .forEach(i -> send(new ProducerRecord<>(NUMBERS, i, "end", "" + END)));
  }

  private void send(ProducerRecord<String, String> record) {
    var _ = producer.send(record, (stored, failure) -> sendFailure.compareAndSet(null, failure));
  }

  private String rateOf(long key) {
    return key + "/" + rate;
  }

  /** Numbers that were sent, and whose echo hasn't been read. */
  long lag() {
    return sent - echoed;
  }

  /** Reads what has been committed since the last call. Fails at the first wrong record. */
  void read() {
    assertNull(sendFailure.get());
    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(20))) {
      switch (record.topic()) {
        case ECHOES -> {
          int key = Integer.parseInt(record.key());
          assertEquals(
              key + KEYS * echoesOfKey[key]++, Long.parseLong(record.value()), record::toString);
          echoed++;
        }
        case WINDOWS ->
            assertEquals(
                openWindows.remove(record.key()), Long.valueOf(record.value()), record::toString);
        default -> rated.put(record.key(), record.value());
      }
    }
  }

  /** Whether all that is expected has come. */
  boolean isComplete() {
    return lag() == 0 && openWindows.isEmpty() && isJoinUpToDate();
  }

  /** Whether it shows the last totals and rates. */
  boolean isJoinUpToDate() {
    return wrongRows() == 0;
  }

  /** Whether all committed output has been read. */
  boolean isAtEnd() {
    return consumer.endOffsets(consumer.assignment()).entrySet().stream()
        .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
  }

  private long wrongRows() {
    return IntStream.range(0, ACCOUNTS)
        .filter(
            i -> !(totals[i] + " at " + rateOf(totals[i] % RATE_KEYS)).equals(rated.get("" + i)))
        .count();
  }

  @Override
  public String toString() {
    return "%s of %s echoes, %s windows without a result, %s rows of the join not up to date"
        .formatted(echoed, sent, openWindows.size(), wrongRows());
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
    consumer.close();
  }
}
