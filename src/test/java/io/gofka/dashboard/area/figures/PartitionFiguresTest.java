package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gofka.common.TopicIdPartition;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.log.message.MeasurePartitions.Measured;
import io.gofka.log.replica.LeaderReplica.FollowerState;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PartitionFiguresTest {
  private static final UUID ORDERS = new UUID(1, 1);

  private final PartitionFigures figures = new PartitionFigures();

  private static Measured measured(UUID id, String topic, int index, long end, long bytes) {
    return new Measured(
        new TopicIdPartition(id, topic, index),
        2,
        end,
        end - 1,
        bytes + 7,
        bytes,
        List.of(new FollowerState(2, end - 1, true, true), new FollowerState(3, -1, false, false)));
  }

  @Test
  void offsetsThatAMirrorSkipsAreNoTraffic() {
    var id = new TopicIdPartition(ORDERS, "orders", 0);
    figures.measured(new Measured(id, 0, 0, 0, 0, 0, List.of()), 0);
    figures.measured(new Measured(id, 9_000, 9_000, 9_000, 61, 61, List.of()), 1_000);
    assertEquals(0, figures.section().get("orders").get(0).recordsPerSecond());
  }

  @Test
  void partitionShowsOffsetsSizesRatesAndKnownFollowers() {
    figures.measured(measured(ORDERS, "orders", 4, 100, 1_000), 0);
    figures.measured(measured(ORDERS, "orders", 4, 150, 6_000), 1_000);
    assertEquals(
        new JsonObject(
            """
            {"orders": {"4": {"start": 2, "end": 150, "hw": 149, "size": 6007,
              "in": 5000.0, "records": 50.0, "followers": {"2": 149}}}}\
            """),
        new JsonObject(RecordJson.of(figures.section()).encode()));
  }

  @Test
  void whatHasNotChangedKeepsItsObjects() {
    figures.measured(measured(ORDERS, "orders", 0, 10, 10), 0);
    figures.measured(measured(ORDERS, "orders", 1, 10, 10), 0);
    figures.measured(measured(new UUID(2, 2), "idle", 0, 5, 5), 0);
    var before = figures.section();
    figures.measured(measured(ORDERS, "orders", 0, 10, 10), 250);
    figures.measured(measured(ORDERS, "orders", 1, 11, 12), 250);
    figures.measured(measured(new UUID(2, 2), "idle", 0, 5, 5), 250);
    var after = figures.section();
    assertSame(before.get("idle"), after.get("idle"));
    assertNotSame(before.get("orders"), after.get("orders"));
    assertSame(before.get("orders").get(0), after.get("orders").get(0));
    assertEquals(
        10,
        before.get("orders").get(1).endOffset(),
        "a section that was handed out stays as it is");
  }

  @Test
  void partitionsThatTheBrokerDoesNotLeadAnyMoreDisappear() {
    figures.beginRound();
    figures.measured(measured(ORDERS, "orders", 0, 10, 10), 0);
    figures.measured(measured(ORDERS, "orders", 1, 10, 10), 0);
    figures.measured(measured(new UUID(2, 2), "gone", 0, 5, 5), 0);
    figures.endRound();
    assertEquals(3, figures.count());
    figures.beginRound();
    figures.measured(measured(ORDERS, "orders", 0, 10, 10), 0);
    figures.notLed("orders", 1);
    figures.notLed("orders", 7);
    figures.notLed("unknown", 0);
    figures.endRound();
    assertEquals(Set.of("orders"), figures.section().keySet());
    assertEquals(Set.of(0), figures.section().get("orders").keySet());
    assertEquals(1, figures.count());
    figures.notLed("orders", 0);
    assertEquals(Map.of(), figures.section());
  }

  @Test
  void topicThatWasCreatedAgainHasNoRateFromBefore() {
    figures.measured(measured(ORDERS, "orders", 0, 10, 10), 0);
    figures.measured(measured(ORDERS, "orders", 1, 10, 10), 0);
    figures.measured(measured(new UUID(3, 3), "orders", 0, 5_000, 5_000), 1_000);
    var orders = figures.section().get("orders");
    assertEquals(Set.of(0), orders.keySet());
    assertEquals(0.0, orders.get(0).recordsPerSecond());
  }
}
