package io.gofka.system.group;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** What groups do while no controller answers. */
class GroupsWithoutControllersIT {
  private static final int BROKERS = 3;
  private static final int CONTROLLER = 1;
  private static final String ALONE = "No active controller has answered in time";
  private static final TopicPartition FIRST = new TopicPartition("read", 0);
  private static final TopicPartition SECOND = new TopicPartition("read", 1);

  private final HttpClient http = HttpClient.newHttpClient();

  private static Consumer<String, String> member(Cluster cluster, String group) {
    return KafkaClients.consumer(
        cluster.bootstrap(), Map.of("group.id", group, "heartbeat.interval.ms", "500"));
  }

  private static void pollUntil(Consumer<?, ?> one, Consumer<?, ?> other, int partitionsEach) {
    Await.until(
        () -> "each has " + partitionsEach + ": " + one.assignment() + other.assignment(),
        () -> {
          one.poll(Duration.ofMillis(50));
          other.poll(Duration.ofMillis(50));
          return one.assignment().size() == partitionsEach
              && other.assignment().size() == partitionsEach;
        });
  }

  private static long committed(Cluster cluster, String group, Duration patience) {
    try (var consumer = member(cluster, group)) {
      return consumer.committed(Set.of(FIRST), patience).get(FIRST).offset();
    }
  }

  private int readiness(Broker broker) throws Exception {
    URI uri = URI.create(broker.httpAddress() + "/health/ready");
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(LIMIT).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode();
  }

  /** A broker may also have missed the controllers for a moment during a slow start. */
  private static boolean missesControllers(Broker broker) {
    String log = broker.log();
    return log.lastIndexOf(ALONE) > log.lastIndexOf(") is active");
  }

  private static List<Broker> brokers(Cluster cluster) {
    return List.of(
        cluster.node(Cluster.FIRST_BROKER_ID),
        cluster.node(Cluster.FIRST_BROKER_ID + 1),
        cluster.node(Cluster.FIRST_BROKER_ID + 2));
  }

  private static BrokerSettings settings(String name) {
    return BrokerSettings.ofCluster(name, "256m")
        .with("offsets.topic.num.partitions", "6")
        .with("group.initial.rebalance.delay.ms", "0")
        .with("min.insync.replicas", "2")
        // Several nodes start on few cores, and some are killed or paused.
        .allowingInLog("has been blocked for")
        .allowingInLog("VertxException: Thread blocked");
  }

  private static int coordinator(Cluster cluster, String group) throws Exception {
    try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
      return get(admin.describeConsumerGroups(List.of(group)).all()).get(group).coordinator().id();
    }
  }

  private static void createTopic(Cluster cluster) throws Exception {
    try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
      get(admin.createTopics(List.of(new NewTopic("read", 2, (short) BROKERS))).all());
    }
  }

  private static void commit(Cluster cluster, String group, long offset) {
    try (var consumer = member(cluster, group)) {
      consumer.commitSync(Map.of(FIRST, new OffsetAndMetadata(offset)));
    }
  }

  @SuppressWarnings("ReferenceEquality") // Each node is one object.
  @Test
  @InLongRuns
  void groupsGoOnOnceAMajorityThatStoodStillIsBack() throws Exception {
    try (var cluster = Cluster.combined(BROKERS, settings("paused"))) {
      cluster.start();
      createTopic(cluster);
      commit(cluster, "kept", 5);
      assertEquals(5, committed(cluster, "kept", LIMIT));
      int coordinator = coordinator(cluster, "kept");
      Broker alone = cluster.node(coordinator);
      List<Broker> others = cluster.nodes().stream().filter(node -> node != alone).toList();
      others.forEach(Broker::pause);
      Await.until("it misses the controllers", () -> missesControllers(alone));
      assertEquals(503, readiness(alone));
      others.forEach(Broker::resume);
      assertEquals(5, committed(cluster, "kept", LIMIT));
      commit(cluster, "kept", 6);
      assertEquals(6, committed(cluster, "kept", LIMIT));
      for (Broker node : cluster.nodes()) {
        Await.until("a node is ready", () -> readiness(node) == 200);
      }
    }
  }

  @InLongRuns
  @Test
  void consumersStartCommitAndRebalanceWithoutAController() throws Exception {
    try (var cluster = Cluster.separate(CONTROLLER, BROKERS, settings("alone"))) {
      cluster.start();
      createTopic(cluster);
      try (var old = member(cluster, "old")) {
        old.subscribe(List.of("read"));
        KafkaClients.send(cluster.bootstrap(), FIRST, KafkaClients.values("before", 5));
        KafkaClients.read(old, 5);
        old.commitSync();

        cluster.node(CONTROLLER).kill();
        for (Broker broker : brokers(cluster)) {
          Await.until("a broker misses the controller", () -> missesControllers(broker));
        }
        for (Broker broker : brokers(cluster)) {
          assertEquals(200, readiness(broker));
        }
        KafkaClients.send(cluster.bootstrap(), FIRST, KafkaClients.values("after", 5));
        assertEquals(5, committed(cluster, "old", LIMIT));
        KafkaClients.read(old, 5);
        old.commitSync();
        assertEquals(10, committed(cluster, "old", LIMIT));
        try (var joining = member(cluster, "old")) {
          joining.subscribe(List.of("read"));
          pollUntil(old, joining, 1);
          old.commitSync(Map.of(old.assignment().iterator().next(), new OffsetAndMetadata(10)));
        }
        try (var started = member(cluster, "new")) {
          started.subscribe(List.of("read"));
          assertEquals(10, KafkaClients.read(started, 10).size());
          started.commitSync();
          assertEquals(Set.of(FIRST, SECOND), started.assignment());
        }
        assertEquals(10, committed(cluster, "new", LIMIT));
      }
      aSilentReplicaMayHaveBeenElected(cluster);
      cluster.node(CONTROLLER).start();
      assertEquals(10, committed(cluster, "new", LIMIT));
    }
  }

  /** Nobody knows then what it has let others commit. */
  private void aSilentReplicaMayHaveBeenElected(Cluster cluster) throws Exception {
    int coordinator = coordinator(cluster, "new");
    int silent = Cluster.FIRST_BROKER_ID + (coordinator - Cluster.FIRST_BROKER_ID + 1) % BROKERS;
    cluster.node(silent).pause();
    assertThrows(TimeoutException.class, () -> committed(cluster, "new", Duration.ofSeconds(8)));
    assertEquals(503, readiness(cluster.node(coordinator)));
    cluster.node(silent).resume();
    assertEquals(10, committed(cluster, "new", LIMIT));
    Await.until("it is ready again", () -> readiness(cluster.node(coordinator)) == 200);
  }
}
