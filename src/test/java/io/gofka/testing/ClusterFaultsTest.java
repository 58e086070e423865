package io.gofka.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Nodes that are killed while clients go on. */
@GofkaTest(nodes = 3)
@InLongRuns
class ClusterFaultsTest {
  @Test
  void clientsGoOnWhenTheLeaderIsKilled(GofkaCluster cluster, @FreshTopic String orders)
      throws Exception {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            cluster.bootstrap(),
            "group.id",
            orders,
            "auto.offset.reset",
            "earliest");
    try (var producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        var consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(orders));
      producer.send(new ProducerRecord<>(orders, "1")).get();
      int killed = cluster.leader(orders, 0);

      cluster.kill(killed);

      assertNotEquals(killed, cluster.leader(orders, 0));
      producer.send(new ProducerRecord<>(orders, "2")).get();
      List<String> consumed = new ArrayList<>();
      while (consumed.size() < 2) {
        consumer.poll(Duration.ofSeconds(1)).forEach(record -> consumed.add(record.value()));
      }
      assertEquals(List.of("1", "2"), consumed);
      IllegalStateException lacking =
          assertThrows(IllegalStateException.class, cluster::awaitReplicated);
      assertTrue(lacking.getMessage().contains("has replicas on"), lacking::getMessage);

      cluster.restart(killed);
      cluster.awaitReplicated();
      Await.until("it leads again", () -> cluster.leader(orders, 0) == killed);
    }
  }

  @Test
  void registryEndsWithItsNodeAndReturnsAtTheSameUrl(GofkaCluster cluster) throws Exception {
    cluster.kill(3);
    List<String> urls = List.of(cluster.registryUrl().split(","));
    assertEquals("[]", subjects(urls.get(1)));
    assertThrows(ConnectException.class, () -> subjects(urls.get(2)));

    cluster.restart(3);
    cluster.kill(2);
    assertThrows(ConnectException.class, () -> subjects(urls.get(1)));

    cluster.restart(2);
    cluster.awaitReplicated();
    for (String url : urls) {
      assertEquals("[]", subjects(url));
    }
    assertEquals(String.join(",", urls), cluster.registryUrl());
  }

  private static String subjects(String registry) throws IOException {
    try (var answer = URI.create(registry + "/subjects").toURL().openStream()) {
      return new String(answer.readAllBytes(), UTF_8);
    }
  }

  @Test
  void recordsOutliveTheirNode(GofkaCluster cluster) {
    cluster.createTopic("alone", 1, Map.of());
    cluster.send("alone", "a", "1");
    cluster.awaitReplicated();
    for (int node = 1; node <= 3; node++) {
      cluster.restart(node);
    }
    cluster.awaitReplicated();
    cluster.send("alone", "b", "2");
    assertEquals("[alone-0@0 a: 1, alone-0@1 b: 2]", cluster.records("alone").toString());
  }

  @Test
  void onlyNodesThatAreThereCanBeKilled(GofkaCluster cluster) {
    assertEquals(
        "There is no node 4: they are numbered from 1 to 3",
        assertThrows(IllegalArgumentException.class, () -> cluster.kill(4)).getMessage());
  }
}
