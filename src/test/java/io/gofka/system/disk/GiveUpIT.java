package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.disk.DamageCommands.assertHas;
import static io.gofka.system.disk.DamageCommands.gofka;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.SegmentFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Both replicas lose the same records and transaction markers. */
@Needs({Need.GOFKA_AS_BROKER, Need.KCAT})
@InLongRuns
class GiveUpIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);
  private static final List<String> REMAINING = List.of("<first>", "<kept>");

  /** From a batch's last value to a byte of the next batch that only its CRC protects. */
  private static final int TO_NEXT_BATCH = 66;

  @Test
  void clientsAndGroupsGoOnWithoutWhatAllReplicasHaveLost() throws Exception {
    var settings =
        BrokerSettings.ofCluster("give-up", "128m")
            .with("offsets.topic.num.partitions", "1")
            .allowingInLog("a repair has failed");
    try (Cluster cluster = Cluster.combined(3, settings)) {
      cluster.start();
      write(cluster.bootstrap());
      cluster.stop();
      damage(cluster);
      cluster.start();
      DamageCommands.electFirstReplica(cluster, ORDERS, List.of(1, 2));
      Broker node = cluster.node(1);

      assertHas(
          "orders-0, offset 1 orders-0, offsets 3 to 4 orders-0, offset 7 Giving these offsets up",
          gofka(node, 1, "scrub orders --give-up --dry-run"));
      assertHas(
          "No damage is known. Gave up orders-0, offset 1.",
          gofka(node, 0, "scrub orders --give-up --yes"));
      assertRemainingIsRead(cluster.bootstrap());

      gofka(node, 0, "scrub __consumer_offsets --give-up --yes --json");
      try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
        var offsets = admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata();
        assertEquals("<older>", get(offsets).get(ORDERS).metadata());

        // A new replica learns the outcomes only from the restored markers.
        var target = Optional.of(new NewPartitionReassignment(List.of(3)));
        get(admin.alterPartitionReassignments(Map.of(ORDERS, target)).all());
      }
      DamageCommands.electFirstReplica(cluster, ORDERS, List.of(3));
      assertRemainingIsRead(cluster.bootstrap());
    }
  }

  private static void write(String bootstrap) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap);
        var producer = KafkaClients.producer(bootstrap, Map.of("transactional.id", "shop"))) {
      get(
          admin
              .createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(1, 2)))))
              .all());
      producer.initTransactions();
      producer.beginTransaction();
      KafkaClients.send(producer, ORDERS, List.of("<first>"));
      producer.commitTransaction();
      producer.beginTransaction();
      KafkaClients.send(producer, ORDERS, List.of("<aborted>"));
      producer.abortTransaction();
      producer.beginTransaction();
      KafkaClients.send(producer, ORDERS, List.of("<lost>"));
      KafkaClients.send(producer, ORDERS, List.of("<kept>"));
      producer.commitTransaction();
      readCommitted(bootstrap, 7); // Waits for the marker.
      KafkaClients.send(bootstrap, ORDERS, List.of("<last>"));
      for (String commit : List.of("<older>", "<newer>")) {
        get(
            admin
                .alterConsumerGroupOffsets(
                    "billing", Map.of(ORDERS, new OffsetAndMetadata(1, commit)))
                .all());
      }
    }
  }

  private static void damage(Cluster cluster) throws IOException {
    for (Broker node : List.of(cluster.node(1), cluster.node(2))) {
      for (String beforeMarker : List.of("<first>", "<aborted>")) {
        var value = SegmentFiles.find(node, ORDERS, beforeMarker);
        new SegmentFiles.Place(value.segment(), value.position() + TO_NEXT_BATCH).flip(0);
      }
      SegmentFiles.find(node, ORDERS, "<lost>").flip(0);
      SegmentFiles.find(node, ORDERS, "<last>").flip(0);
    }
    for (Broker node : cluster.nodes()) {
      SegmentFiles.find(node, OFFSETS, "<newer>").flip(0);
    }
  }

  private static List<String> readCommitted(String bootstrap, long endOffset) {
    List<String> values = new ArrayList<>();
    try (var consumer =
        KafkaClients.consumer(bootstrap, Map.of("isolation.level", "read_committed"))) {
      consumer.assign(List.of(ORDERS));
      consumer.seek(ORDERS, 0);
      Await.until(
          "the consumer is at the end",
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return consumer.position(ORDERS) == endOffset;
          });
    }
    return values;
  }

  private static void assertRemainingIsRead(String bootstrap) {
    assertEquals(REMAINING, readCommitted(bootstrap, 8));
    String options = "-C -t orders -e -X isolation.level=read_committed -X check.crcs=true";
    assertEquals(REMAINING, Kcat.run(bootstrap, null, options.split(" ")).lines().toList());
  }
}
