package io.gofka.client.consume;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.client.connection.ScriptedCluster;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Mistakes in the description of a consumer are told before it starts. */
class BuilderTest {
  @Test
  void variableThatIsNotSetIsNoName() {
    try (Gofka kafka = Gofka.connect("127.0.0.1:1")) {
      ConsumerBuilder<?> consumer = kafka.consume(Topic.ofStrings("orders"));
      assertEquals(
          "instanceId needs a name, not null",
          assertThrows(IllegalArgumentException.class, () -> consumer.instanceId(null))
              .getMessage());
      assertEquals(
          "group needs a name, not an empty one",
          assertThrows(
                  IllegalArgumentException.class, () -> consumer.group(" ", Position.earliest()))
              .getMessage());
    }
  }

  @Test
  void listsOfTopicsAndPausesThatMakeNoSenseAreRefused() {
    try (Gofka kafka = Gofka.connect("127.0.0.1:1")) {
      var twice = List.of(Topic.ofStrings("a"), Topic.of("a", Codec.string(), Codec.bytes()));
      assertThrows(IllegalArgumentException.class, () -> kafka.consume(twice));
      assertThrows(IllegalArgumentException.class, () -> kafka.consume(List.of()));
    }
    FailurePolicy forever = FailurePolicy.retryForever();
    assertThrows(IllegalStateException.class, () -> forever.retries(3));
    assertThrows(IllegalArgumentException.class, () -> forever.backoff(Duration.ofSeconds(-1)));
    assertThrows(
        IllegalArgumentException.class,
        () -> forever.backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)));
  }

  @Test
  void queueRefusesWhatOnlyGroupsHaveAndClustersWithoutShareGroups() throws Exception {
    Vertx vertx = Vertx.vertx();
    ScriptedCluster[] nodes = new ScriptedCluster[1];
    nodes[0] = new ScriptedCluster(vertx, 1, (id, asked) -> nodes[0].coordinator(1, asked));
    nodes[0].offerAsKafka21();
    try (Gofka kafka = Gofka.connect(nodes[0].addresses().get(0).toString())) {
      var queue = kafka.consume(Topic.ofStrings("jobs")).queue("workers");
      assertThrows(IllegalStateException.class, () -> queue.instanceId("a").stream());
      assertThrows(
          IllegalStateException.class,
          () -> queue.startTransactional((record, tx) -> Uni.createFrom().voidItem()));

      RunningConsumer running = queue.startBlocking(record -> {});

      assertThrows(IllegalStateException.class, () -> running.seek(Position.earliest()));
      assertThrows(IllegalStateException.class, () -> running.pausePartitions(List.of()));
      var refused =
          assertThrows(GofkaException.Refused.class, () -> running.closed().await().atMost(LIMIT));
      assertTrue(refused.getMessage().startsWith("queue workers: the cluster has no share groups"));
    } finally {
      vertx.close().await();
    }
  }
}
