package io.gofka.system.replication;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** How many replicas topics have and need in clusters without any setting. */
class DefaultReplicasIT {
  private static final BrokerSettings DEFAULTS = BrokerSettings.ofCluster("defaults", "256m");
  private static final String MIN_ISR = "min.insync.replicas";
  private static final TopicPartition PAIR = new TopicPartition("pair", 0);
  private static final TopicPartition TRIPLE = new TopicPartition("triple", 0);

  private Cluster cluster;

  @Test
  void emptiedDiskLosesNoRecord() throws Exception {
    var settings =
        DEFAULTS.allowingInLog(
            "The metadata directory of gofka-2 was emptied|The quorum knows gofka-2 with");
    try (Cluster three = Cluster.combined(3, settings)) {
      cluster = three;
      cluster.start();
      create(new NewTopic("orders", Optional.of(3), Optional.empty()));
      List<String> values = KafkaClients.values("order-", 1_000);
      List<TopicPartition> partitions = new ArrayList<>();
      List.of(0, 1, 2).forEach(i -> partitions.add(new TopicPartition("orders", i)));
      partitions.add(new TopicPartition("on-first-use", 0));
      for (TopicPartition partition : partitions) {
        KafkaClients.send(bootstrap(), partition, values);
      }
      create(new NewTopic(PAIR.topic(), Map.of(0, List.of(2, 1))));

      cluster.node(2).kill();
      TestFolders.delete(cluster.node(2).dataDir());
      KafkaClients.send(bootstrap(), PAIR, List.of("with one of two replicas"));
      create(new NewTopic("meanwhile", Optional.empty(), Optional.empty()));
      cluster.node(2).start();

      for (String topic : List.of("orders", "on-first-use", "meanwhile")) {
        assertEquals(3, first(topic).replicas().size(), topic);
        assertEquals("2 DEFAULT_CONFIG", minIsr(topic));
      }
      assertEquals("1 DEFAULT_CONFIG", minIsr(PAIR.topic()));
      assertEquals(
          "3 DEFAULT_CONFIG",
          setting(ConfigResource.Type.BROKER, "1", "default.replication.factor"));
      for (TopicPartition partition : partitions) {
        assertEquals(values, read(partition, values.size()));
      }
    }
  }

  @Test
  @InLongRuns
  void topicOfAFormingClusterWaitsForTheThirdNode() throws Exception {
    try (Cluster three = Cluster.combined(3, DEFAULTS)) {
      cluster = three;
      cluster.nodes().forEach(Broker::prepare);
      List<Broker> early = List.of(cluster.node(1), cluster.node(2));
      early.forEach(Broker::launch);
      early.forEach(Broker::awaitReady);
      var topic = new NewTopic("early", Optional.empty(), Optional.empty());
      try (Admin admin = KafkaClients.admin(bootstrap())) {
        var impatient = new CreateTopicsOptions().timeoutMs(1_000);
        assertInstanceOf(
            TimeoutException.class,
            KafkaClients.failureOf(admin.createTopics(List.of(topic), impatient).all()));
      }
      cluster.start();
      create(topic);
      assertEquals(3, first("early").replicas().size());
    }
  }

  @Test
  @InLongRuns
  void singleReplicasAreNamedAndTheDoctorsCommandAddsMore() throws Exception {
    try (Cluster three = Cluster.combined(3, DEFAULTS)) {
      cluster = three;
      cluster.start();
      create(new NewTopic("lone", Map.of(0, List.of(1))));
      create(new NewTopic(PAIR.topic(), Map.of(0, List.of(2, 1))));
      assertEquals(
          "the node may stop\nit has the only replica of 1 partition, offline until it is back: lone-0\n",
          http("/health/before-stop?seconds=120"));

      String report = gofka("doctor");
      Matcher command = Pattern.compile("'gofka (topics set-replicas [^']*)'").matcher(report);
      assertTrue(command.find(), report);
      assertFalse(gofka(command.group(1) + " --yes").isEmpty());

      for (String topic : List.of("lone", PAIR.topic())) {
        awaitIsr(topic, 3);
        Await.until(topic + " needs two", () -> minIsr(topic).equals("2 DEFAULT_CONFIG"));
      }
      assertEquals("the node may stop\n", http("/health/before-stop?seconds=120"));
    }
  }

  /** The controller and the leader have different releases, each way round. */
  @Test
  @InLongRuns
  void bothReleasesAgreeOnTheMinimumBeforeAndAfterItIsRaised() throws Exception {
    Path earlier = EarlierRelease.V0_5_0.jar();
    Path now = GofkaProcess.jar();
    try (Cluster separate = Cluster.separate(1, 3, DEFAULTS)) {
      cluster = separate;
      cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(earlier));
      cluster.start();
      create(new NewTopic(PAIR.topic(), Map.of(0, List.of(101, 102))));
      create(new NewTopic(TRIPLE.topic(), Map.of(0, List.of(101, 102, 103))));

      List.of(1, 102, 103).forEach(id -> restart(id, now));
      assertEquals("1 DYNAMIC_DEFAULT_BROKER_CONFIG", minIsr(TRIPLE.topic()));
      assertLeaderAndControllerAgree(1);

      restart(101, now);
      Await.until("it is raised", () -> minIsr(TRIPLE.topic()).equals("2 DEFAULT_CONFIG"));
      assertEquals("1 DEFAULT_CONFIG", minIsr(PAIR.topic()));

      restart(1, earlier);
      assertLeaderAndControllerAgree(2);
      restart(1, now);
      restart(101, earlier);
      assertLeaderAndControllerAgree(2);
    }
  }

  /** Broker 101 is left alone. It commits if, and only if, no other replica stays eligible. */
  private void assertLeaderAndControllerAgree(int ofThreeReplicas) throws Exception {
    cluster.node(103).stop();
    cluster.node(102).stop();
    awaitIsr(PAIR.topic(), 1);
    awaitIsr(TRIPLE.topic(), 1);
    for (TopicPartition partition : List.of(PAIR, TRIPLE)) {
      boolean commitsAlone = partition.equals(PAIR) || ofThreeReplicas == 1;
      assertEquals(commitsAlone, first(partition.topic()).elr().isEmpty(), partition.topic());
      assertEquals(commitsAlone, commits(partition), partition.topic());
    }
    cluster.start();
    awaitAllInSync();
  }

  private boolean commits(TopicPartition partition) throws Exception {
    Map<String, String> once = Map.of("retries", "0", "enable.idempotence", "false");
    try (var producer = KafkaClients.producer(bootstrap(), once)) {
      KafkaClients.send(producer, partition, List.of("alone"));
      return true;
    } catch (ExecutionException refused) {
      assertInstanceOf(NotEnoughReplicasException.class, refused.getCause());
      return false;
    }
  }

  private void restart(int id, Path jar) {
    var node = (GofkaProcess) cluster.node(id);
    node.stop();
    node.replaceJar(jar);
    node.start();
    awaitAllInSync();
  }

  private void awaitAllInSync() {
    awaitIsr(PAIR.topic(), 2);
    awaitIsr(TRIPLE.topic(), 3);
  }

  private void awaitIsr(String topic, int size) {
    Await.slowlyUntil(
        () -> topic + " has " + size + " in sync", () -> first(topic).isr().size() == size);
  }

  private String bootstrap() {
    List<String> brokers = List.of(cluster.bootstrap().split(","));
    return cluster.nodes().stream()
        .filter(Broker::isRunning)
        .map(Broker::bootstrap)
        .filter(brokers::contains)
        .collect(Collectors.joining(","));
  }

  private void create(NewTopic topic) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      get(admin.createTopics(List.of(topic)).all());
    }
  }

  private List<String> read(TopicPartition partition, int count) {
    return KafkaClients.valuesOf(KafkaClients.readAll(bootstrap(), partition, count));
  }

  private TopicPartitionInfo first(String topic) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      var described = get(admin.describeTopics(List.of(topic)).allTopicNames());
      return described.get(topic).partitions().getFirst();
    }
  }

  private String minIsr(String topic) throws Exception {
    return setting(ConfigResource.Type.TOPIC, topic, MIN_ISR);
  }

  /** The value and its source. */
  private String setting(ConfigResource.Type type, String owner, String name) throws Exception {
    var resource = new ConfigResource(type, owner);
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      ConfigEntry entry =
          get(admin.describeConfigs(List.of(resource)).all()).get(resource).get(name);
      return entry.value() + " " + entry.source();
    }
  }

  private String gofka(String line) {
    var calls = new CommandLineCalls();
    int exitCode = calls.run(List.of((line + " --bootstrap " + bootstrap()).split(" ")));
    assertEquals(0, exitCode, () -> calls.out + "\n" + calls.err);
    return calls.out.toString();
  }

  private String http(String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(cluster.node(1).httpAddress() + path)).build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      var response = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertEquals(200, response.statusCode(), response.body());
      return response.body();
    }
  }
}
