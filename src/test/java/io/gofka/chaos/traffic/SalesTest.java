package io.gofka.chaos.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Topic;
import io.gofka.streams.TestDriver;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SalesTest {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");

  @Test
  void ordersOfTheProducersAreSummedAndAllElseIsSkipped() {
    String order = new Orders("shop-1", 600, ProducerPlan.Keys.MANY).value(7);
    JsonObject first = new JsonObject(order).getJsonArray("items").getJsonObject(0);
    var driver = TestDriver.start(Sales.describe(), Instant.parse("2026-01-01T09:00:00Z"));
    driver.send(Sales.STOCK.record(first.getString("article"), 500L));

    for (String value :
        List.of(order, "hello", "{}", "{\"items\":[]}", "{\"items\":[{}]}", order)) {
      driver.send(ORDERS.record("customer-1", value));
    }
    driver.advance(Duration.ofSeconds(20));

    assertEquals(
        List.of(
            Map.entry(
                first.getString("article"), new Sales.Sold(2 * first.getLong("count"), 500L))),
        driver.take(Sales.SALES).stream()
            .map(sold -> Map.entry(sold.key(), sold.value()))
            .toList());
  }
}
