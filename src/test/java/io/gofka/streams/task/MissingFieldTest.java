package io.gofka.streams.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import io.gofka.streams.operator.Envelope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** JSON that lacks a primitive fails in an input, and not in what the application has stored. */
class MissingFieldTest {
  record Order(long cents) {}

  record NewOrder(long cents, int pieces) {}

  private static final Topic<String, String> TEXTS = Topic.ofStrings("in");
  private static final Topic<String, Order> ORDERS = topic(Codec.json(Order.class));

  private final Streams app = Streams.named("app");
  private final Streams next = Streams.named("app");

  private static <T> Topic<String, T> topic(Codec<T> values) {
    return Topic.of("in", Codec.string(), values);
  }

  @Test
  void orderWithoutItsAmountFails() {
    app.stream(ORDERS).aggregate("totals", Aggregate.sum(Order::cents));
    var driver = TestDriver.start(app, Instant.EPOCH, 1);

    var thrown =
        assertThrows(
            GofkaException.BadData.class, () -> driver.send(TEXTS.record("a", "{\"cent\":900}")));
    assertTrue(
        thrown.getMessage().matches("(?s).*offset 0 of in-0.*\"cents\" is missing.*"),
        thrown.getMessage());
  }

  @Test
  void stateFromTheChangelogReadsANewFieldAsZeroAlsoThroughAnotherCodec() {
    app.table(ORDERS);
    app.stream(ORDERS).aggregate("last", Aggregate.last());
    var driver = TestDriver.start(app, Instant.EPOCH, 1);
    driver.send(ORDERS.record("a", new Order(900)));
    var orders = topic(Codec.json(NewOrder.class).map(order -> order, order -> order));
    var rows = next.table(orders);
    var last = next.stream(orders).aggregate("last", Aggregate.last());

    driver.restart(next);

    var expected = Optional.of(new NewOrder(900, 0));
    assertEquals(expected, driver.get(rows, "a").await().indefinitely());
    assertEquals(expected, driver.get(last, "a").await().indefinitely());
  }

  @Test
  void recordThatAnEarlierVersionHasRepartitionedReadsANewFieldAsZero() {
    app.stream(topic(Codec.json(NewOrder.class)))
        .repartition("moved")
        .map(order -> order.cents() + "/" + order.pieces())
        .to(Topic.ofStrings("out"));
    var task = new OwnedTask(app, 1, 1);
    byte[] old = OwnedTask.bytes("{\"cents\":900}");
    task.fetchValue("app.moved.repartition", "a", new Envelope.Data(1, null, old).encode());

    assertEquals(List.of("a=900/0@1"), task.output());
  }
}
