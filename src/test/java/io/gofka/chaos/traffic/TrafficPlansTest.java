package io.gofka.chaos.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.traffic.ProducerPlan.Acks;
import io.gofka.chaos.traffic.ProducerPlan.Keys;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What demo clients send, how fast, and what is refused. */
class TrafficPlansTest {
  @ParameterizedTest
  @ValueSource(ints = {Orders.LEAST_BYTES, 121, 200, 600, 5_000})
  void orderIsJsonOfExactlyTheWantedSize(int size) {
    Orders orders = new Orders("a-producer-with-a-long-name", size, Keys.MANY);
    for (long number : new long[] {0, 1, 4_711, 123_456_789}) {
      String value = orders.value(number);
      assertEquals(size, value.length(), value);
      assertEquals(
          orders.key(number).orElseThrow(), new JsonObject(value).getString("customer"), value);
    }
  }

  @Test
  void keysAreManyOneOrNone() {
    Set<String> many = new HashSet<>();
    Orders orders = new Orders("shop", 200, Keys.MANY);
    for (long number = 0; number < 20_000; number++) {
      many.add(orders.key(number).orElseThrow());
    }
    assertEquals(1_000, many.size());
    Orders one = new Orders("shop", 200, Keys.ONE);
    assertEquals(one.key(1), one.key(2));
    assertTrue(new Orders("shop", 200, Keys.NONE).key(1).isEmpty());
  }

  @Test
  void paceIsExactInTheLongRunAndDoesNotCatchUpAfterAPause() {
    Pace pace = new Pace(333, 0);
    int sent = 0;
    for (long nowMs = 0; nowMs <= 10_000; nowMs += 7) {
      sent += pace.due(nowMs);
    }
    assertEquals(3_330, sent, 3);
    assertTrue(pace.due(100_000) <= 333 / 2 + 1);
  }

  @Test
  void whatCouldHurtTheMachineIsRefused() {
    assertRefused(() -> producer("shop", 0, 600), "from 1 to 10000, not 0");
    assertRefused(() -> producer("shop", 10_001, 600), "rate");
    assertRefused(() -> producer("shop", 10, 10), "size");
    assertRefused(() -> producer("shop", 10_000, 10_000), "at most 10000000 bytes");
    assertRefused(() -> producer("a name", 10, 600), "“a name” is no name for a producer");
    assertRefused(() -> producer("", 10, 600), "letters");
    assertRefused(() -> new GroupPlan("billing", List.of(), 1, 0, true), "needs a topic");
    assertRefused(() -> new GroupPlan("billing", List.of("orders"), 51, 0, true), "members");
    assertRefused(() -> Acks.of("2"), "0, 1 or all");
    assertRefused(() -> ProducerPlan.keys("some"), "none, many or one");
    assertRefused(() -> GroupPlan.fromStart("middle"), "earliest or latest");
  }

  private static void producer(String id, long rate, long size) {
    new ProducerPlan(id, "orders", rate, size, Keys.MANY, Acks.ALL);
  }

  private static void assertRefused(org.junit.jupiter.api.function.Executable plan, String why) {
    String message = assertThrows(Refused.class, plan).getMessage();
    assertTrue(message.contains(why), message);
  }
}
