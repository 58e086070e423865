package io.gofka.broker.api.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quotas as Kafka's own clients set and feel them. */
@InLongRuns
class ThrottledClientsTest {

  @RegisterExtension
  static final TestNode NODE =
      new TestNode().with("http.port", 0).with("kafka.quota.window.num", 2);

  /** Of a text like "user=ann client-id", where a type without a name is its default. */
  private static ClientQuotaEntity entity(String text) {
    Map<String, String> names = new HashMap<>();
    for (String part : text.split(" ", -1)) {
      String[] sides = part.split("=", -1);
      names.put(sides[0], sides.length == 1 ? null : sides[1]);
    }
    return new ClientQuotaEntity(names);
  }

  private static KafkaFuture<Void> set(String entity, String key, Double value) {
    var change = List.of(new ClientQuotaAlteration.Op(key, value));
    return NODE.admin()
        .alterClientQuotas(List.of(new ClientQuotaAlteration(entity(entity), change)))
        .all();
  }

  private static Throwable failure(KafkaFuture<?> future) {
    return assertThrows(ExecutionException.class, future::get).getCause();
  }

  private static double throttled(String quota) {
    return NODE.metric("gofka_quota_throttled_total{quota=\"" + quota + "\"}").orElseThrow();
  }

  private static boolean wasThrottled(Map<MetricName, ? extends Metric> metrics) {
    return metrics.values().stream()
        .filter(metric -> metric.metricName().name().endsWith("-throttle-time-max"))
        .anyMatch(metric -> (double) metric.metricValue() > 0);
  }

  @Test
  void producerAndConsumerAreThrottledAndThenFreed() throws Exception {
    NODE.admin().createTopics(List.of(new NewTopic("bytes", 1, (short) 1))).all().get();
    set("client-id=app", "producer_byte_rate", 50_000.0).get();
    set("user=ANONYMOUS client-id=app", "consumer_byte_rate", 50_000.0).get();
    var record = new ProducerRecord<byte[], byte[]>("bytes", new byte[110_000]);
    var settings =
        NODE.client(Map.of("client.id", "app", "metrics.sample.window.ms", Hang.NEVER_MS));
    var bytes = new ByteArrayDeserializer();
    try (var producer =
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
      producer.send(record).get();
      assertTrue(wasThrottled(producer.metrics()));
      set("client-id=app", "producer_byte_rate", null).get();
      for (int more = 0; more < 9; more++) {
        producer.send(record).get();
      }
      assertEquals(1, throttled("producer_byte_rate"));

      consumer.assign(List.of(new TopicPartition("bytes", 0)));
      consumer.seek(new TopicPartition("bytes", 0), 0);
      List<Long> offsets = new ArrayList<>();
      Runnable poll =
          () -> consumer.poll(Duration.ofMillis(50)).forEach(read -> offsets.add(read.offset()));
      while (offsets.isEmpty()) {
        poll.run();
      }
      assertEquals(1, offsets.size(), "a fetch reads no more than the quota allows");
      assertTrue(wasThrottled(consumer.metrics()));
      set("user=ANONYMOUS client-id=app", "consumer_byte_rate", null).get();
      double before = throttled("consumer_byte_rate");
      while (offsets.size() < 10) {
        poll.run();
      }
      assertEquals(before, throttled("consumer_byte_rate"));
      assertEquals(LongStream.range(0, 10).boxed().toList(), offsets);
    }
  }

  @Test
  void changesOfTopicsAreRefusedWhenTheCreditIsUsedUp() throws Exception {
    set("client-id=tool", "controller_mutation_rate", 0.001).get();
    var once = new CreateTopicsOptions().retryOnQuotaViolation(false);
    asTool(
        tool -> {
          assertInstanceOf(
              InvalidReplicationFactorException.class,
              failure(tool.createTopics(List.of(new NewTopic("free", 5, (short) 9)), once).all()));
          tool.createTopics(List.of(new NewTopic("first", 2, (short) 1)), once).all().get();
          assertRefused(tool.createTopics(List.of(new NewTopic("next", 1, (short) 1)), once).all());
        });
    var more = new CreatePartitionsOptions().retryOnQuotaViolation(false);
    asTool(
        tool ->
            assertRefused(
                tool.createPartitions(Map.of("first", NewPartitions.increaseTo(3)), more).all()));
    var delete = new DeleteTopicsOptions().retryOnQuotaViolation(false);
    asTool(tool -> assertRefused(tool.deleteTopics(List.of("first"), delete).all()));
    set("client-id=tool", "controller_mutation_rate", null).get();
    asTool(tool -> tool.deleteTopics(List.of("first"), delete).all().get());
  }

  private interface Work {
    void with(Admin tool) throws Exception;
  }

  /** With a new client, because the connection of a refused one is muted. */
  private static void asTool(Work work) throws Exception {
    Admin tool = Admin.create(NODE.client(Map.of("client.id", "tool")));
    try {
      work.with(tool);
    } finally {
      tool.close(Duration.ZERO);
    }
  }

  private static void assertRefused(KafkaFuture<?> change) {
    var refused = assertInstanceOf(ThrottlingQuotaExceededException.class, failure(change));
    assertTrue(refused.throttleTimeMs() > 1_000_000, "throttle time " + refused.throttleTimeMs());
  }

  @Test
  void connectionAboveTheRateOfItsAddressIsClosed() throws Exception {
    set("ip=127.0.0.1", "connection_creation_rate", 1.0).get();
    List<Socket> sockets = new ArrayList<>();
    try {
      // A throttled connection is closed only if the rate is still too high after its delay.
      Await.until(
          "a connection is closed",
          () -> {
            sockets.addAll(connectUntilThrottled());
            return sockets.stream().anyMatch(ThrottledClientsTest::wasClosed);
          });
    } finally {
      close(sockets);
      set("ip=127.0.0.1", "connection_creation_rate", null).get();
    }
  }

  @Test
  void connectionsAboveTheRateOfTheBrokerWaitAndAreServed() throws Exception {
    limitConnections(AlterConfigOp.OpType.SET);
    close(connectUntilThrottled());
    limitConnections(AlterConfigOp.OpType.DELETE);
    asTool(tool -> assertEquals(1, tool.describeCluster().nodes().get().size()));
  }

  private static void limitConnections(AlterConfigOp.OpType operation) throws Exception {
    var limit = new AlterConfigOp(new ConfigEntry("max.connection.creation.rate", "1"), operation);
    var brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    NODE.admin().incrementalAlterConfigs(Map.of(brokers, List.of(limit))).all().get();
  }

  private static List<Socket> connectUntilThrottled() throws IOException {
    double before = throttled("connection_creation_rate");
    List<Socket> sockets = new ArrayList<>();
    while (throttled("connection_creation_rate") == before) {
      for (int burst = 0; burst < 3; burst++) {
        sockets.add(new Socket(InetAddress.getLoopbackAddress(), NODE.port()));
      }
    }
    return sockets;
  }

  private static boolean wasClosed(Socket socket) {
    try {
      socket.setSoTimeout(10);
      return socket.getInputStream().read() < 0;
    } catch (IOException stillOpen) {
      return false;
    }
  }

  private static void close(List<Socket> sockets) throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "user=ann, nonsense, 1",
    "user=ann, producer_byte_rate, 0",
    "user=ann, producer_byte_rate, 1.5",
    "user=ann, request_percentage, NaN",
    "user=ann, connection_creation_rate, 1",
    "user=, producer_byte_rate, 1",
    "group=a, producer_byte_rate, 1",
    "ip=127.0.0.9, producer_byte_rate, 1",
    "ip=127.0.0.9, connection_creation_rate, 3e9",
    "ip=not-an-address, connection_creation_rate, 1",
    "ip=127.0.0.9 user=ann, connection_creation_rate, 1"
  })
  void invalidQuotaIsRefused(String entity, String key, double value) {
    assertInstanceOf(InvalidRequestException.class, failure(set(entity, key, value)));
  }

  @Test
  void filterSelectsByNameDefaultOrType() throws Exception {
    for (String entity : List.of("user=bob", "user=bob client-id", "user=bob client-id=a")) {
      set(entity, "request_percentage", 12.5).get();
    }
    var bob = ClientQuotaFilterComponent.ofEntity("user", "bob");
    var defaultId = ClientQuotaFilterComponent.ofDefaultEntity("client-id");
    var anyId = ClientQuotaFilterComponent.ofEntityType("client-id");
    assertEquals(3, described(ClientQuotaFilter.contains(List.of(bob))).size());
    assertEquals(
        Map.of(entity("user=bob"), Map.of("request_percentage", 12.5)),
        described(ClientQuotaFilter.containsOnly(List.of(bob))));
    assertEquals(
        Set.of(entity("user=bob client-id")),
        described(ClientQuotaFilter.contains(List.of(bob, defaultId))).keySet());
    assertEquals(2, described(ClientQuotaFilter.contains(List.of(bob, anyId))).size());
  }

  private static Map<ClientQuotaEntity, Map<String, Double>> described(ClientQuotaFilter filter)
      throws Exception {
    return NODE.admin().describeClientQuotas(filter).entities().get();
  }
}
