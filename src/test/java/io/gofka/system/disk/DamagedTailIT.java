package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.disk.DamageCommands.assertHas;
import static io.gofka.system.disk.DamageCommands.gofka;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Nodes are killed, and their disks lose sectors of records that were never synced. */
@Needs({Need.GOFKA_AS_BROKER, Need.LINUX})
@InLongRuns
class DamagedTailIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final int BATCH_RECORDS = 10;
  private static final List<String> VALUES =
      IntStream.range(0, 100).mapToObj(i -> "<" + i + ">" + "x".repeat(1_000)).toList();

  private static void write(String bootstrap, List<Integer> replicas) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap);
        var producer = KafkaClients.producer(bootstrap, Map.of("linger.ms", "60000"))) {
      get(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, replicas)))).all());
      for (int first = 0; first < VALUES.size(); first += BATCH_RECORDS) {
        KafkaClients.send(producer, ORDERS, VALUES.subList(first, first + BATCH_RECORDS));
      }
    }
  }

  /** Hits the end of this record's batch, and the header of the next batch. */
  private static void zeroBehind(Broker node, int lastOfBatch) throws IOException {
    SegmentFiles.Place place = SegmentFiles.find(node, ORDERS, "<" + lastOfBatch + ">x");
    try (var file = FileChannel.open(place.segment(), WRITE)) {
      file.write(ByteBuffer.allocate(4_096), place.position());
    }
  }

  private static List<String> read(String bootstrap, int count) {
    return KafkaClients.valuesOf(KafkaClients.readAll(bootstrap, ORDERS, count));
  }

  @Test
  void killedReplicasThatHaveEachLostAnotherSectorLoseNothing() throws Exception {
    var settings =
        BrokerSettings.ofCluster("damaged-tails", "128m")
            .with("gofka.durability", "os")
            .allowingInLog("orders-0: can't be opened .* The log waits for a good copy");
    try (Cluster cluster = Cluster.combined(3, settings)) {
      cluster.start();
      write(cluster.bootstrap(), List.of(1, 2, 3));
      cluster.nodes().forEach(Broker::kill);
      zeroBehind(cluster.node(1), 19);
      zeroBehind(cluster.node(2), 49);
      zeroBehind(cluster.node(3), 79);
      cluster.start();
      assertEquals(VALUES, read(cluster.bootstrap(), VALUES.size()));
    }
  }

  @Test
  void replicasThatHaveLostTheSameBatchesGoOnWithTheLongestLog() throws Exception {
    var settings =
        BrokerSettings.ofCluster("lost-tails", "128m")
            .with("gofka.durability", "os")
            .allowingInLog("orders-0: (can't be opened|a power failure or the disk has damaged)");
    try (Cluster cluster = Cluster.combined(3, settings)) {
      cluster.start();
      write(cluster.bootstrap(), List.of(1, 2, 3));
      cluster.nodes().forEach(Broker::kill);
      for (Broker node : cluster.nodes()) {
        zeroBehind(node, 59);
      }
      zeroBehind(cluster.node(1), 49);
      zeroBehind(cluster.node(3), 49);
      cluster.start();
      Broker asked = cluster.node(1);
      String findings = gofka(asked, 3, "doctor");
      assertHas("orders-0 on broker 2, from offset 50 on", findings);
      assertHas("gofka scrub orders --give-up", findings);
      Await.until(
          "all replicas have searched for a copy",
          () -> {
            String plan = DamageCommands.run(asked, "scrub orders --give-up --dry-run").all();
            return plan.contains("broker 1: orders-0, offsets 40 to 99")
                && plan.contains("broker 2: orders-0, offsets 50 to 99")
                && plan.contains("broker 3: orders-0, offsets 40 to 99");
          });
      assertHas("on broker 3 no longer waits", gofka(asked, 0, "scrub orders --give-up --yes"));
      assertEquals(VALUES.subList(0, 50), read(cluster.bootstrap(), 50));
    }
  }

  @Test
  void singleNodeLosesOnlyTheOffsetsThatAreGivenUp() throws Exception {
    var settings =
        BrokerSettings.named("damaged-tail")
            .with("gofka.durability", "os")
            .allowingInLog("orders-0: (the disk has damaged|a repair has failed)");
    try (Broker node = Broker.create(settings)) {
      node.start();
      write(node.bootstrap(), List.of(1));
      node.kill();
      zeroBehind(node, 19);
      node.start();
      assertHas("offsets 10 to 29", gofka(node, 1, "scrub orders"));
      gofka(node, 0, "scrub orders --give-up --yes");
      List<String> rest = new ArrayList<>(VALUES);
      rest.subList(10, 30).clear();
      assertEquals(rest, read(node.bootstrap(), rest.size()));
    }
  }
}
