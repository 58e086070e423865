package io.gofka.cli.demo;

import io.gofka.common.Clock;
import io.gofka.node.GofkaNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The topics, clients and schema that a new demo begins with, by the calls of its dashboard. */
final class DemoTraffic {
  /** As long as a node may take to start: on a busy machine, the first calls are as slow. */
  private static final long LIMIT_MS = 180_000;

  private static final long PAUSE_MS = 100;

  private static final String ORDER =
      """
      {"title": "Order", "type": "object", "additionalProperties": false,
       "required": ["order", "customer", "items"],
       "properties": {"order": {"type": "string"}, "customer": {"type": "string"},
        "items": {"type": "array", "items": {"type": "object", "additionalProperties": false,
         "properties": {"article": {"type": "string"}, "count": {"type": "integer"},
          "cents": {"type": "integer"}}}},
        "note": {"type": "string"}}}
      """;

  private final GofkaNode visualizer;

  DemoTraffic(GofkaNode visualizer) {
    this.visualizer = visualizer;
  }

  /**
   * Creates what isn't there yet.
   *
   * @throws IllegalStateException when the cluster doesn't do it in time
   */
  void start() throws InterruptedException {
    JsonArray topics = ask("topic.names", new JsonObject()).getJsonArray("names");
    topic(topics, "orders", 6);
    topic(topics, "payments", 6);
    topic(topics, "clicks", 12);
    producer("shop-1", "orders", 60, 600);
    producer("shop-2", "orders", 40, 600);
    producer("till", "payments", 20, 400);
    producer("web", "clicks", 100, 300);
    group("billing", 2, "orders");
    group("search-index", 1, "orders");
    group("fraud-check", 1, "payments");
    group("analytics", 2, "clicks", "orders");
    if (!topics.contains("orders")) { // In a demo that is started again, the schema is the user's.
      ask("schema.register", JsonObject.of("subject", "orders-value", "schema", ORDER));
    }
  }

  private void topic(JsonArray known, String name, int partitions) throws InterruptedException {
    if (!known.contains(name)) {
      ask("topic.create", new JsonObject().put("name", name).put("partitions", partitions));
    }
  }

  private void producer(String id, String topic, int rate, int size) throws InterruptedException {
    ask(
        "traffic.producer.add",
        new JsonObject().put("id", id).put("topic", topic).put("rate", rate).put("size", size));
  }

  private void group(String id, int members, String... topics) throws InterruptedException {
    ask(
        "traffic.group.add",
        new JsonObject()
            .put("id", id)
            .put("members", members)
            .put("topics", new JsonArray(List.of(topics))));
  }

  private JsonObject ask(String call, JsonObject request) throws InterruptedException {
    long deadline = Clock.SYSTEM.nowMs() + LIMIT_MS;
    while (true) {
      try {
        return visualizer
            .ask(call, request)
            .toCompletionStage()
            .toCompletableFuture()
            .get(LIMIT_MS, TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException refused) {
        // The visualizer learns of brokers and topics a little later than the cluster itself.
        if (Clock.SYSTEM.nowMs() > deadline) {
          throw new IllegalStateException(call + " " + request + " failed", refused);
        }
        Thread.sleep(PAUSE_MS);
      }
    }
  }
}
