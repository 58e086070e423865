package io.gofka.system.replication;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka set-aside} from the jar, with nodes from the jar and Kafka's clients. */
@InLongRuns
class SetAsideIT {
  private static final int FIRST = Cluster.FIRST_BROKER_ID;
  private static final int SECOND = FIRST + 1;
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @TempDir Path files;

  private static ForkedProcess.Result gofka(Broker at, int exitCode, String line, String... more) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of(more));
    words.addAll(List.of("-b", at.bootstrap(), "--timeout", "600"));
    var result =
        ForkedProcess.run(
            GofkaProcess.shortLived("64m", List.of(), words.toArray(String[]::new)), Hang.LIMIT);
    assertEquals(exitCode, result.exitCode(), result.all());
    return result;
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.replaceAll(" +", " ").contains(part), text);
  }

  private static void awaitIsr(Broker at, Integer... ids) {
    try (Admin admin = KafkaClients.admin(at.bootstrap())) {
      Await.until(
          "the ISR is " + List.of(ids),
          () ->
              get(admin.describeTopics(List.of("orders")).allTopicNames())
                  .get("orders")
                  .partitions()
                  .get(0)
                  .isr()
                  .stream()
                  .map(it -> it.id())
                  .sorted()
                  .toList()
                  .equals(List.of(ids)));
    }
  }

  /** Returns the values that a consumer of committed records gets. */
  private static List<String> writeRecordsOfEachKind(String bootstrap) throws Exception {
    for (String codec : KafkaClients.CODECS) {
      try (var producer = KafkaClients.producer(bootstrap, Map.of("compression.type", codec))) {
        var record = new ProducerRecord<>("orders", "key", codec);
        record.headers().add("binary", new byte[] {-1, 0});
        producer.send(record).get();
      }
    }
    try (var producer =
        KafkaClients.producer(
            bootstrap, Map.of("transactional.id", "shop", "transaction.timeout.ms", "900000"))) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", "aborted")).get();
      producer.abortTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", "tombstone", null)).get();
      producer.commitTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", "open")).get();
      producer.close(Duration.ZERO); // Otherwise it aborts the transaction.
    }
    List<String> values = new ArrayList<>(KafkaClients.CODECS);
    values.add(null);
    return values;
  }

  @Test
  void recordsThatAnUncleanElectionDropsArePrintedAndProducedAgain() throws Exception {
    produceAgainWhatIsSetAsideBy(GofkaProcess.jar());
  }

  @Test
  void recordsThatTheLastReleaseHasSetAsideAreProducedAgainAfterAnUpgrade() throws Exception {
    produceAgainWhatIsSetAsideBy(EarlierRelease.LATEST.jar());
  }

  private void produceAgainWhatIsSetAsideBy(Path jar) throws Exception {
    var settings =
        BrokerSettings.ofCluster("set-aside", "128m")
            .with("transaction.state.log.replication.factor", "1")
            .with("transaction.state.log.min.isr", "1")
            .with("transaction.state.log.num.partitions", "1");
    try (Cluster cluster = Cluster.separate(1, 2, settings)) {
      cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(jar));
      cluster.start();
      Broker first = cluster.node(FIRST);
      Broker second = cluster.node(SECOND);
      try (Admin admin = KafkaClients.admin(first.bootstrap())) {
        var topic =
            new NewTopic("orders", Map.of(0, List.of(FIRST, SECOND)))
                .configs(
                    Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1"));
        get(admin.createTopics(List.of(topic)).all());
      }
      KafkaClients.send(first.bootstrap(), ORDERS, List.of("before"));
      second.stop();
      List<String> expected = new ArrayList<>(List.of("before", "after"));
      expected.addAll(writeRecordsOfEachKind(first.bootstrap()));
      String committed = gofka(first, 0, "consume orders --json --from 1").out();
      String all =
          gofka(first, 0, "consume orders --json --from 1 --isolation-level read_uncommitted")
              .out();

      first.stop();
      second.start();
      awaitIsr(second, SECOND);
      KafkaClients.send(second.bootstrap(), ORDERS, List.of("after"));
      assertHas("folders of broker 101 are unknown", gofka(second, 1, "set-aside").err());
      first.allowInLog("orders-0: records from 1 on are lost");
      first.start();
      awaitIsr(second, FIRST, SECOND);
      for (Broker node : cluster.nodes()) {
        if (((GofkaProcess) node).replaceJar(GofkaProcess.jar())) {
          node.stop();
          node.start();
          awaitIsr(second, FIRST, SECOND);
        }
      }

      JsonArray folders =
          new JsonObject(gofka(second, 0, "set-aside --json").out()).getJsonArray("folders");
      assertEquals(1, folders.size(), folders.encode());
      String folder = folders.getJsonObject(0).getString("folder");
      assertHas(
          "WARNING Set aside Records of orders-0 on broker 101",
          gofka(second, 3, "doctor --strict").out());
      var printed = gofka(second, 0, "set-aside print --json", folder);
      assertEquals(committed, printed.out());
      assertHas("1 record of aborted transactions", printed.err());
      assertHas("1 record of transactions whose end isn't in the folder", printed.err());
      assertEquals(
          all, gofka(second, 0, "set-aside print --json --include open,aborted", folder).out());

      Path saved = Files.writeString(files.resolve("saved.jsonl"), printed.out());
      gofka(second, 0, "produce orders --json", saved.toString());
      assertEquals(
          expected,
          KafkaClients.valuesOf(KafkaClients.readAll(second.bootstrap(), ORDERS, expected.size())));

      gofka(second, 0, "set-aside delete --yes", folder);
      assertHas("Nothing is set aside.", gofka(second, 0, "set-aside").out());
    }
  }

  @Test
  void brokerThatCannotListItsFoldersIsNamed() throws Exception {
    try (var kafka = new ApacheKafkaProcess(BrokerSettings.named("set-aside-kafka"))) {
      kafka.start();
      assertHas("Apache Kafka doesn't list them", gofka(kafka, 1, "set-aside").err());
    }
  }
}
