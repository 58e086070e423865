package com.example;

import static com.example.Revenue.CUSTOMERS;
import static com.example.Revenue.ORDERS;
import static com.example.Revenue.REVENUE;
import static io.gofka.client.Position.earliest;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.Revenue.Day;
import com.example.Revenue.Order;
import io.gofka.client.Gofka;
import io.gofka.testing.GofkaCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;

/** Sends, runs the application and consumes, with a real broker in the JVM of the test. */
class RevenueOnBrokerTest {
  private static final Instant NOON = Instant.parse("2025-03-01T12:00:00Z");
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Test
  void orderOfTheNextDayEndsTheDay() {
    try (var cluster = GofkaCluster.start("orders", "orders.dead", "customers", "revenue");
        var kafka = Gofka.connect(cluster.bootstrap())) {
      kafka.send(CUSTOMERS.record("c-1", "NO")).await().atMost(LIMIT);
      kafka.send(ORDERS.record("o-1", new Order("c-1", 950, NOON))).await().atMost(LIMIT);
      Instant tomorrow = NOON.plus(Duration.ofDays(1));
      kafka.send(ORDERS.record("o-2", new Order("c-1", 50, tomorrow))).await().atMost(LIMIT);

      Revenue.describe().on(kafka).start();

      var results = kafka.consume(REVENUE).group("report", earliest()).stream();
      var first = results.toUni().await().atMost(LIMIT).item();
      assertEquals("NO", first.key());
      assertEquals(new Day(LocalDate.parse("2025-03-01"), 950), first.value());
    }
  }
}
