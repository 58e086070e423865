package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.disk.DamageCommands.assertHas;
import static io.gofka.system.disk.DamageCommands.electFirstReplica;
import static io.gofka.system.disk.DamageCommands.field;
import static io.gofka.system.disk.DamageCommands.gofka;
import static io.gofka.system.disk.DamageCommands.reports;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.SegmentFiles;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;

/** Bits flip in the segments of running nodes, which Kafka's clients use. */
@InCi
class DamageIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final int BATCH_RECORDS = 10;

  /** A segment holds about three batches. */
  private static final List<String> VALUES =
      IntStream.range(0, 300).mapToObj(i -> "<" + i + ">" + "x".repeat(1_000)).toList();

  private static final String FAILED_REPAIR = "orders-0: a repair has failed";

  private static String fetch(Broker node, String path) throws IOException {
    try (var body = URI.create(node.httpAddress() + path).toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  /** The restart makes the brokers verify these records, which they trust just after a write. */
  private static void writeAndRestart(Cluster cluster, List<Integer> replicas) throws Exception {
    cluster.start();
    try (Admin admin = KafkaClients.admin(cluster.bootstrap());
        var producer = KafkaClients.producer(cluster.bootstrap(), Map.of("linger.ms", "60000"))) {
      var topic =
          new NewTopic(ORDERS.topic(), Map.of(0, replicas))
              .configs(Map.of("internal.segment.bytes", "32768"));
      get(admin.createTopics(List.of(topic)).all());
      for (int first = 0; first < VALUES.size(); first += BATCH_RECORDS) {
        KafkaClients.send(producer, ORDERS, VALUES.subList(first, first + BATCH_RECORDS));
      }
    }
    cluster.stop();
    cluster.start();
    electFirstReplica(cluster, ORDERS, replicas);
  }

  /** Flips one bit in the value of a record. */
  private static void damage(Broker node, int offset) throws IOException {
    assertTrue(SegmentFiles.find(node, ORDERS, "<" + offset + ">x").flip(0));
  }

  /** Like librdkafka by default, this consumer would accept a false value. */
  private static List<String> read(String bootstrap, int fromOffset, int count) {
    try (var consumer = KafkaClients.consumer(bootstrap, Map.of("check.crcs", "false"))) {
      consumer.assign(List.of(ORDERS));
      consumer.seek(ORDERS, fromOffset);
      return KafkaClients.valuesOf(KafkaClients.read(consumer, count));
    }
  }

  /** Kafka's classes check each batch's CRC. */
  private static List<String> valuesOnDisk(Broker node) throws IOException {
    List<String> values = new ArrayList<>();
    for (Path segment : SegmentFiles.of(node, ORDERS)) {
      try (FileRecords records = FileRecords.open(segment.toFile(), false)) {
        for (RecordBatch batch : records.batches()) {
          batch.ensureValid();
          for (Record record : batch) {
            assertEquals(values.size(), record.offset());
            values.add(UTF_8.decode(record.value()).toString());
          }
        }
      }
    }
    return values;
  }

  @Test
  void replicasThatAreDamagedAtDifferentPlacesRepairEachOther() throws Exception {
    repairBesideABrokerOf(GofkaProcess.jar());
  }

  @InLongRuns
  @Test
  void brokerOfTheLastReleaseGivesAndGetsCopies() throws Exception {
    repairBesideABrokerOf(EarlierRelease.LATEST.jar());
  }

  private static void repairBesideABrokerOf(Path jar) throws Exception {
    var settings = BrokerSettings.ofCluster("damage", "128m");
    try (Cluster cluster = Cluster.combined(3, settings)) {
      ((GofkaProcess) cluster.node(3)).replaceJar(jar);
      writeAndRestart(cluster, List.of(1, 2, 3));
      Broker leader = cluster.node(1);
      damage(leader, 15);
      damage(leader, 205);
      damage(cluster.node(2), 75);
      damage(cluster.node(2), 205); // Only broker 3 has a good copy of this record.
      damage(cluster.node(3), 145);

      List<String> expected = new ArrayList<>(VALUES);
      assertEquals(expected, read(cluster.bootstrap(), 0, expected.size()));
      KafkaClients.send(cluster.bootstrap(), ORDERS, List.of("after"));
      expected.add("after");

      List<JsonObject> first = reports(leader, "scrub orders");
      assertEquals(List.of(0, 0, 0), field(first, "damagedReplicas"));
      assertEquals(1, first.get(2).getInteger("repairedRanges"), first::toString);
      List<JsonObject> second = reports(leader, "scrub orders");
      assertEquals(List.of(0, 0, 0), field(second, "foundRanges"));
      assertTrue(
          field(second, "scrubbedBytes").stream().allMatch(bytes -> bytes > 300_000),
          second::toString);
      assertEquals(expected, read(cluster.bootstrap(), 0, expected.size()));

      cluster.stop();
      for (Broker node : cluster.nodes()) {
        assertEquals(expected, valuesOnDisk(node));
      }
    }
  }

  @Test
  @InLongRuns
  void rangeWithoutAGoodCopyIsNamedUntilItIsGivenUp() throws Exception {
    giveUpDamageThatIsFoundBy(GofkaProcess.jar());
  }

  @InLongRuns
  @Test
  void damageThatTheLastReleaseHasFoundIsKnownAfterAnUpgrade() throws Exception {
    giveUpDamageThatIsFoundBy(EarlierRelease.LATEST.jar());
  }

  private static void giveUpDamageThatIsFoundBy(Path jar) throws Exception {
    var settings = BrokerSettings.ofCluster("damage-alone", "128m").allowingInLog(FAILED_REPAIR);
    try (Cluster cluster = Cluster.combined(1, settings)) {
      var node = (GofkaProcess) cluster.node(1);
      node.replaceJar(jar);
      writeAndRestart(cluster, List.of(1));
      damage(node, 45);
      String range = "orders-0 on broker 1, offsets 40 to 49";
      String remedy = "scrub orders --give-up";

      String scrubbed = gofka(node, 1, "scrub orders");
      assertHas("Damaged: " + range, scrubbed);
      assertHas(remedy, scrubbed);
      String metrics = fetch(node, "/metrics");
      assertHas("gofka_log_damaged_partitions 1 ", metrics);
      assertHas("gofka_log_damage_found_total 1 ", metrics);
      assertHas("gofka_log_damage_repaired_total 0 ", metrics);
      Await.until(
          "the dashboard has an event",
          () -> fetch(node, "/api/v1/views/events").contains("has damaged records in 1 replica"));

      cluster.stop();
      node.replaceJar(GofkaProcess.jar());
      cluster.start();
      assertHas("Damaged: " + range, gofka(node, 1, "scrub --status"));
      assertHas(range, gofka(node, 1, "scrub orders")); // Waits for the repair to fail.
      String diagnosis = gofka(node, 3, "doctor");
      assertHas("FAILURE Damage Damaged on disk, and not repaired: " + range, diagnosis);
      assertHas(remedy, diagnosis);
      assertEquals(VALUES.subList(0, 40), read(node.bootstrap(), 0, 40));
      assertEquals(VALUES.subList(50, 300), read(node.bootstrap(), 50, 250));
      KafkaClients.send(node.bootstrap(), ORDERS, List.of("after"));

      gofka(node, 0, remedy + " --yes");
      assertEquals(VALUES.subList(50, 300), read(node.bootstrap(), 40, 250).subList(0, 250));
      assertHas("No damage is known.", gofka(node, 0, "scrub"));
    }
  }

  @InLongRuns
  @Test
  void brokerThatCannotScrubIsNamed() throws Exception {
    try (var kafka = new ApacheKafkaProcess(BrokerSettings.named("scrub-kafka"))) {
      kafka.start();
      assertHas("Apache Kafka neither scrubs", gofka(kafka, 1, "scrub"));
    }
  }
}
