package io.gofka.system.replication;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.NEVER_MS;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.WireClient;
import io.gofka.system.CountingProducer;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.NetworkNamespaces;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.Test;

/** Clients still reach a leader that other nodes have replaced. */
@InCi
@Needs({Need.GOFKA_AS_BROKER, Need.NETWORK_NAMESPACES})
class ReplacedLeaderIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  /** No timeout makes these clients ask for metadata. */
  private static final Map<String, String> PATIENT =
      Map.of("request.timeout.ms", "" + NEVER_MS, "metadata.max.age.ms", "" + NEVER_MS);

  private static BrokerSettings settings(String name) {
    return BrokerSettings.ofCluster(name, "256m")
        .with("min.insync.replicas", "2")
        .allowingInLog("has been blocked for")
        .allowingInLog("VertxException: Thread blocked");
  }

  private static void createOrders(Cluster cluster, List<Integer> replicas) throws Exception {
    try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
      get(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, replicas)))).all());
    }
  }

  private static void send(Producer<String, String> producer, String value) throws Exception {
    producer
        .send(new ProducerRecord<>(ORDERS.topic(), value))
        .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static MetadataResponseData metadataOf(Broker broker) throws Exception {
    try (var client = new WireClient(broker.bootstrap())) {
      return client.ask(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class);
    }
  }

  private static int leaderKnownTo(Broker broker) throws Exception {
    return metadataOf(broker).topics().find(ORDERS.topic()).partitions().get(0).leaderId();
  }

  @Test
  void clientsOfALeaderThatHearsNoOtherNodeReachTheNewLeader() throws Exception {
    try (var network = NetworkNamespaces.create(3);
        var cluster = Cluster.combined(3, settings("deaf"), GofkaProcess::new, network)) {
      cluster.start();
      int leader = cluster.activeController() % 3 + 1;
      List<Integer> others = List.of(leader % 3 + 1, (leader + 1) % 3 + 1);
      createOrders(cluster, List.of(leader, others.get(0), others.get(1)));
      String address = cluster.node(leader).bootstrap();
      var producer = KafkaClients.producer(address, PATIENT);
      try (var consumer = KafkaClients.consumer(address, PATIENT)) {
        consumer.assign(List.of(ORDERS));
        send(producer, "before");
        assertEquals(List.of("before"), KafkaClients.valuesOf(KafkaClients.read(consumer, 1)));

        others.forEach(other -> network.cut(other, leader));

        send(producer, "after");
        assertEquals(List.of("after"), KafkaClients.valuesOf(KafkaClients.read(consumer, 1)));
      } finally {
        producer.close(Duration.ZERO);
        network.healAll();
      }
    }
  }

  @Test
  void leaderThatLearnsOfItsSuccessorNoLongerNamesItself() throws Exception {
    try (var network = NetworkNamespaces.create(3);
        var cluster = Cluster.combined(3, settings("told"), GofkaProcess::new, network)) {
      cluster.start();
      int controller = cluster.activeController();
      int leader = controller % 3 + 1;
      int successor = leader % 3 + 1;
      createOrders(cluster, List.of(leader, successor, controller));
      Broker replaced = cluster.node(leader);
      KafkaClients.send(replaced.bootstrap(), ORDERS, List.of("before"));

      network.cut(controller, leader);
      try {
        Await.until("it names no leader", () -> leaderKnownTo(replaced) == -1);
        assertFalse(metadataOf(replaced).brokers().stream().anyMatch(it -> it.nodeId() == leader));
        KafkaClients.send(replaced.bootstrap(), ORDERS, List.of("after"));
      } finally {
        network.healAll();
      }
      Await.until(
          "it is back",
          () -> metadataOf(replaced).brokers().size() == 3 && leaderKnownTo(replaced) != -1);
    }
  }

  @Test
  @InLongRuns
  @Needs(Need.CONFLUENT_PYTHON)
  void librdkafkaLeavesALeaderThatHearsNoOtherNode() throws Exception {
    try (var network = NetworkNamespaces.create(3);
        var cluster = Cluster.combined(3, settings("firewall"), GofkaProcess::new, network)) {
      cluster.start();
      int leader = cluster.activeController() % 3 + 1;
      List<Integer> others = List.of(leader % 3 + 1, (leader + 1) % 3 + 1);
      createOrders(cluster, List.of(leader, others.get(0), others.get(1)));
      try (var producer = new CountingProducer(cluster.node(leader).bootstrap(), ORDERS.topic())) {
        producer.awaitWrite();

        long beginNanos = System.nanoTime();
        others.forEach(other -> network.cut(other, leader));

        producer.awaitWrite();
        System.out.printf(
            "Writes go on after %d ms%n", (System.nanoTime() - beginNanos) / 1_000_000);
        network.healAll();
        producer.assertAllIsReadOnce(cluster.node(others.get(0)).bootstrap());
      } finally {
        network.healAll();
      }
    }
  }

  @Test
  @InLongRuns
  void lastRunningBrokerKeepsItsClients() throws Exception {
    try (var cluster = Cluster.combined(3, settings("survivor"))) {
      cluster.start();
      createOrders(cluster, List.of(1, 2, 3));
      Broker survivor = cluster.node(1);
      KafkaClients.send(survivor.bootstrap(), ORDERS, List.of("before"));
      try (var consumer = new WireClient(survivor.bootstrap())) {
        cluster.node(2).kill();
        cluster.node(3).kill();

        // This fetch outlasts the broker's lease by several checks of its leadership.
        var topic =
            new FetchTopic()
                .setTopic(ORDERS.topic())
                .setPartitions(
                    List.of(new FetchPartition().setFetchOffset(1).setPartitionMaxBytes(1_000)));
        var fetch =
            new FetchRequestData().setMinBytes(1).setMaxWaitMs(15_000).setTopics(List.of(topic));
        var answer = consumer.ask(fetch, 12, FetchResponseData.class);
        assertEquals(1, answer.responses().get(0).partitions().get(0).highWatermark());
      }
    }
  }
}
