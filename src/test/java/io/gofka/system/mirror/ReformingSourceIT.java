package io.gofka.system.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.mirror.Side.Seen;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Apache Kafka behind a {@link ReformingProxy}: the same records, in new batches for each fetch.
 */
@InLongRuns
class ReformingSourceIT {
  private static final List<String> TOPICS = List.of("orders", "payments", "replaced", "table");

  @TempDir Path folder;

  private ReformingProxy proxy;
  private MirrorFixture both;
  private Side source;

  @Test
  void recordsAreCopiedOnceAndReplacedRecordsAreNoticed() throws Exception {
    try (var started = new ReformingProxy()) {
      proxy = started;
      Broker kafka =
          new ApacheKafkaProcess(
              MirrorFixture.SOURCE
                  .with("advertised.listeners", "PLAINTEXT://127.0.0.1:" + proxy.port())
                  .with("transaction.state.log.num.partitions", "1"));
      proxy.forwardTo(kafka.port());
      source = new Side(kafka);
      try (var running =
          new MirrorFixture(source, new Side(new GofkaProcess(MirrorFixture.TARGET)))) {
        both = running;
        copy(kafka);
      }
    }
  }

  private void copy(Broker kafka) throws Exception {
    for (String topic : TOPICS) {
      Map<String, String> settings =
          Map.of("cleanup.policy", topic.equals("table") ? "compact" : "delete");
      source.createTopic(topic, topic.equals("orders") ? 2 : 1, settings);
    }
    write();
    long firstBatchBytes = Files.size(Side.firstSegment(kafka, "replaced-0"));
    both.create("old");
    assertEquals(List.of(), warningsOfARound());
    TOPICS.forEach(both::awaitSame);

    proxy.disconnect();
    write();
    TOPICS.forEach(both::awaitSame);
    assertTrue(proxy.overlaps.get() > 0, "some batches began before the fetched offset");
    assertEquals(
        """
        orders: 160 records are equal.
        payments: 80 records are equal.
        replaced: 80 records are equal.
        table: 40 keys have the same values.
        """,
        both.mirror("verify", "old"));
    assertEquals(List.of(), warningsOfARound());
    assertEquals(0, backup("run", source).getLong("copiedBytes"));

    List<Seen> before = both.target.read("replaced", "read_uncommitted");
    Broker gofka = both.target.nodes().get(0);
    gofka.kill();
    kafka.kill();
    try (var log =
        FileChannel.open(Side.firstSegment(kafka, "replaced-0"), StandardOpenOption.WRITE)) {
      log.truncate(firstBatchBytes);
    }
    kafka.start();
    source.send(Map.of(), "replaced", 40); // Only their timestamps differ from the lost records.
    write();
    gofka.start();

    both.awaitStatus("old", "replaced +1 +stopped: diverged");
    List.of("orders", "payments", "table").forEach(both::awaitSame);
    assertEquals(before, both.target.read("replaced", "read_uncommitted"));

    assertEquals(
        List.of(
            "replaced-0 was copied again from its start. The cluster has lost records that earlier points have."),
        warningsOfARound());
    for (String topic : TOPICS) {
      var _ = backup("restore", both.target, "--yes", "--topic=" + topic, "--as=restored-" + topic);
      assertEquals(
          source.read(topic, "read_committed"),
          both.target.read("restored-" + topic, "read_committed"));
    }
  }

  private List<?> warningsOfARound() {
    return backup("run", source).getJsonArray("warnings").getList();
  }

  private JsonObject backup(String verb, Side cluster, String... options) {
    var calls = new CommandLineCalls();
    var start =
        Stream.of(
            "backup", verb, folder.toString(), "--json", "--bootstrap=" + cluster.bootstrap());
    int exitCode = calls.run(Stream.concat(start, Stream.of(options)).toList());
    assertEquals(0, exitCode, () -> calls.out + "" + calls.err);
    return new JsonObject(calls.out.toString());
  }

  /** Forty records in each partition. Half of the payments are aborted. */
  private void write() {
    List.of("orders", "replaced", "table").forEach(topic -> source.send(Map.of(), topic, 40));
    try (var producer = source.producer(Map.of("transactional.id", "shop"))) {
      producer.initTransactions();
      producer.beginTransaction();
      Side.send(producer, "payments", 20);
      producer.abortTransaction();
      producer.beginTransaction();
      Side.send(producer, "payments", 20);
      producer.commitTransaction();
    }
  }
}
