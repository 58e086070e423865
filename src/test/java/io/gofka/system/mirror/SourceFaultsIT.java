package io.gofka.system.mirror;

import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.mirror.Side.Seen;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The states of docs/mirror.md with their remedies, and the pauses of a mirror. */
@InLongRuns
class SourceFaultsIT {
  private static final BrokerSettings SOURCE =
      MirrorFixture.SOURCE.with("log.cleaner.backoff.ms", "100");

  private final SecuredSource security = new SecuredSource();
  private MirrorFixture both;
  private Side source;
  private Broker kafka;
  private Broker gofka;

  private void start(Broker broker, Map<String, String> login) {
    kafka = broker;
    gofka = new GofkaProcess(MirrorFixture.TARGET);
    source = new Side(List.of(kafka), login);
    both = new MirrorFixture(source, new Side(gofka));
  }

  @AfterEach
  void stop() {
    both.close();
  }

  /** Each gets one partition with three records. */
  private void create(Map<String, String> settings, String... topics) throws Exception {
    for (String topic : topics) {
      source.createTopic(topic, 1, settings);
      source.send(Map.of(), topic, 3);
    }
  }

  private static String row(String topic, String state) {
    return "(?m)^" + topic + " +[-\\d]+ +" + state + " ";
  }

  private List<Seen> here(String topic) {
    return both.target.read(topic, "read_uncommitted");
  }

  private static void delete(Side side, String... topics) throws Exception {
    get(side.admin().deleteTopics(List.of(topics)).all());
  }

  /** The two remedies for a stopped topic. */
  private void promoteOneAndDeleteTheOther(String kept, String copiedAgain) throws Exception {
    int records = here(kept).size();
    both.mirror("promote", "old", "--force", "--yes", "--topics", kept);
    both.target.send(Map.of(), kept, 1);
    assertEquals(records, here(kept).get(records).offset());

    delete(both.target, copiedAgain);
    both.awaitStatus("old", row(kept, "promoted"), row(copiedAgain, "copying"));
    both.awaitSame(copiedAgain);
  }

  @Test
  void aSourceThatLostRecordsHasDiverged() throws Exception {
    start(new ApacheKafkaProcess(SOURCE), Map.of());
    create(Map.of(), "shorter", "other", "fine");
    long firstBatchBytes = Files.size(Side.firstSegment(kafka, "other-0"));
    source.send(Map.of(), "shorter", 2);
    source.send(Map.of(), "other", 2);
    both.create("old");
    List<Seen> shorter = both.awaitSame("shorter");
    List<Seen> other = both.awaitSame("other");

    gofka.kill();
    kafka.kill();
    for (String partition : List.of("shorter-0", "other-0")) {
      try (var log =
          FileChannel.open(Side.firstSegment(kafka, partition), StandardOpenOption.WRITE)) {
        log.truncate(firstBatchBytes);
      }
    }
    kafka.start();
    source.send(Map.of(), "other", 2);
    source.send(Map.of(), "other", 2);
    gofka.start();

    both.awaitStatus(
        "old",
        row("shorter", "stopped: diverged"),
        row("other", "stopped: diverged"),
        "ends at offset 3 at the source, and at 5 here",
        "At offset 4 of partition 0, the source has another batch");
    assertEquals(shorter, here("shorter"));
    assertEquals(other, here("other"));
    source.send(Map.of(), "fine", 1);
    assertEquals(4, both.awaitSame("fine").size());
    promoteOneAndDeleteTheOther("shorter", "other");
  }

  @Test
  void deletedTopicsStayAndTakenNamesAreNotCopied() throws Exception {
    start(new ApacheKafkaProcess(SOURCE), Map.of());
    create(Map.of(), "gone", "again", "taken", "ours");
    both.target.createTopic("taken", 1, Map.of());
    both.target.createTopic("ours", 1, Map.of());
    both.create("old");
    List<Seen> gone = both.awaitSame("gone");
    List<Seen> again = both.awaitSame("again");

    delete(source, "gone", "again");
    create(Map.of(), "again");
    source.send(Map.of(), "again", 3);

    both.awaitStatus(
        "old",
        row("gone", "stopped: deleted"),
        row("again", "stopped: deleted"),
        row("taken", "name taken"),
        row("ours", "name taken"));
    assertEquals(gone, here("gone"));
    assertEquals(again, here("again"));
    assertEquals(List.of(), here("taken"));
    promoteOneAndDeleteTheOther("gone", "again");
    both.mirror("set", "old", "--exclude", "ours");
    delete(both.target, "taken");
    String status = both.awaitStatus("old", row("taken", "copying"));
    assertFalse(status.contains("name taken"), status);
    assertEquals(3, both.awaitSame("taken").size());
    assertEquals(List.of(), here("ours"));
  }

  @Test
  void compactedTopicsAreUnsureAfterFourMinutesWithoutTheSource() throws Exception {
    start(new ApacheKafkaProcess(SOURCE), Map.of());
    var settings = new HashMap<>(CopyingIT.COMPACTED);
    settings.put("delete.retention.ms", "1");
    create(settings, "whole", "missed");
    both.create("old");
    both.awaitSame("whole");
    both.awaitSame("missed");

    gofka.kill();
    try (var producer = source.producer(Map.of())) {
      producer.send(new ProducerRecord<>("missed", "k1", null)).get();
      Await.until(
          "the tombstone is gone",
          () -> {
            producer.send(new ProducerRecord<>("missed", "k2", "rolls")).get();
            return source.read("missed", "read_committed").stream()
                .noneMatch(one -> one.key().equals("k1"));
          });
    }
    kafka.kill();
    gofka.start();
    Instant due = Instant.now().plus(Duration.ofMinutes(4));
    Await.until("the least retention is over", LONG_LIMIT, () -> Instant.now().isAfter(due));
    kafka.start();

    both.awaitStatus("old", row("whole", "unsure +0"), row("missed", "unsure +0"));
    var verified = both.run("verify", "old");
    assertEquals(1, verified.exitCode(), verified::all);
    assertTrue(verified.out().matches("(?s).*missed: key .k1. .* only here.*"), verified::all);
    both.awaitStatus("old", row("whole", "copying"), row("missed", "unsure"));
    delete(both.target, "missed");
    both.awaitStatus("old", row("missed", "copying +0"));
    both.mirror("verify", "old");
  }

  @Test
  void verifyEndsUnsureWhileTheSourceIsWrittenAndCompacted() throws Exception {
    start(new ApacheKafkaProcess(SOURCE), Map.of());
    source.createTopic("busy", 1, CopyingIT.COMPACTED);
    // Compaction would keep the header of an idempotent producer's last batch.
    source.send(Map.of("enable.idempotence", "false"), "busy", 3);
    both.create("old");
    both.awaitSame("busy");
    gofka.kill();
    kafka.kill();
    kafka.start();

    var ends = new AtomicBoolean();
    var writes = CompletableFuture.runAsync(() -> overwriteKeys("busy", ends));
    try {
      Await.until(
          "compaction has removed the copied records",
          () -> source.read("busy", "read_committed").stream().allMatch(it -> it.offset() > 2));
      gofka.start();
      both.awaitStatus("old", row("busy", "unsure"));

      var verified = both.run("verify", "old");

      assertTrue(verified.out().contains("It has missed no deletion."), verified::all);
      assertEquals(0, verified.exitCode(), verified::all);
      both.mirror("verify", "old");
      both.awaitStatus("old", row("busy", "copying"));
    } finally {
      ends.set(true);
      writes.get();
    }
  }

  private void overwriteKeys(String topic, AtomicBoolean ends) {
    try (var producer = source.producer(Map.of())) {
      for (int i = 0; !ends.get(); i++) {
        producer.send(new ProducerRecord<>(topic, "k" + i % 20, i % 7 == 0 ? null : "v" + i)).get();
      }
    } catch (Exception failed) {
      throw new CompletionException(failed);
    }
  }

  @Test
  void anUnreachableSourceAndARefusedLoginPauseTheCopy() throws Exception {
    start(
        new ApacheKafkaProcess(security.withAcls(SOURCE, SecuredSource.AUTHORIZER)),
        security.administrator());
    String login = security.option(security.mirrorUser(source, "first"));
    create(Map.of(), "orders");
    both.create("old", login);
    List<Seen> copied = both.awaitSame("orders");

    kafka.kill();
    both.awaitStatus("old", "paused", "connection refused");
    assertEquals(copied, here("orders"));
    kafka.start();
    source.send(Map.of(), "orders", 3);
    copied = both.awaitSame("orders");

    login = security.option(security.mirrorUser(source, "second"));
    kafka.kill();
    kafka.start();
    source.send(Map.of(), "orders", 10);
    source.deleteBefore("orders", 6);
    both.awaitStatus("old", "paused", "invalid credentials");
    assertEquals(copied, here("orders"));
    source.send(Map.of(), "orders", 2);
    source.deleteBefore("orders", 16);
    both.mirror("set", "old", login);

    assertEquals(2, both.awaitSame("orders").size());
    both.awaitStatus("old", "^old: copying", "; 10 offsets skipped");
    gofka.kill();
    gofka.start();
    both.awaitStatus("old", "; 10 offsets skipped");
  }

  @Test
  void anotherClusterAtTheAddressPausesTheCopyAndStopsNoTopic() throws Exception {
    start(new GofkaProcess(SOURCE), Map.of());
    create(Map.of(), "orders");
    both.create("old");
    both.awaitSame("orders");

    kafka.kill();
    try (Broker other =
        new GofkaProcess(SOURCE.with("listeners", "PLAINTEXT://" + kafka.bootstrap()))) {
      other.start();
      // Past the time after which a suspicion stops a topic.
      both.awaitStatus(
          "old",
          "behind as of ([2-5]\\d s|\\d+ min)",
          "belongs to cluster",
          row("orders", "paused"));
    }
    kafka.start();
    source.send(Map.of(), "orders", 1);
    assertEquals(4, both.awaitSame("orders").size());
  }

  @Test
  void theThrottleHoldsFromTheFirstFetchAndAQuotaOfTheSourceOnlyDelays() throws Exception {
    var mutual = security.secure(SOURCE, "SSL").with("ssl.client.auth", "required");
    start(new ApacheKafkaProcess(mutual), security.certificate());
    source.createTopic("orders", 1, Map.of());
    int recordBytes = 20 << 10;
    try (var producer = source.producer(Map.of())) {
      for (int i = 0; i < 300; i++) {
        producer.send(new ProducerRecord<>("orders", "x".repeat(recordBytes)));
      }
    }
    long startNanos = System.nanoTime();
    both.create("old", security.option(security.certificate()), "--throttle", "0.02");

    Await.until("some are here", () -> both.target.ends("orders").get(0) >= 10);
    long copied = both.target.ends("orders").get(0);
    long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    assertTrue(copied <= 1.1 * seconds + 4, copied + " records in " + seconds + " s");
    var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "gofka-mirror-old"));
    var quota = List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 300_000.0));
    get(source.admin().alterClientQuotas(List.of(new ClientQuotaAlteration(client, quota))).all());
    both.mirror("set", "old", "--throttle", "0");
    Await.until("all are here", () -> both.target.ends("orders").get(0) == 300);
    assertEquals(300, both.awaitSame("orders").size());
  }
}
