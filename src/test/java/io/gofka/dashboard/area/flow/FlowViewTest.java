package io.gofka.dashboard.area.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.group.GroupWorld;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FlowViewTest {
  private final GroupWorld world = new GroupWorld().topic("orders", 2).topic("clicks", 100);

  private FlowView view(String topic) {
    return new FlowView(
        world.cluster, new GroupLags(world.cluster), Optional.ofNullable(topic), false);
  }

  @Test
  void withoutAChoiceTheBusiestTopicIsShown() {
    world.rate(5).log("clicks", 7, 0, 10).rate(50).log("orders", 0, 0, 10);
    FlowView view = view(null);
    assertEquals("orders", view.show().getString("topic"));
    assertEquals(
        new JsonArray().add("orders"),
        world.cluster.interests.get("samples").getJsonArray("topics"));
    view.close();
    assertTrue(world.cluster.interests.isEmpty());
  }

  @Test
  void topicWithMostDemoProducersIsShownBeforeTheBusiestTopic() {
    world.rate(50).log("clicks", 7, 0, 10).rate(5).log("orders", 0, 0, 10);
    FlowView openedLongBefore = view(null);
    openedLongBefore.show();
    world.pass(60_000);
    FlowView openedJustBefore = view(null);
    assertEquals("clicks", openedJustBefore.show().getString("topic"));
    world.section(
        "clients",
        new JsonObject(
            """
            {"producers": {"shop-1": {"topic": "orders"}, "shop-2": {"topic": "orders"},
                           "web": {"topic": "clicks"}}}"""));
    assertEquals("clicks", openedLongBefore.show().getString("topic"));
    assertEquals("orders", openedJustBefore.show().getString("topic"));
    assertEquals("orders", view(null).show().getString("topic"));
  }

  @Test
  void topicOfTheSchemaRegistryIsShownOnlyByChoice() {
    world.topic("_schemas", 1);
    assertEquals("clicks", view(null).show().getString("topic"));
    assertEquals("_schemas", view("_schemas").show().getString("topic"));
  }

  @Test
  void ofManyPartitionsTheSixWorstAreShownAndStay() {
    world.rate(10);
    for (int partition = 0; partition < 100; partition++) {
      world.log("clicks", partition, 0, 50);
      world.commit("audit", "clicks", partition, partition >= 90 && partition < 96 ? 0 : 50);
    }
    world.pass(3_600_000);
    FlowView view = view("clicks");
    JsonArray worst = new JsonArray().add(90).add(91).add(92).add(93).add(94).add(95);
    assertEquals(worst, view.show().getJsonArray("order"));
    assertEquals(100, view.show().getInteger("partitions"));

    for (int partition = 90; partition < 96; partition++) {
      world.commit("audit", "clicks", partition, 50);
    }
    world.commit("audit", "clicks", 3, 0);
    world.pass(1_000);
    assertEquals(worst, view.show().getJsonArray("order"));
  }

  @Test
  void groupWithMembersIsShownBeforeManyWithout() {
    world.rate(10).log("orders", 0, 0, 50);
    for (int i = 0; i < FlowClients.MAX; i++) {
      world.commit("left-" + i, "orders", 0, 0);
    }
    world.commit("reading", "orders", 0, 50).members("reading", 1).pass(60_000);
    JsonObject readers = view("orders").show().getJsonObject("readers");
    assertEquals("reading", readers.getJsonArray("order").getString(0));
  }

  @Test
  void clientsOfADemoAreShownWhileTheyAreStopped() {
    world.section(
        "producers",
        new JsonObject()
            .put("orders", new JsonObject().put("shop-1", new JsonObject().put("0", 12.0))));
    world.section(
        "clients",
        new JsonObject()
            .put(
                "producers",
                new JsonObject()
                    .put("load-1", new JsonObject().put("topic", "orders").put("state", "stopped"))
                    .put("load-2", new JsonObject().put("topic", "clicks").put("state", "sending")))
            .put(
                "groups",
                new JsonObject()
                    .put(
                        "audit",
                        new JsonObject()
                            .put("topics", new JsonArray().add("orders"))
                            .put("state", "stopped"))));
    JsonObject shown = view("orders").show();
    JsonObject writers = shown.getJsonObject("writers");
    assertEquals(new JsonArray().add("shop-1").add("load-1"), writers.getJsonArray("order"));
    assertFalse(writers.getJsonObject("of").getJsonObject("shop-1").containsKey("state"));
    assertEquals("stopped", writers.getJsonObject("of").getJsonObject("load-1").getString("state"));
    assertEquals(
        new JsonArray().add("audit"), shown.getJsonObject("readers").getJsonArray("order"));
  }

  @Test
  void aDeletedTopicHasNoPartitions() {
    FlowView view = view("orders");
    assertEquals(2, view.show().getInteger("partitions"));
    world.delete("orders");
    assertFalse(view.show().containsKey("partitions"));
    assertEquals("orders", view.show().getString("topic"));
  }

  @Test
  void aCopyIsAsLateAsItsMissingRecordsTakeToCome() {
    CopyDelays delays = new CopyDelays();
    double ms = 0;
    for (int i = 0; i < 400; i++) {
      ms = delays.add("orders-0 2", i % 10 == 0 ? 20 : 0, 1_000); // 2 records on average.
    }
    assertEquals(2, ms, 0.5);
    assertEquals(0, delays.add("orders-0 3", 5, 0.1));
  }
}
