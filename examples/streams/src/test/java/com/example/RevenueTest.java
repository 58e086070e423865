package com.example;

import static com.example.Revenue.CUSTOMERS;
import static com.example.Revenue.ORDERS;
import static com.example.Revenue.REVENUE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.Revenue.Day;
import com.example.Revenue.Order;
import io.gofka.client.Topic;
import io.gofka.streams.TestDriver;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the application without a broker, with a clock that the test moves. */
class RevenueTest {
  private static final Instant NOON = Instant.parse("2025-03-01T12:00:00Z");
  private static final LocalDate TODAY = LocalDate.parse("2025-03-01");

  private final TestDriver driver = TestDriver.start(Revenue.describe(), NOON);

  @Test
  void countryIsSummedWhenTheDayIsOver() {
    driver.send(CUSTOMERS.record("c-1", "NO"));
    driver.send(CUSTOMERS.record("c-2", "NO"));
    driver.send(ORDERS.record("o-1", new Order("c-1", 950, NOON)));
    driver.restart(Revenue.describe());
    driver.send(ORDERS.record("o-2", new Order("c-2", 50, NOON)));
    assertEquals(List.of(), results());

    driver.advance(Duration.ofHours(13));

    assertEquals(List.of(Map.entry("NO", new Day(TODAY, 1_000))), results());
  }

  @Test
  void orderThatIsNoJsonBecomesADeadLetter() {
    driver.send(Topic.ofStrings("orders").record("o-1", "two books"));

    assertEquals("two books", driver.take(Topic.ofStrings("orders.dead")).get(0).value());
  }

  private List<Map.Entry<String, Day>> results() {
    return driver.take(REVENUE).stream().map(day -> Map.entry(day.key(), day.value())).toList();
  }
}
