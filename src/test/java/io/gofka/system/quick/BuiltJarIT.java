package io.gofka.system.quick;

import static io.gofka.support.Hang.LIMIT_MS;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Hang;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

/** The built jar with Kafka's own clients and {@code kill -9}, in the quick run. */
class BuiltJarIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final int RECORDS = 500;

  @Test
  void killedNodeKeepsRecordsTransactionsAndCommittedOffsets() throws Exception {
    try (Broker node = new GofkaProcess(settings("quick-node"))) {
      node.start();
      createOrders(node.bootstrap(), 1);
      try (var producer = producer(node.bootstrap(), Map.of("compression.type", "zstd"))) {
        awaitAll(send(producer, values("read")));
      }
      assertEquals(values("read"), consumeAndCommit(node.bootstrap(), "classic", "read"));
      try (var producer =
          producer(
              node.bootstrap(),
              Map.of("transactional.id", "shop", "transaction.timeout.ms", "" + LIMIT_MS))) {
        producer.initTransactions();
        producer.beginTransaction();
        awaitAll(send(producer, values("aborted")));
        producer.abortTransaction();
        producer.beginTransaction();
        awaitAll(send(producer, values("committed")));
        producer.commitTransaction();
      }

      node.kill();
      node.start();

      assertEquals(values("committed"), consumeAndCommit(node.bootstrap(), "classic", "committed"));
    }
  }

  @Test
  void clusterKeepsEachRecordOnceWhenTheLeaderIsKilled() throws Exception {
    try (Cluster cluster = Cluster.combined(3, settings("quick-cluster"))) {
      cluster.start();
      createOrders(cluster.bootstrap(), 3);
      try (var producer = producer(cluster.bootstrap(), Map.of("batch.size", "200"))) {
        awaitAll(send(producer, values("before")));
        Broker leader = cluster.node(awaitFullIsr(cluster).leader().id());
        List<Future<?>> inFlight = send(producer, values("during"));
        leader.kill();
        awaitAll(inFlight);
        awaitAll(send(producer, values("after")));
        leader.start();
      }
      awaitFullIsr(cluster);

      List<String> sent =
          Stream.of("before", "during", "after")
              .flatMap(prefix -> values(prefix).stream())
              .toList();
      assertEquals(sent, consumeAndCommit(cluster.bootstrap(), "consumer", "after"));
    }
  }

  private static BrokerSettings settings(String name) {
    return BrokerSettings.ofCluster(name, "256m").with("group.initial.rebalance.delay.ms", "0");
  }

  private static Admin admin(String bootstrap) {
    return Admin.create(Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", LIMIT_MS));
  }

  private static Producer<String, String> producer(String bootstrap, Map<String, String> settings) {
    var all = new HashMap<>(settings);
    all.put("max.block.ms", "" + LIMIT_MS);
    return KafkaClients.producer(bootstrap, all);
  }

  private static void createOrders(String bootstrap, int replicas) throws Exception {
    try (Admin admin = admin(bootstrap)) {
      Await.until(
          "all brokers are listed", () -> get(admin.describeCluster().nodes()).size() == replicas);
      get(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) replicas))).all());
    }
  }

  private static TopicPartitionInfo awaitFullIsr(Cluster cluster) {
    var seen = new AtomicReference<TopicPartitionInfo>();
    try (Admin admin = admin(cluster.bootstrap())) {
      Await.until(
          () -> "all replicas are in sync: " + seen.get(),
          () -> {
            var topics = get(admin.describeTopics(List.of(ORDERS.topic())).allTopicNames());
            seen.set(topics.get(ORDERS.topic()).partitions().get(0));
            return seen.get().leader() != null && seen.get().isr().size() == cluster.nodes().size();
          });
    }
    return seen.get();
  }

  private static List<String> values(String prefix) {
    return IntStream.rangeClosed(1, RECORDS).mapToObj(number -> prefix + number).toList();
  }

  private static List<Future<?>> send(Producer<String, String> producer, List<String> values) {
    return values.stream()
        .<Future<?>>map(value -> producer.send(new ProducerRecord<>(ORDERS.topic(), value)))
        .toList();
  }

  private static void awaitAll(List<Future<?>> sends) throws Exception {
    for (Future<?> send : sends) {
      send.get(LIMIT_MS, TimeUnit.MILLISECONDS);
    }
  }

  /** Reads from the group's committed offset up to the last value with the prefix. */
  private static List<String> consumeAndCommit(String bootstrap, String protocol, String prefix) {
    var settings =
        Map.of(
            "group.id", "billing", "group.protocol", protocol, "isolation.level", "read_committed");
    var read = new TreeMap<Long, String>(); // By offset: a rebalance may deliver a record again.
    try (var consumer = KafkaClients.consumer(bootstrap, settings)) {
      consumer.subscribe(List.of(ORDERS.topic()));
      Await.until(
          () -> "all records are read; so far " + read.size(),
          () -> {
            consumer
                .poll(Duration.ofMillis(100))
                .forEach(record -> read.put(record.offset(), record.value()));
            return read.containsValue(prefix + RECORDS);
          });
      consumer.commitSync(Hang.LIMIT);
    }
    return List.copyOf(read.values());
  }
}
