package guide.streams;

import static io.gofka.streams.Aggregate.*;
import static io.gofka.streams.Windows.*;
import static java.time.Duration.*;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.*;
import io.gofka.streams.*;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShopTest extends Shop {
  static void define(Streams app) {
    app.stream(ORDERS)
        .grace(ofSeconds(5))
        .keyBy("by-customer", Order::customer, Codec.string())
        .aggregate("hourly", tumbling(ofHours(1)), sum(Order::cents))
        .results()
        .map(Window::value)
        .to(TOTALS);
  }

  @Test
  void hourIsSummedWhenItIsOver() {
    var app = Streams.named("shop");
    define(app);
    var driver = TestDriver.start(app, Instant.parse("2026-01-01T09:00:00Z"));

    driver.send(ORDERS.record("o-1", new Order("o-1", "customer-7", 950)));
    driver.restart(app); // the state comes back from its changelog
    driver.send(ORDERS.record("o-2", new Order("o-2", "customer-7", 50)));
    assertEquals(List.of(), driver.take(TOTALS));

    driver.advance(ofMinutes(61));
    assertEquals(1_000, driver.take(TOTALS).get(0).value());
  }

  @Test
  void examplesThatBuildOnEachOtherAreOneApplication() {
    var app = Streams.named("shop");
    new Describing().describe(app, order -> Uni.createFrom().item(99));
    var driver = TestDriver.start(app, Instant.parse("2026-01-01T09:00:00Z"));

    driver.send(ORDERS.record("o-1", new Order("o-1", "customer-7", 1_000_000)));
    driver.advance(ofDays(31));

    assertEquals(
        List.of(
            "check this order",
            "has become a gold customer",
            "large order of customer-7",
            "not paid",
            "silent after 1 orders",
            "unknown customer customer-7"),
        driver.take(NOTES).stream().map(note -> note.value()).sorted().toList());
  }
}
