package io.gofka.system.backup;

import static io.gofka.streams.Aggregate.count;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.backup.Orders.PARTITIONS;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.system.KafkaClients;
import io.gofka.system.TopicReader;
import io.gofka.system.clients.StreamsApplication;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.Await;
import io.gofka.system.process.TestFolders;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;

/**
 * A running application that repartitions the {@link Orders} by customer, and counts them exactly
 * once. It starts without local state. It also writes a receipt for each counted order, because a
 * doubled order would hide a skipped order in a count.
 */
final class OrderCount implements AutoCloseable {
  static final String KAFKA_STREAMS = "shop";
  static final String GOFKA_STREAMS = "market";

  private final Side cluster;
  private final String name;
  private final Runnable stop;
  private final List<Throwable> failures;

  private OrderCount(Side cluster, String name, Runnable stop, List<Throwable> failures) {
    this.cluster = cluster;
    this.name = name;
    this.stop = stop;
    this.failures = failures;
  }

  static void createTopics(Side cluster, String name) throws Exception {
    cluster.createTopic(receipts(name), PARTITIONS, Map.of());
    cluster.createTopic(counts(name), PARTITIONS, Map.of());
  }

  private static String receipts(String name) {
    return "receipts-of-" + name;
  }

  private static String counts(String name) {
    return "counts-of-" + name;
  }

  static OrderCount withKafkaStreams(Side cluster) {
    var settings = new Properties();
    settings.put("bootstrap.servers", cluster.bootstrap());
    settings.put("application.id", KAFKA_STREAMS);
    settings.put("processing.guarantee", "exactly_once_v2");
    settings.put("state.dir", TestFolders.create("streams-state").toString());
    settings.put("repartition.purge.interval.ms", "200"); // So that start offsets move in a round.
    KafkaStreams streams = StreamsApplication.create(settings, OrderCount::describe);
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    streams.setUncaughtExceptionHandler(
        failure -> {
          failures.add(failure);
          return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
    streams.start();
    Runnable stop = () -> assertTrue(streams.close(CloseOptions.timeout(LIMIT)), "it has stopped");
    return new OrderCount(cluster, KAFKA_STREAMS, stop, failures);
  }

  private static void describe(StreamsBuilder builder) {
    KStream<String, String> byCustomer =
        builder.<String, String>stream(Orders.TOPIC)
            .map((id, customer) -> KeyValue.pair(customer, id))
            .repartition(Repartitioned.as("by-customer"));
    byCustomer.to(receipts(KAFKA_STREAMS));
    byCustomer
        .groupByKey()
        .count(Materialized.as("counts"))
        .toStream()
        .mapValues(count -> Long.toString(count))
        .to(counts(KAFKA_STREAMS));
  }

  static OrderCount withGofkaStreams(Side cluster) {
    Streams app = Streams.named(GOFKA_STREAMS);
    KeyedStream<String, String> byCustomer =
        app.stream(Topic.ofStrings(Orders.TOPIC))
            .mapWithKey((id, customer) -> customer + ":" + id)
            .withCodec(Codec.string())
            .keyBy("by-customer", order -> order.substring(0, order.indexOf(':')), Codec.string());
    byCustomer
        .map(order -> order.substring(order.indexOf(':') + 1))
        .to(Topic.ofStrings(receipts(GOFKA_STREAMS)));
    byCustomer
        .aggregate("counts", count())
        .map(count -> Long.toString(count), Codec.string())
        .to(Topic.ofStrings(counts(GOFKA_STREAMS)));
    Gofka client = Gofka.connect(cluster.bootstrap());
    RunningStreams running = app.on(client).start();
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    running.closed().subscribe().with(closed -> {}, failures::add);
    return new OrderCount(cluster, GOFKA_STREAMS, client::close, failures);
  }

  /** Waits until the receipts of these orders are committed. */
  void awaitCounted(List<ProducerRecord<String, String>> orders) {
    List<String> ids = orders.stream().map(ProducerRecord::key).toList();
    try (var reader = TopicReader.committed(cluster.bootstrap(), receipts(name), PARTITIONS)) {
      Await.until(
          () -> name + " counts " + ids + "; its failures: " + failures,
          () -> KafkaClients.valuesOf(reader.poll()).containsAll(ids));
    }
  }

  /** Compares the results of an application that has stopped with the cluster's orders. */
  static void assertResults(Side cluster, String name, Guarantee guarantee) {
    List<Side.Seen> orders = cluster.read(Orders.TOPIC, "read_committed");
    Map<String, Long> expected =
        orders.stream().collect(groupingBy(Side.Seen::value, TreeMap::new, counting()));
    Map<String, Long> actual = new TreeMap<>();
    cluster
        .read(counts(name), "read_committed")
        .forEach(count -> actual.put(count.key(), Long.valueOf(count.value())));
    assertAll(
        () ->
            assertTrue(
                expected.keySet().stream()
                    .allMatch(
                        it -> guarantee.allowsCount(expected.get(it), actual.getOrDefault(it, 0L))),
                () ->
                    "With %s, %s has counted %s, and the orders are %s"
                        .formatted(guarantee.text(), name, actual, expected)),
        () ->
            guarantee.assertResults(
                "receipts of " + name,
                orders.stream().map(Side.Seen::key).toList(),
                cluster.read(receipts(name), "read_committed").stream()
                    .map(Side.Seen::value)
                    .toList()));
  }

  @Override
  public void close() {
    stop.run();
  }
}
