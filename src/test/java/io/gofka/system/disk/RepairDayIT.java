package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.Stamp;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Node 3 is stopped for a repair, and then the other nodes lose their power. With {@code
 * -Dgofka.peer=kafka}, Apache Kafka shows that it needs no node 3 either.
 */
@InLongRuns
class RepairDayIT {
  /** With this session timeout, an election would await node 3 for longer than the test. */
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("repair-day", "256m")
          .with("min.insync.replicas", "2")
          .with("broker.session.timeout.ms", "5000");

  private static final int PARTITIONS = 3;

  private final Map<TopicPartition, List<String>> acknowledged = new LinkedHashMap<>();
  private String bootstrap;

  /** Only with "os" may the other nodes have lost records that node 3 has. */
  @ParameterizedTest
  @ValueSource(strings = {"fsync", "os"})
  void partitionsGetLeadersWithoutTheStoppedNode(String durability) throws Exception {
    BrokerSettings settings = SETTINGS.with("gofka.durability", durability);
    try (Cluster cluster = Cluster.combined(3, settings, Broker::create)) {
      cluster.start();
      List<Broker> others = List.of(cluster.node(1), cluster.node(2));
      bootstrap = others.get(0).bootstrap() + "," + others.get(1).bootstrap();
      create("idle", "busy");
      write("idle", "busy");
      awaitInSync(3);
      cluster.node(3).stop();
      create("new");
      write("busy", "new");

      others.forEach(Broker::pause);
      others.forEach(Broker::kill);
      for (Broker node : others) {
        pretendReboot(node);
        node.launch();
      }
      others.forEach(Broker::awaitReady);

      awaitInSync(2);
      write("idle", "busy", "new");
      cluster.node(3).start();
      awaitInSync(3);
      if (!Broker.testsApacheKafka()) {
        boolean warns = others.stream().anyMatch(it -> it.log().contains("best available log"));
        assertEquals(durability.equals("os"), warns, "the controller warns of the elections");
      }
      try (var consumer = KafkaClients.consumer(bootstrap, Map.of("fetch.max.wait.ms", "20"))) {
        acknowledged.forEach(
            (partition, values) -> {
              consumer.assign(List.of(partition));
              assertEquals(
                  values, KafkaClients.valuesOf(KafkaClients.read(consumer, values.size())));
            });
      }
    }
  }

  /** Gofka notices a power failure by the kernel's boot id. Apache Kafka treats a kill alike. */
  private static void pretendReboot(Broker node) throws IOException {
    if (Broker.testsApacheKafka()) {
      return;
    }
    var noOwner = new TopicIdPartition(Uuids.ZERO, "", 0);
    String bootId = Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")).get(0);
    int changed = 0;
    try (var files = Files.newDirectoryStream(node.dataDir().resolve("logs"), "run.*of*[0-9]")) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        byte[] content = Stamp.fromText(noOwner, name, Files.readAllBytes(file)).orElseThrow();
        String earlier = new String(content, UTF_8).replace(bootId, UUID.randomUUID().toString());
        Files.write(file, Stamp.text(noOwner, name, earlier.getBytes(UTF_8)));
        changed++;
      }
    }
    assertNotEquals(0, changed);
  }

  private void create(String... topics) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      for (String topic : topics) {
        get(admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3))).all());
      }
    }
  }

  private void write(String... topics) throws Exception {
    try (var producer = KafkaClients.producer(bootstrap, Map.of())) {
      for (String topic : topics) {
        for (int i = 0; i < PARTITIONS; i++) {
          var partition = new TopicPartition(topic, i);
          List<String> all = acknowledged.computeIfAbsent(partition, any -> new ArrayList<>());
          List<String> values = KafkaClients.values(partition + "-" + all.size() + "-", 100);
          KafkaClients.send(producer, partition, values);
          all.addAll(values);
        }
      }
    }
  }

  private void awaitInSync(int replicas) {
    List<String> topics =
        acknowledged.keySet().stream().map(TopicPartition::topic).distinct().toList();
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      Await.slowlyUntil(
          () -> "each partition has a leader and " + replicas + " in-sync replicas",
          () ->
              get(admin.describeTopics(topics).allTopicNames()).values().stream()
                  .flatMap(topic -> topic.partitions().stream())
                  .allMatch(it -> it.leader() != null && it.isr().size() == replicas));
    }
  }
}
