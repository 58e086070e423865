package io.gofka.system.replication;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * A frozen leader has the first batch of Kafka's producer, and the second batch goes to the new
 * leader. If the new leader took the second batch, it would refuse the first batch for good.
 */
@InLongRuns
class FirstBatchFailoverIT {
  private static final int OLD_LEADER = Cluster.FIRST_BROKER_ID;
  private static final int NEW_LEADER = OLD_LEADER + 1;
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String OTHER = "other";

  /** This producer neither gives up on the frozen leader nor asks it for metadata. */
  private static final Map<String, String> PATIENT =
      Map.of(
          "request.timeout.ms", Integer.toString(Hang.NEVER_MS),
          "delivery.timeout.ms", Integer.toString(2 * Hang.NEVER_MS),
          "metadata.max.age.ms", Integer.toString(Hang.NEVER_MS),
          "enable.metrics.push", "false");

  @Test
  void secondBatchDoesNotOvertakeTheFirst() throws Exception {
    try (Cluster cluster = Cluster.separate(1, 2, BrokerSettings.ofCluster("first", "256m"))) {
      cluster.start();
      String bootstrap = cluster.node(NEW_LEADER).bootstrap();
      Producer<String, String> producer = KafkaClients.producer(bootstrap, PATIENT);
      try {
        prepare(producer, bootstrap);
        sendAcrossAFailover(producer, cluster.node(OLD_LEADER), bootstrap);
      } finally {
        producer.close(Duration.ZERO);
      }
      assertEquals(
          List.of("of another producer", "first", "second"),
          KafkaClients.valuesOf(KafkaClients.readAll(bootstrap, ORDERS, 3)));
    }
  }

  /** Connects the producer to both brokers, and adds a partition that the producer doesn't know. */
  private static void prepare(Producer<String, String> producer, String bootstrap)
      throws Exception {
    var orders = new NewTopic(ORDERS.topic(), Map.of(0, List.of(OLD_LEADER, NEW_LEADER)));
    var other = new NewTopic(OTHER, Map.of(0, List.of(OLD_LEADER), 1, List.of(NEW_LEADER)));
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      get(admin.createTopics(List.of(orders, other)).all());
      KafkaClients.send(bootstrap, ORDERS, List.of("of another producer"));
      // A retry on a new partition would make the producer refresh its metadata at any time.
      KafkaClients.send(bootstrap, new TopicPartition(OTHER, 0), List.of("opens"));
      KafkaClients.send(bootstrap, new TopicPartition(OTHER, 1), List.of("opens"));
      producer.partitionsFor(ORDERS.topic());
      await(send(producer, OTHER, 0, "connects"));
      await(send(producer, OTHER, 1, "connects"));
      var third = NewPartitions.increaseTo(3, List.of(List.of(NEW_LEADER)));
      get(admin.createPartitions(Map.of(OTHER, third)).all());
    }
  }

  private static void sendAcrossAFailover(
      Producer<String, String> producer, Broker oldLeader, String bootstrap) throws Exception {
    oldLeader.pause();
    Future<RecordMetadata> first;
    Future<RecordMetadata> second;
    try {
      first = send(producer, ORDERS.topic(), 0, "first");
      Await.until("the first batch is sent", () -> metric(producer, "requests-in-flight") == 1);
      Await.until("the leader changes", () -> leader(bootstrap) == NEW_LEADER);
      await(send(producer, OTHER, 2, "refreshes the metadata"));
      double retries = metric(producer, "record-retry-total");
      second = send(producer, ORDERS.topic(), 0, "second");
      Await.until(
          "the new leader answers",
          () -> second.isDone() || metric(producer, "record-retry-total") > retries);
      assertFalse(second.isDone(), "the second batch has overtaken the first");
    } finally {
      oldLeader.kill();
    }
    await(first);
    await(second);
  }

  private static Future<RecordMetadata> send(
      Producer<String, String> producer, String topic, int partition, String value) {
    return producer.send(new ProducerRecord<>(topic, partition, null, value));
  }

  private static void await(Future<RecordMetadata> sent) throws Exception {
    sent.get(Hang.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** A new producer asks only its bootstrap server. */
  private static int leader(String bootstrap) {
    var plain = Map.of("enable.idempotence", "false", "enable.metrics.push", "false");
    try (var fresh = KafkaClients.producer(bootstrap, plain)) {
      var leader = fresh.partitionsFor(ORDERS.topic()).get(0).leader();
      return leader == null ? -1 : leader.id();
    }
  }

  private static double metric(Producer<?, ?> producer, String name) {
    return producer.metrics().entrySet().stream()
        .filter(it -> it.getKey().group().equals("producer-metrics"))
        .filter(it -> it.getKey().name().equals(name))
        .mapToDouble(it -> ((Number) it.getValue().metricValue()).doubleValue())
        .findFirst()
        .orElseThrow();
  }
}
