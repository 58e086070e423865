package io.gofka.system.streams;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static java.time.temporal.ChronoUnit.HOURS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.support.Seeds;
import io.smallrye.mutiny.Multi;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Sends 48 hours of old orders to {@link Sales}, and compares the results with plain sums. */
final class SalesLoad implements AutoCloseable {
  static final int ORDERS = 60_000;
  static final int ORDERS_PER_HOUR = ORDERS / 48;

  private static final int CUSTOMERS = 20;

  private record Hour(String customer, Instant start) {
    static Hour of(KafkaRecord<String, Long> record) {
      return new Hour(record.key(), record.timestamp().truncatedTo(HOURS));
    }
  }

  private final Gofka kafka;
  private final Random random = new Random(Seeds.single(1));
  private final Instant start = Instant.now().minus(72, HOURS).truncatedTo(HOURS);
  private final Map<Hour, Long> expected = new HashMap<>();
  private int sent;

  SalesLoad(String bootstrap) {
    kafka = Gofka.connect(bootstrap);
    create(Sales.ORDERS, 4);
    create(Sales.TEN_MINUTES, 3);
    Stream.of(Sales.HOURS, Sales.LATE_ORDERS, Sales.LATE_SUMS).forEach(topic -> create(topic, 1));
  }

  private void create(Topic<?, ?> topic, int partitions) {
    kafka.admin().ensureTopic(topic.name(), partitions).await().atMost(LIMIT);
  }

  /** Sends the next orders, in the order of their timestamps. */
  void sendUpTo(int count) {
    List<NewRecord> orders = new ArrayList<>();
    for (; sent < count; sent++) {
      String customer = "customer-" + random.nextInt(CUSTOMERS);
      long cents = random.nextLong(1, 10_000);
      expected.merge(new Hour(customer, next().truncatedTo(HOURS)), cents, Long::sum);
      orders.add(Sales.ORDERS.record("order-" + sent, customer + " " + cents).timestamp(next()));
    }
    kafka.sendAll(Multi.createFrom().iterable(orders)).collect().last().await().atMost(LIMIT);
  }

  int sent() {
    return sent;
  }

  /** The timestamp of the next order. */
  Instant next() {
    return start.plus(Duration.ofHours(sent).dividedBy(ORDERS_PER_HOUR));
  }

  /** Whether the topic has a window of any customer that ends after this time. */
  boolean hasReached(Topic<String, Long> topic, Instant time) {
    return read(topic).anyMatch(result -> result.timestamp().isAfter(time));
  }

  /** Whether these topics have at least all the cents that were sent. */
  boolean isAllIn(List<Topic<String, Long>> topics) {
    return topics.stream().flatMap(this::read).mapToLong(KafkaRecord::value).sum()
        >= expected.values().stream().mapToLong(Long::longValue).sum();
  }

  void assertNothingIsLate() {
    List<KafkaRecord<String, Long>> late = late().toList();
    assertEquals(0, late.size(), () -> "late records, such as " + late.get(0));
  }

  /** Each hour has at most one result, which has all cents that aren't reported as late. */
  void assertEachOrderCountsOnceOrIsLate() {
    Map<Hour, Long> actual = new HashMap<>();
    read(Sales.HOURS)
        .forEach(
            result ->
                assertEquals(null, actual.put(Hour.of(result), result.value()), result::toString));
    late().forEach(record -> actual.merge(Hour.of(record), record.value(), Long::sum));
    assertEquals(48 * CUSTOMERS, expected.size());
    assertEquals(expected.keySet(), actual.keySet());
    expected.forEach((hour, cents) -> assertEquals(cents, actual.get(hour), hour::toString));
  }

  private Stream<KafkaRecord<String, Long>> late() {
    return Stream.concat(read(Sales.LATE_ORDERS), read(Sales.LATE_SUMS));
  }

  Stream<KafkaRecord<String, Long>> read(Topic<String, Long> topic) {
    return kafka
        .read(topic, earliest(), latest())
        .collect()
        .asList()
        .await()
        .atMost(LIMIT)
        .stream();
  }

  @Override
  public void close() {
    kafka.close();
  }
}
