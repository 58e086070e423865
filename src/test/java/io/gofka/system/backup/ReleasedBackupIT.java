package io.gofka.system.backup;

import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.backup.BackupCommand.Point;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last release and this release continue one backup, and restore each other's points. */
@InLongRuns
class ReleasedBackupIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String GROUP = "billing";
  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("backup-upgrade")
          .with("transaction.state.log.num.partitions", "1")
          .with("offsets.topic.num.partitions", "1");

  private record Content(List<Side.Seen> records, Map<TopicPartition, OffsetAndMetadata> offsets) {
    static Content of(Side cluster) throws Exception {
      return new Content(
          cluster.read(ORDERS.topic(), "read_committed"),
          get(cluster.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata()));
    }
  }

  @TempDir Path folder;

  @Test
  void eachPointIsRestoredWithItsGuarantee() throws Exception {
    var backup = new BackupCommand(folder);
    var node = new GofkaProcess(SETTINGS);
    node.replaceJar(EarlierRelease.LATEST.jar());
    node.start();
    try (var cluster = new Side(node)) {
      String address = "--bootstrap=" + cluster.bootstrap();
      cluster.createTopic(ORDERS.topic(), 1, Map.of());
      Content first = write(cluster);
      Point ofOldCommand = backup.list(backupOfLastRelease("run", address).getString("time"));
      assertEquals("exactly-once", ofOldCommand.guarantee());
      Content second = write(cluster);
      Point ofOldBroker = backup.run(cluster);
      assertEquals("exactly-once", ofOldBroker.guarantee());

      node.stop();
      node.replaceJar(GofkaProcess.jar());
      node.start();
      Content third = write(cluster);
      Point upgraded = backup.run(cluster);
      assertEquals("exactly-once", upgraded.guarantee(), upgraded.guaranteeCause());
      Content fourth = write(cluster);
      Point continued = backup.list(backupOfLastRelease("run", address).getString("time"));

      var points =
          Map.of(ofOldCommand, first, ofOldBroker, second, upgraded, third, continued, fourth);
      for (var point : points.entrySet()) {
        empty(cluster);
        assertEquals(
            point.getKey().guarantee(), backup.restore(cluster, point.getKey()).guarantee());
        assertEquals(point.getValue(), Content.of(cluster));
      }
      empty(cluster);
      backupOfLastRelease("restore", address, "--yes", "--at=" + upgraded.time());
      assertEquals(third, Content.of(cluster));
    }
  }

  /** Commits a transaction, and moves the group to the end. */
  private static Content write(Side cluster) throws Exception {
    long start = cluster.ends(ORDERS.topic()).get(0);
    try (var producer = cluster.producer(Map.of("transactional.id", "shop"))) {
      producer.initTransactions();
      producer.beginTransaction();
      Side.send(producer, ORDERS.topic(), 5);
      producer.commitTransaction();
    }
    int marked = 6;
    Await.until(
        "the marker is written", () -> cluster.ends(ORDERS.topic()).get(0) == start + marked);
    var offsets = Map.of(ORDERS, new OffsetAndMetadata(start + marked));
    get(cluster.admin().alterConsumerGroupOffsets(GROUP, offsets).all());
    return Content.of(cluster);
  }

  private static void empty(Side cluster) throws Exception {
    get(cluster.admin().deleteConsumerGroups(List.of(GROUP)).all());
    get(cluster.admin().deleteTopics(List.of(ORDERS.topic())).all());
  }

  private JsonObject backupOfLastRelease(String verb, String... options) throws IOException {
    String jar = EarlierRelease.LATEST.jar().toString();
    var words = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-jar", jar));
    words.addAll(List.of("backup", verb, folder.toString(), "--json"));
    words.addAll(List.of(options));
    ForkedProcess.Result result = ForkedProcess.run(Java.command("256m", words), LONG_LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return new JsonObject(result.out());
  }
}
