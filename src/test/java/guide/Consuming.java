package guide;

import static io.gofka.client.Position.*;

import io.gofka.client.*;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

class Consuming extends Shop {
  static void blocking(Gofka kafka, OrderTable table) {
    kafka
        .consume(ORDERS)
        .group("archive", earliest())
        .startBlocking(record -> table.save(record.value()));
  }

  static RunningConsumer several(Gofka kafka, OrderTable table, List<Bill> bills) {
    return kafka
        .consume(List.of(ORDERS, BILLS))
        .group("audit", earliest())
        .startBlocking(
            record -> {
              if (record.value() instanceof Order order) table.save(order);
              if (record.value() instanceof Bill bill) bills.add(bill);
            });
  }

  static void replay(RunningConsumer consumer) {
    var partition = new TopicPartition("orders", 0);
    consumer.pausePartitions(Set.of(partition));
    consumer.seek(partition, ago(Duration.ofHours(1)));
    consumer.resumePartitions(Set.of(partition));
  }

  static List<FailurePolicy> pauses() {
    FailurePolicy patient =
        FailurePolicy.retryForever().backoff(Duration.ofSeconds(1), Duration.ofMinutes(10));
    FailurePolicy choosy =
        FailurePolicy.deadLetter("orders.dead")
            .backoff(
                (attempt, failure) ->
                    Duration.ofSeconds(failure instanceof TimeoutException ? 60 : attempt));
    return List.of(patient, choosy);
  }

  static void concurrent(Gofka kafka, Payments payments) {
    kafka
        .consume(ORDERS)
        .group("billing", earliest())
        .concurrency(64)
        .start(record -> payments.charge(record.value()));
  }

  static void batches(Gofka kafka, OrderTable table) {
    kafka
        .consume(ORDERS)
        .group("archive", earliest())
        .batches(500, Duration.ofSeconds(1))
        .startBlocking(batch -> table.saveAll(batch.stream().map(KafkaRecord::value).toList()));
  }

  static void deadLetters(Gofka kafka, Payments payments) {
    kafka
        .consume(ORDERS)
        .group("billing", earliest())
        .onFailure(
            FailurePolicy.deadLetter("orders.dead").retries(5).noRetriesFor(InvalidOrder.class))
        .start(record -> payments.charge(record.value()));
  }

  static Uni<Long> sendBack(Gofka kafka) {
    var dead = Topic.of("orders.dead", Codec.bytes(), Codec.bytes());
    var orders = Topic.of("orders", Codec.bytes(), Codec.bytes());
    Uni<Long> count =
        kafka
            .sendAll(
                kafka
                    .read(dead, earliest(), latest())
                    .filter(
                        record ->
                            record.header("dead-letter-reason").orElse("").contains("timeout"))
                    .map(
                        record ->
                            orders.record(record.key(), record.value()).headers(record.headers())))
            .collect()
            .with(Collectors.counting());
    return count;
  }

  static void events(Gofka kafka, Prices prices, Pager pager) {
    kafka
        .consume(ORDERS)
        .group("pricing", earliest())
        .instanceId(System.getenv("HOSTNAME"))
        .onEvent(
            event -> {
              if (event instanceof ConsumerEvent.Revoked revoked)
                prices.forget(revoked.partitions());
              if (event instanceof ConsumerEvent.Stuck) pager.call(event.toString());
            })
        .start(record -> prices.update(record.partition(), record.value()));
  }

  static Multi<Order> byHand(Gofka kafka) {
    Multi<Order> bigOrders =
        kafka.consume(ORDERS).group("alerts", latest()).stream()
            .invoke(Delivery::ack) // before it is handled: at most once
            .map(delivery -> delivery.item().value())
            .filter(order -> order.cents() > 100_000);
    return bigOrders;
  }

  static void pattern(Gofka kafka, OrderTable table) {
    kafka
        .consume(Pattern.compile("orders-.*"), Codec.string(), Codec.json(Order.class))
        .group("archive", earliest())
        .startBlocking(record -> table.save(record.value()));
  }

  /** A program that runs until it is interrupted, or the consumer fails. */
  static void service(OrderTable table) {
    try (var kafka = Gofka.connect("localhost:9092")) {
      Runtime.getRuntime().addShutdownHook(new Thread(kafka::close));
      kafka
          .consume(ORDERS)
          .group("archive", earliest())
          .startBlocking(record -> table.save(record.value()))
          .closed()
          .await()
          .indefinitely();
    }
  }
}
