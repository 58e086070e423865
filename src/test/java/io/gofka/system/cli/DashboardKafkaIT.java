package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.OlderKafka;
import io.gofka.system.process.Visitor;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** {@code gofka dashboard} in 256 MB of heap, with a large and with an old Apache Kafka. */
@InLongRuns
class DashboardKafkaIT {
  private static final int PARTITIONS = 10;
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("dashboard-kafka", "768m")
          .with("offsets.topic.num.partitions", "1")
          .with("group.coordinator.append.linger.ms", "0")
          .with("offsets.topic.replication.factor", "1")
          .with("log.cleaner.dedupe.buffer.size", "2000000")
          .with("log.index.size.max.bytes", "65536");

  private final Visitor visitor = new Visitor(Optional.empty());

  @Test
  void showsFiveThousandPartitionsAndTenThousandGroups() throws Exception {
    try (Broker kafka = new ApacheKafkaProcess(SETTINGS)) {
      watch(kafka, 500, 20, Set.of("acls"));
    }
  }

  @Test
  void showsKafkaWithZooKeeper() throws Exception {
    try (var older = new OlderKafka("2.8.2");
        Broker kafka = older.broker(SETTINGS)) {
      watch(kafka, 2, 3, Set.of("acls", "quorum", "transactions"));
    }
  }

  private void watch(Broker kafka, int topics, int groupsOfTopic, Set<String> unsupported)
      throws Exception {
    kafka.start();
    fill(kafka.bootstrap(), topics, groupsOfTopic);
    try (DashboardProcess dashboard = DashboardProcess.start(kafka.bootstrap())) {
      String views = dashboard.page() + "/api/v1/views/";
      assertEquals(topics * PARTITIONS, get(views + "now").getInteger("partitions"));
      Await.slowlyUntil(
          () -> "all groups are shown: " + get(views + "groups"),
          () -> get(views + "groups").getInteger("groups") == topics * groupsOfTopic);
      String group = views + "group?group=t0-reader-0";
      Await.slowlyUntil(
          () -> "the age of the lag is known: " + get(group),
          () -> get(group).containsKey("behind"));
      assertEquals(3, get(group).getInteger("records"));
      Await.slowlyUntil(
          () -> "only these parts are unknown: " + unsupported + get(group),
          () -> gaps(get(group)).equals(unsupported));
      assertEquals("", dashboard.process().err());
    }
  }

  private JsonObject get(String url) {
    return new JsonObject(visitor.get(url).body());
  }

  /** Without the gaps that every Apache Kafka has. */
  private static Set<String> gaps(JsonObject view) {
    Set<String> gaps = new HashSet<>(view.getJsonObject("gaps").fieldNames());
    gaps.removeAll(Set.of("internals", "flow", "raft", "chaos", "moves", "schemas"));
    return gaps;
  }

  private static void fill(String bootstrap, int topics, int groupsOfTopic) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      var all =
          IntStream.range(0, topics)
              .mapToObj(number -> new NewTopic("t" + number, PARTITIONS, (short) 1))
              .toList();
      KafkaClients.get(admin.createTopics(all).all());
      KafkaClients.send(bootstrap, new TopicPartition("t" + (topics - 1), 0), List.of("last"));
      KafkaClients.send(bootstrap, new TopicPartition("t0", 0), KafkaClients.values("order", 3));
      for (int number = 0; number < topics; number++) {
        commit(admin, "t" + number, groupsOfTopic);
      }
    }
  }

  private static void commit(Admin admin, String topic, int groups) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    IntStream.range(0, PARTITIONS)
        .forEach(index -> offsets.put(new TopicPartition(topic, index), new OffsetAndMetadata(0)));
    List<KafkaFuture<Void>> commits =
        IntStream.range(0, groups)
            .mapToObj(
                number ->
                    admin.alterConsumerGroupOffsets(topic + "-reader-" + number, offsets).all())
            .toList();
    for (KafkaFuture<Void> commit : commits) {
      KafkaClients.get(commit);
    }
  }
}
