package io.gofka.system.mirror;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ProducerIds;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.OpenTransactions;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Producers at a forced promotion: what a promoted topic acknowledges, it has stored. */
@InLongRuns
class MovingProducersIT {
  private static final String ORDERS = "orders";
  private static final String IDEMPOTENT = "-Xenable.idempotence=true";

  private final MirrorFixture fixture = new MirrorFixture();
  private final Side source = fixture.source;
  private final Side target = fixture.target;

  @BeforeEach
  void createTopic() throws Exception {
    source.createTopic(ORDERS, 1, Map.of());
  }

  @AfterEach
  void stopBrokers() {
    fixture.close();
  }

  /** With the same id and sequence number, "new" would be taken for a repetition of "old". */
  @Test
  void producersWithLowIdsOfEitherClusterAreRefusedUntilTheyAreRestarted() throws Exception {
    target.createTopic("local", 1, Map.of());
    try (var ofTarget = target.producer(Map.of())) {
      send(ofTarget, "local", "any");
      brokerOf(target).stop();
      try (var ofSource = producerOfBoth(fixture)) {
        send(ofSource, ORDERS, "old");
        brokerOf(target).start();
        assertEquals(List.of(0L), producerIds(source, ORDERS));
        assertTrue(producerIds(target, "local").get(0) < ProducerIds.FIRST_HIGH_ID);

        loseSourceAndPromote(fixture);

        for (var running : List.of(ofTarget, ofSource)) {
          Throwable refusal =
              assertThrows(ExecutionException.class, () -> send(running, ORDERS, "new")).getCause();
          assertInstanceOf(PolicyViolationException.class, refusal);
          assertTrue(refusal.getMessage().contains("restart this producer"), refusal::toString);
        }
        send(ofTarget, "local", "other topics take it");
      }
    }
    try (var restarted = target.producer(Map.of())) {
      send(restarted, ORDERS, "new");
    }
    assertEquals(List.of("old", "new"), committed(target, ORDERS));
  }

  @Test
  @Needs(Need.KCAT)
  void librdkafkaIsRefusedUntilItIsRestarted() throws Exception {
    Path pipe = Kcat.createPipe();
    brokerOf(target).stop();
    var input = new RandomAccessFile(pipe.toFile(), "rw");
    try (input;
        var kcat = Kcat.start(addressesOf(fixture), pipe, "-P", "-E", "-t", ORDERS, IDEMPOTENT)) {
      input.writeBytes("old\n" + "new".repeat(10_000)); // It reads in blocks; this line has no end.
      Await.until("kcat has written", () -> !committed(source, ORDERS).isEmpty());
      brokerOf(target).start();

      loseSourceAndPromote(fixture);
      input.close();

      ForkedProcess.Result result = kcat.await(LIMIT);
      assertEquals(1, result.exitCode(), result::all);
      assertTrue(result.err().contains("Policy violation"), result::all);
    }
    Path line = Files.writeString(pipe.resolveSibling("line"), "new\n");
    Kcat.run(target.bootstrap(), line, "-P", "-t", ORDERS, IDEMPOTENT);
    assertEquals(List.of("old", "new"), committed(target, ORDERS));
  }

  @Test
  void transactionThatTheSourceLeftOpenIsAbortedAndNamed() throws Exception {
    var settings = Map.of("transactional.id", "billing", "transaction.timeout.ms", "900000");
    var interrupted = source.producer(settings);
    try {
      interrupted.initTransactions();
      transact(interrupted, "committed").commitTransaction();
      transact(interrupted, "open");
      try (var plain = source.producer(Map.of())) {
        send(plain, ORDERS, "behind it");
      }
      long id =
          get(source.admin().describeTransactions(List.of("billing")).description("billing"))
              .producerId();

      String said = loseSourceAndPromote(fixture);

      assertTrue(said.contains("producer " + id + ", in orders-0 from offset 2"), said);
    } finally {
      interrupted.close(Duration.ZERO);
    }
    assertEquals(List.of("committed", "behind it"), committed(target, ORDERS));
    for (String id : List.of("billing", "another")) {
      try (var producer = target.producer(Map.of("transactional.id", id))) {
        producer.initTransactions();
        transact(producer, "aborted").abortTransaction();
        transact(producer, id).commitTransaction();
      }
    }
    OpenTransactions.awaitNone(target.admin());
    assertEquals(
        List.of("committed", "behind it", "billing", "another"), committed(target, ORDERS));
  }

  /**
   * The way back. A producer with a high id of the source is not refused. No other producer has
   * this id, so the sequence numbers in the replicas are its own.
   */
  @Test
  void producerOfAGofkaThatIsMirroredInTurnGoesOnAndLosesNothingNew() throws Exception {
    try (var producer = source.producer(Map.of())) {
      send(producer, ORDERS, "at Kafka");
    }
    loseSourceAndPromote(fixture);
    target.createTopic("whole", 1, Map.of());
    brokerOf(target).stop();

    try (var back = new MirrorFixture(target, new Side(new GofkaProcess(MirrorFixture.TARGET)))) {
      Broker second = brokerOf(back.target);
      second.stop();
      try (var running = producerOfBoth(back)) {
        send(running, ORDERS, "at the first");
        send(running, "whole", "at the first");
        assertTrue(producerIds(target, "whole").get(0) >= ProducerIds.FIRST_HIGH_ID);
        second.start();
        back.create("old");
        back.awaitSame(ORDERS);
        back.awaitSame("whole");
        second.stop();
        send(running, ORDERS, "lost with the first");
        brokerOf(target).kill();
        second.start();
        back.mirror("promote", "old", "--force", "--yes");

        send(running, "whole", "at the second");
        send(running, ORDERS, "at the second");
      }
      try (var restarted = back.target.producer(Map.of())) {
        send(restarted, ORDERS, "restarted");
      }
      assertEquals(List.of("at the first", "at the second"), committed(back.target, "whole"));
      assertEquals(
          List.of("at Kafka", "at the first", "at the second", "restarted"),
          committed(back.target, ORDERS));
    }
  }

  /** Mirrors the orders, kills the source, and returns what the forced promotion says. */
  private static String loseSourceAndPromote(MirrorFixture fixture) {
    fixture.create("old");
    fixture.awaitSame(ORDERS);
    brokerOf(fixture.source).kill();
    return fixture.mirror("promote", "old", "--force", "--yes");
  }

  /** Begins at the cluster that runs, and turns to the other when that is gone. */
  private static Producer<String, String> producerOfBoth(MirrorFixture fixture) {
    return KafkaClients.producer(addressesOf(fixture), Map.of());
  }

  private static String addressesOf(MirrorFixture fixture) {
    return fixture.source.bootstrap() + "," + fixture.target.bootstrap();
  }

  private static Broker brokerOf(Side side) {
    return side.nodes().get(0);
  }

  private static Producer<String, String> transact(Producer<String, String> producer, String value)
      throws Exception {
    producer.beginTransaction();
    send(producer, ORDERS, value);
    return producer;
  }

  private static void send(Producer<String, String> producer, String topic, String value)
      throws Exception {
    producer.send(new ProducerRecord<>(topic, value)).get();
  }

  private static List<String> committed(Side side, String topic) {
    return side.read(topic, "read_committed").stream().map(Side.Seen::value).toList();
  }

  private static List<Long> producerIds(Side side, String topic) throws Exception {
    var partition = new TopicPartition(topic, 0);
    var producers = side.admin().describeProducers(List.of(partition)).partitionResult(partition);
    return get(producers).activeProducers().stream().map(ProducerState::producerId).toList();
  }
}
