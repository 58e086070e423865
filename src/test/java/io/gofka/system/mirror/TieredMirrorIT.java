package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.S3Server;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A topic moves from the tiered storage of Apache Kafka into Gofka's. */
@InLongRuns
class TieredMirrorIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String CHECK_MS = "log.retention.check.interval.ms";

  /** Three transactions of ten records and a marker. */
  private static final int ROUND = 33;

  @Test
  void tieredTopicIsCopiedUploadedPromotedAndRestored() throws Exception {
    Broker kafka =
        ApacheKafkaProcess.withLocalTieredStorage(
            MirrorFixture.SOURCE
                .with(CHECK_MS, "200")
                .with("transaction.state.log.num.partitions", "1"));
    try (S3Server server = S3Server.seaweedFs();
        var both =
            new MirrorFixture(
                new Side(kafka),
                new Side(server.node(MirrorFixture.TARGET.with(CHECK_MS, "200"))))) {
      both.source.createTopic(
          "orders", 1, Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
      writeRound(both.source);
      awaitOffset(both.source, OffsetSpec.earliestLocal(), ROUND);
      both.source.deleteBefore("orders", 3); // Inside of a batch.

      both.create("old");
      assertEquals(17, both.awaitSame("orders").size());
      assertEquals("true", both.target.setting("orders", "remote.storage.enable"));
      both.target.set("orders", "gofka.remote.upload.ms", "1");
      awaitOffset(both.target, OffsetSpec.earliestLocal(), ROUND);
      assertEquals(17, both.awaitSame("orders").size());

      Broker gofka = both.target.nodes().get(0);
      gofka.kill();
      writeRound(both.source);
      both.source.deleteBefore("orders", 25);
      gofka.start();
      awaitOffset(both.target, OffsetSpec.earliestLocal(), 2 * ROUND);
      awaitOffset(both.target, OffsetSpec.earliest(), 25);
      List<Side.Seen> copied = both.awaitSame("orders");
      assertEquals(27, copied.size());

      both.mirror("promote", "old", "--yes");
      writeRound(both.target);
      awaitOffset(both.target, OffsetSpec.earliestLocal(), 3 * ROUND);
      List<Side.Seen> all = both.target.read("orders", "read_committed");
      assertEquals(copied, all.subList(0, 27));
      assertEquals(47, all.size());

      get(both.target.admin().deleteTopics(List.of("orders")).all());
      restore(both.target);
      assertEquals(all, both.target.read("orders", "read_committed"));
    }
  }

  @Test
  void topicThatIsDeletedBeforeItsPromotionComesBackAsAnOrdinaryTopic() throws Exception {
    Broker kafka =
        ApacheKafkaProcess.withLocalTieredStorage(
            MirrorFixture.SOURCE.with("transaction.state.log.num.partitions", "1"));
    try (S3Server server = S3Server.seaweedFs();
        var both =
            new MirrorFixture(new Side(kafka), new Side(server.node(MirrorFixture.TARGET)))) {
      both.source.createTopic("orders", 1, Map.of("remote.storage.enable", "true"));
      writeRound(both.source);
      both.create("old");
      List<Side.Seen> copied = both.awaitSame("orders");
      both.target.set("orders", "gofka.remote.upload.ms", "1");
      awaitOffset(both.target, OffsetSpec.latestTiered(), ROUND - 1);

      both.mirror("remove", "old", "--delete-topics", "--yes");
      restore(both.target);
      assertEquals(copied, both.target.read("orders", "read_committed"));
      writeRound(both.target);
      awaitOffset(both.target, OffsetSpec.latestTiered(), 2 * ROUND - 1);
      List<Side.Seen> all = both.target.read("orders", "read_committed");
      assertEquals(copied, all.subList(0, 20));
      assertEquals(40, all.size());
    }
  }

  @Test
  void lastBatchThatIsOnlyInTheBucketShowsThatTheSourceHasLostRecords() throws Exception {
    Broker kafka = ApacheKafkaProcess.withLocalTieredStorage(MirrorFixture.SOURCE);
    var target = MirrorFixture.TARGET.with(CHECK_MS, "200").with("log.local.retention.ms", "1");
    try (S3Server server = S3Server.seaweedFs();
        var both = new MirrorFixture(new Side(kafka), new Side(server.node(target)))) {
      both.source.createTopic("orders", 1, Map.of("remote.storage.enable", "true"));
      both.source.send(Map.of(), "orders", 3);
      Path segment = Side.firstSegment(kafka, "orders-0");
      long firstBatchBytes = Files.size(segment);
      both.source.send(Map.of(), "orders", 2);
      both.create("old");
      List<Side.Seen> copied = both.awaitSame("orders");
      both.target.set("orders", "gofka.remote.upload.ms", "1");
      awaitOffset(both.target, OffsetSpec.earliestLocal(), copied.size());

      Broker gofka = both.target.nodes().get(0);
      Await.until(
          "the copy's segment is deleted",
          () -> !Files.exists(Side.firstSegment(gofka, "orders-0")));
      gofka.kill();
      kafka.kill();
      try (var log = FileChannel.open(segment, StandardOpenOption.WRITE)) {
        log.truncate(firstBatchBytes);
      }
      kafka.start();
      both.source.send(Map.of(), "orders", 2);
      both.source.send(Map.of(), "orders", 2);
      gofka.start();

      both.awaitStatus("old", "At offset 4 of partition 0, the source has another batch");
      assertEquals(copied, both.target.read("orders", "read_uncommitted"));
    }
  }

  private static void restore(Side side) {
    var calls = new CommandLineCalls();
    assertEquals(
        0,
        calls.run(List.of("tiered", "restore", "orders", "-b", side.bootstrap())),
        calls.err::toString);
  }

  /** The second transaction is aborted. */
  private static void writeRound(Side side) {
    try (var producer = side.producer(Map.of("transactional.id", "shop", "linger.ms", "20000"))) {
      producer.initTransactions();
      for (int transaction = 0; transaction < 3; transaction++) {
        producer.beginTransaction();
        Side.send(producer, "orders", 10);
        if (transaction == 1) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
        }
      }
    }
  }

  private static void awaitOffset(Side side, OffsetSpec spec, long expected) {
    long[] seen = {-1};
    Await.until(
        () -> "%s is %s, not %s".formatted(spec.getClass(), expected, seen[0]),
        () -> {
          var found = side.admin().listOffsets(Map.of(ORDERS, spec)).partitionResult(ORDERS);
          return (seen[0] = get(found).offset()) == expected;
        });
  }
}
