package io.gofka.system.backup;

import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.mirror.MirrorFixture;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.S3Server;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code gofka backup} with real nodes. Kafka's clients write the records, and judge the restore.
 */
class OnlineBackupIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final Map<String, String> COMPACTED =
      Map.of(
          "cleanup.policy",
          "compact",
          "min.cleanable.dirty.ratio",
          "0",
          "max.compaction.lag.ms",
          "1",
          "min.insync.replicas",
          "1");
  private static final Map<String, String> TRANSACTIONAL =
      Map.of("transactional.id", "shop", "transaction.timeout.ms", "900000");

  @TempDir Path folder;

  private static BrokerSettings quick(BrokerSettings settings) {
    return settings
        .with("log.cleaner.backoff.ms", "100")
        .with("log.retention.check.interval.ms", "200")
        .with("transaction.state.log.num.partitions", "1")
        .with("offsets.topic.num.partitions", "1");
  }

  @Test
  void deletedTopicsAndRewoundGroupsComeBack() throws Exception {
    Broker node = new GofkaProcess(quick(BrokerSettings.named("backup")));
    node.start();
    try (var cluster = new Side(node);
        var running = cluster.producer(Map.of())) {
      String address = "--bootstrap=" + cluster.bootstrap();
      write(cluster);
      assertTrue(backup(0, "run", address).contains("complete point with 2 topics and 1 group"));
      Side.send(running, "orders", 3);
      cluster.deleteBefore("orders", 2); // Inside a batch.
      assertTrue(new JsonObject(backup(0, "run", address, "--json")).getLong("copiedBytes") < 500);
      Path metric = folder.resolve("backup.prom");
      assertTrue(backup(0, "run", address, "--metrics=" + metric).contains("copied 0 B"));
      assertTrue(Files.readString(metric).contains("\ngofka_backup_complete_timestamp_seconds{"));
      assertTrue(Files.readString(metric).contains("\ngofka_backup_info{"));
      assertTrue(backup(0, "verify", "--max-age=1h").contains("intact"));
      assertTrue(backup(1, "verify", "--max-age=1ms").contains("too old"));
      List<Object> expected = content(cluster);

      assertTrue(backup(1, "restore", address, "--yes").contains("only to topics that it creates"));
      backup(0, "restore", address, "--yes", "--topic=orders", "--as=old");
      assertEquals(cluster.read("orders", "read_committed"), cluster.read("old", "read_committed"));
      assertEquals("-1", cluster.setting("old", "retention.ms"));
      // Its first batch has the sequence numbers of a restored batch.
      var refused =
          assertThrows(
              ExecutionException.class,
              () -> running.send(new ProducerRecord<>("old", 0, "k", "v")).get());
      assertTrue(refused.getCause() instanceof PolicyViolationException, refused::toString);

      commit(cluster, 0);
      backup(0, "restore", address, "--yes", "--group=billing");
      assertEquals(expected, content(cluster));

      get(cluster.admin().deleteTopics(List.of("orders", "table")).all());
      backup(0, "restore", address, "--yes");
      assertEquals(expected, content(cluster));
      assertTakesTransactions(cluster);
    }
  }

  @Test
  @InLongRuns
  void roundsEndAtTheBackupOfAnotherCluster() throws Exception {
    try (var both = new MirrorFixture()) {
      both.source.createTopic("orders", 1, Map.of());
      String kafka = backup(0, "run", "--bootstrap=" + both.source.bootstrap());
      assertTrue(kafka.contains("complete point with 1 topic"), kafka);
      assertFalse(kafka.contains("half-restored"), kafka);

      String refusal = backup(1, "run", "--bootstrap=" + both.target.bootstrap(), "--every=1h");
      assertTrue(refusal.contains("Give each cluster its own folder"), refusal);
    }
  }

  /** The commands are killed, the restore loses a leader, and a transaction is open. */
  @Test
  @InLongRuns
  @Needs(Need.SEAWEEDFS)
  void backupOfApacheKafkaInABucketIsRestoredIntoGofka() throws Exception {
    try (S3Server s3 = S3Server.seaweedFs();
        var both =
            new MirrorFixture(
                new Side(ApacheKafkaProcess.withLocalTieredStorage(quick(MirrorFixture.SOURCE))),
                new Side(Cluster.combined(3, MirrorFixture.TARGET).nodes(), Map.of()))) {
      write(both.source);
      both.source.createTopic(
          "large",
          3,
          Map.of(
              "remote.storage.enable",
              "true",
              "local.retention.ms",
              "1",
              "segment.bytes",
              "4000000"));
      try (var producer = both.source.producer(Map.of())) {
        IntStream.range(0, 600)
            .forEach(
                i ->
                    producer.send(
                        new ProducerRecord<>("large", i % 3, "k", i + "x".repeat(100_000))));
      }
      var first = Map.of(new TopicPartition("large", 0), OffsetSpec.earliestLocal());
      Await.until(
          "records are tiered",
          () ->
              get(both.source.admin().listOffsets(first).all()).values().stream()
                  .allMatch(it -> it.offset() > 0));
      List<Object> expected = content(both.source);
      String source = "--bootstrap=" + both.source.bootstrap();
      String target = "--bootstrap=" + both.target.bootstrap();
      try (var slow = fork(s3, "run", source, "--throttle=2")) {
        Await.until("the round shows its progress", () -> slow.err().contains("Copied "));
        slow.kill();
      }
      try (var open = both.source.producer(TRANSACTIONAL)) {
        open.initTransactions();
        open.beginTransaction();
        Side.send(open, "orders", 1);
        assertTrue(succeed(s3, "run", source).contains("A transaction in orders-0"));
        open.abortTransaction();
      }
      succeed(s3, "verify");

      try (var killed = fork(s3, "restore", target, "--yes")) {
        Await.until(
            "records arrive",
            () ->
                get(both.target.admin().listTopics().names()).contains("large")
                    && both.target.ends("large").get(0) > 0);
        killed.kill();
      }
      assertTrue(both.run().out().contains("restore-"));
      try (var repeated = fork(s3, "restore", target, "--yes")) {
        Await.until("the plan is shown", () -> repeated.out().contains("Continue to restore"));
        Broker leader = both.target.leader("large");
        leader.kill();
        leader.start();
        ForkedProcess.Result result = repeated.await(LONG_LIMIT);
        assertEquals(0, result.exitCode(), result::all);
      }
      assertEquals(
          expected.subList(1, expected.size()), content(both.target).subList(1, expected.size()));
      assertEquals(
          both.source.read("orders", "read_uncommitted"),
          both.target.read("orders", "read_uncommitted"));
      assertTrue(
          both.source
              .read("large", "read_committed")
              .equals(both.target.read("large", "read_committed")));
      assertTakesTransactions(both.target);
    }
  }

  private static void write(Side cluster) throws Exception {
    cluster.createTopic("orders", 2, Map.of("retention.ms", "123456789"));
    cluster.createTopic("table", 1, COMPACTED);
    try (var producer = cluster.producer(TRANSACTIONAL)) {
      producer.initTransactions();
      for (int i = 0; i < 3; i++) {
        producer.beginTransaction();
        Side.send(producer, "orders", 5);
        Side.send(producer, "table", 5 - i);
        if (i == 1) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
        }
      }
    }
    Await.until(
        "the table is compacted", () -> cluster.read("table", "read_uncommitted").size() == 5);
    commit(cluster, 7);
  }

  private static void commit(Side cluster, long offset) throws Exception {
    get(
        cluster
            .admin()
            .alterConsumerGroupOffsets(
                "billing", Map.of(ORDERS, new OffsetAndMetadata(offset, "note")))
            .all());
  }

  private static List<Object> content(Side cluster) throws Exception {
    return List.of(
        cluster.read("orders", "read_uncommitted"),
        cluster.read("orders", "read_committed"),
        cluster.read("table", "read_committed"),
        get(cluster.admin().listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()),
        cluster.setting("orders", "retention.ms"),
        cluster.setting("table", "cleanup.policy"),
        cluster.setting("table", "min.insync.replicas"));
  }

  private static void assertTakesTransactions(Side cluster) {
    int before = cluster.read("orders", "read_committed").size();
    try (var producer = cluster.producer(TRANSACTIONAL)) {
      producer.initTransactions();
      producer.beginTransaction();
      Side.send(producer, "orders", 1);
      producer.commitTransaction();
    }
    Await.until(
        "the new records are committed",
        () -> cluster.read("orders", "read_committed").size() == before + 2);
  }

  @CanIgnoreReturnValue
  private String backup(int exitCode, String verb, String... options) {
    var calls = new CommandLineCalls();
    int actual =
        calls.run(
            Stream.concat(
                    Stream.of("backup", verb, folder.resolve("safe").toString()),
                    Stream.of(options))
                .toList());
    String printed = calls.out.toString() + (exitCode == 0 && actual == 0 ? "" : calls.err);
    assertEquals(exitCode, actual, printed);
    return printed;
  }

  private static ForkedProcess fork(S3Server s3, String verb, String... options) {
    var command =
        new ArrayList<>(
            GofkaProcess.shortLived("256m", List.of("-Daws.disableEc2Metadata=true"), "backup"));
    command.addAll(
        List.of(
            verb,
            "s3://" + S3Server.BUCKET + "/safe",
            "--bucket-setting=gofka.remote.endpoint="
                + s3.settings().get("gofka.remote.endpoint")));
    command.addAll(List.of(options));
    return ForkedProcess.start(command, s3.environment(), null);
  }

  @CanIgnoreReturnValue
  private static String succeed(S3Server s3, String verb, String... options) {
    try (var process = fork(s3, verb, options)) {
      ForkedProcess.Result result = process.await(LONG_LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      return result.out();
    }
  }
}
