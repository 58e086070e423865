package com.example;

import static io.gofka.streams.Aggregate.sum;
import static io.gofka.streams.Windows.daily;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.time.ZoneOffset.UTC;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.Streams;
import java.time.Instant;
import java.time.LocalDate;

/** Sums a shop's orders by the country of the customer and by the day. */
public final class Revenue {
  record Order(String customer, long cents, Instant at) {}

  record Sale(String country, long cents) {}

  record Day(LocalDate date, long cents) {}

  static final Topic<String, Order> ORDERS =
      Topic.of("orders", Codec.string(), Codec.json(Order.class));

  /** The country of each customer. */
  static final Topic<String, String> CUSTOMERS = Topic.ofStrings("customers");

  /** By country. */
  static final Topic<String, Day> REVENUE =
      Topic.of("revenue", Codec.string(), Codec.json(Day.class));

  private Revenue() {}

  static Streams describe() {
    Streams app = Streams.named("revenue").onFailure(FailurePolicy.deadLetter("orders.dead"));
    // For a quick result. Leave it out in production: by default, a later order closes the day.
    app.idleAfter(ofSeconds(10));
    GlobalTable<String, String> countries = app.globalTable(CUSTOMERS);
    app.stream(ORDERS, Order::at)
        .grace(ofMinutes(5))
        .leftJoin(countries, Order::customer, Revenue::sale)
        .withCodec(Codec.json(Sale.class))
        .keyBy("by-country", Sale::country, Codec.string())
        .aggregate("days", daily(UTC), sum(Sale::cents))
        .results()
        .map(day -> new Day(LocalDate.ofInstant(day.start(), UTC), day.value()))
        .to(REVENUE);
    return app;
  }

  private static Sale sale(Order order, String country) {
    return new Sale(country == null ? "unknown" : country, order.cents());
  }

  public static void main(String[] args) {
    String bootstrap = System.getenv().getOrDefault("GOFKA_BOOTSTRAP", "localhost:9092");
    try (Gofka kafka = Gofka.connect(bootstrap)) {
      // At Ctrl-C the instance commits and leaves its group, so that others take over at once.
      Runtime.getRuntime().addShutdownHook(new Thread(kafka::close));
      describe().on(kafka).start().closed().await().indefinitely();
    }
  }
}
