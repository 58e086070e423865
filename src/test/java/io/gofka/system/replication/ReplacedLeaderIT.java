package io.gofka.system.replication;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.NEVER_MS;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.Amount;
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
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients still reach a leader that other nodes have replaced. */
@Needs({Need.GOFKA_AS_BROKER, Need.NETWORK_NAMESPACES})
@InLongRuns
class ReplacedLeaderIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  /** More than the five requests that an idempotent producer may have under way. */
  private static final int PIPELINED_RECORDS = 8;

  /** With a window of records between two checks, they outlast several questions of the leader. */
  private static final int CHECKS_OF_THE_REPLACED_LEADER = 30;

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
    createTopic(cluster, ORDERS.topic(), replicas);
  }

  private static void createTopic(Cluster cluster, String topic, List<Integer> replicas)
      throws Exception {
    try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
      get(admin.createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)))).all());
    }
  }

  /** The ways in which a leader loses the active controller, but still reaches its successor. */
  enum Fault {
    LEADER_IS_NOT_HEARD_BY_THE_CONTROLLER,
    LEADER_IS_THE_CONTROLLER_AND_ITS_PORT_IS_BLOCKED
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
    return partitionKnownTo(broker, ORDERS.topic()).leaderId();
  }

  private static MetadataResponsePartition partitionKnownTo(Broker broker, String topic)
      throws Exception {
    return metadataOf(broker).topics().find(topic).partitions().get(0);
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

  @ParameterizedTest
  @EnumSource
  @Needs(Need.CONFLUENT_PYTHON)
  void librdkafkaWritesEachRecordOnceWhileItsLeaderIsHalfCutOff(Fault fault) throws Exception {
    try (var network = NetworkNamespaces.create(3);
        var cluster = Cluster.combined(3, settings("half"), GofkaProcess::new, network)) {
      cluster.start();
      for (int round = 0; round < Amount.rounds(1, 2); round++) {
        try {
          writeThrough(fault, cluster, network, "round-" + round);
        } finally {
          network.healAll();
        }
      }
    }
  }

  private static void writeThrough(
      Fault fault, Cluster cluster, NetworkNamespaces network, String topic) throws Exception {
    int controller = cluster.activeController();
    boolean isController = fault == Fault.LEADER_IS_THE_CONTROLLER_AND_ITS_PORT_IS_BLOCKED;
    int leader = isController ? controller : controller % 3 + 1;
    int successor = leader % 3 + 1;
    List<Integer> replicas = List.of(leader, successor, successor % 3 + 1);
    createTopic(cluster, topic, replicas);
    createTopic(cluster, topic + "-new", replicas);
    var replaced = (GofkaProcess) cluster.node(leader);
    try (var producer = new CountingProducer(replaced.bootstrap(), topic, PIPELINED_RECORDS)) {
      producer.awaitWrite();

      long beginNanos = System.nanoTime();
      if (isController) {
        network.block(leader, replaced.nodePort());
      } else {
        network.cut(leader, controller);
      }
      producer.awaitWrite();
      System.out.printf(
          "%s: writes go on after %d ms%n", fault, (System.nanoTime() - beginNanos) / 1_000_000);

      Await.until("it names no leader", () -> partitionKnownTo(replaced, topic).leaderId() == -1);
      for (int check = 0; check < CHECKS_OF_THE_REPLACED_LEADER; check++) {
        producer.awaitWrite();
        assertEquals(-1, partitionKnownTo(replaced, topic).leaderId());
      }
      try (var newcomer = new CountingProducer(replaced.bootstrap(), topic + "-new")) {
        newcomer.awaitWrite();
      }

      network.healAll();
      Await.until(
          "it is in sync again",
          () -> {
            var partition = partitionKnownTo(replaced, topic);
            return partition.leaderEpoch() > 0 && partition.isrNodes().size() == 3;
          });
      producer.awaitWrite();
      producer.assertNoRequestTimedOut();
      producer.assertAllIsReadOnce(cluster.bootstrap());
    }
  }

  @Test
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
