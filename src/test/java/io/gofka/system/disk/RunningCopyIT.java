package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.disk.DamageCommands.assertHas;
import static io.gofka.system.disk.DamageCommands.gofka;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.SegmentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A single node starts from a copy of its running self, in which the segments are the oldest. */
@Needs(Need.GOFKA_AS_BROKER)
@InLongRuns
class RunningCopyIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);

  @Test
  void oneCommandGivesUpTheMissingOffsetsOfAllTopicsAndKeepsTheRest() throws Exception {
    // The second write of each log syncs its segment, and no journal can restore that write.
    var settings =
        BrokerSettings.named("running-copy")
            .with("gofka.durability", "os")
            .with("log.flush.interval.messages", "2")
            .with("offsets.topic.num.partitions", "1")
            .allowingInLog("can't be opened .* lack the synced .* `gofka scrub --give-up`");
    try (Broker node = Broker.create(settings)) {
      node.start();
      write(node, "<copied>", 1);
      Map<Path, byte[]> copies = new HashMap<>();
      for (TopicPartition partition : List.of(ORDERS, OFFSETS)) {
        Path segment = SegmentFiles.find(node, partition, "<copied>").segment();
        copies.put(segment, Files.readAllBytes(segment));
      }
      write(node, "<missing>", 2);
      node.kill();
      for (var copy : copies.entrySet()) {
        Files.write(copy.getKey(), copy.getValue());
      }
      node.start();

      Await.until(
          "the doctor names the command",
          () ->
              DamageCommands.runWithDefaultTimeout(node, "doctor")
                  .all()
                  .contains("'gofka scrub --give-up"));
      String output = gofka(node, 0, "scrub --give-up --yes");

      assertHas("broker 1: orders-0, offset 1 Each log keeps its other records", output);
      assertHas("Gave up __consumer_offsets-0, offset 1. Gave up orders-0, offset 1.", output);
      KafkaClients.send(node.bootstrap(), ORDERS, List.of("<new>"));
      assertEquals(
          List.of("0<copied>", "2<new>"),
          KafkaClients.readAll(node.bootstrap(), ORDERS, 2).stream()
              .map(record -> record.offset() + record.value())
              .toList());
      try (Admin admin = KafkaClients.admin(node.bootstrap())) {
        var offsets = admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata();
        assertEquals("<copied>", get(offsets).get(ORDERS).metadata());
      }
    }
  }

  /** Writes the text as a record, and with a group's offset. */
  private static void write(Broker node, String text, long offset) throws Exception {
    KafkaClients.send(node.bootstrap(), ORDERS, List.of(text));
    try (Admin admin = KafkaClients.admin(node.bootstrap())) {
      var commit = Map.of(ORDERS, new OffsetAndMetadata(offset, text));
      get(admin.alterConsumerGroupOffsets("billing", commit).all());
    }
  }
}
