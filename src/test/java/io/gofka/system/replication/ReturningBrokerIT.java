package io.gofka.system.replication;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

/** What a broker does with its logs when the cluster has gone on without it. */
@InLongRuns
class ReturningBrokerIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("returning-broker", "256m")
          .with("min.insync.replicas", "1")
          .with("unclean.leader.election.enable", "true")
          .allowingInLog("are lost, though they were committed");

  @Test
  void keepsWhatAnUncleanElectionHasLostAndDeletesADeletedTopic() throws Exception {
    try (Cluster cluster = Cluster.separate(1, 2, SETTINGS)) {
      cluster.start();
      Broker returning = cluster.node(101);
      Broker other = cluster.node(102);
      try (Admin admin = KafkaClients.admin(returning.bootstrap())) {
        Map<Integer, List<Integer>> replicas = Map.of(0, List.of(101, 102));
        get(
            admin
                .createTopics(
                    List.of(new NewTopic("orders", replicas), new NewTopic("gone", replicas)))
                .all());
      }
      awaitTwoInSync(returning);
      write(returning, "gone", "any");
      write(returning, "orders", "common");
      other.stop();
      List<String> lost = write(returning, "orders", "lost");
      returning.stop();
      other.start();
      write(other, "orders", "new");
      try (Admin admin = KafkaClients.admin(other.bootstrap())) {
        get(admin.deleteTopics(List.of("gone")).all());
      }

      returning.start();
      awaitTwoInSync(other);

      Path logs = returning.dataDir().resolve("logs");
      List<String> kept = new ArrayList<>();
      for (Path folder : files(logs, ".*-stray")) {
        for (Path segment : files(folder, ".*\\.log")) {
          MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
              .records()
              .forEach(it -> kept.add(StandardCharsets.UTF_8.decode(it.value()).toString()));
        }
      }
      assertEquals(lost, kept);
      Await.until("the deleted topic has no folder", () -> files(logs, "gone-.*").isEmpty());
    }
  }

  private static List<String> write(Broker broker, String topic, String prefix) throws Exception {
    List<String> values = KafkaClients.values(prefix, 10);
    try (var producer = KafkaClients.producer(broker.bootstrap(), Map.of())) {
      KafkaClients.send(producer, new TopicPartition(topic, 0), values);
    }
    return values;
  }

  private static void awaitTwoInSync(Broker broker) {
    try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
      Await.until(
          "both replicas are in sync",
          () ->
              get(admin.describeTopics(List.of("orders")).allTopicNames())
                      .get("orders")
                      .partitions()
                      .get(0)
                      .isr()
                      .size()
                  == 2);
    }
  }

  private static List<Path> files(Path folder, String pattern) throws IOException {
    try (var files = Files.list(folder)) {
      return files.filter(it -> it.getFileName().toString().matches(pattern)).sorted().toList();
    }
  }
}
