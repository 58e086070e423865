package io.gofka.system.records;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A leader refuses a forgotten producer's batches once. The client librdkafka then has to send all
 * batches in flight again, in order, and must not take the refusal for a fatal error.
 */
@Needs(Need.KCAT)
class ForgottenProducerIT {
  private static final int MAX_IN_FLIGHT = 5;

  /** The text of librdkafka for NOT_ENOUGH_REPLICAS, the error with which the leader refuses. */
  private static final String REFUSAL = "Not enough in-sync replicas";

  /** Begins the second line. The program kcat reads the first line only with a whole block. */
  private static final String PADDING = "x".repeat(10_000);

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("forgotten")
              .with("producer.id.expiration.ms", "1")
              .with("log.retention.check.interval.ms", "100"));

  @Test
  void librdkafkaWritesItsBatchesInFlightOnceAndInOrder() throws Exception {
    List<String> values = KafkaClients.values("order ", 2 * MAX_IN_FLIGHT);
    Path pipe = Kcat.createPipe();
    var input = new RandomAccessFile(pipe.toFile(), "rw");
    try (input;
        Admin admin = KafkaClients.admin(FIXTURE.bootstrap())) {
      TopicPartition orders = KafkaClients.createTopic(admin, "orders");
      try (ForkedProcess kcat = startProducer(pipe, orders)) {
        input.writeBytes(values.get(0) + "\n" + PADDING);
        KafkaClients.readAll(FIXTURE.bootstrap(), orders, 1);
        Await.until("the leader forgets the producer", () -> !hasProducers(admin, orders));

        sendLast(kcat, input, values.subList(1, values.size()));

        ForkedProcess.Result result = kcat.await(LIMIT);
        assertEquals(0, result.exitCode(), result::all);
        assertTrue(result.err().contains(REFUSAL), result::all);
        assertFalse(result.err().contains("out of order sequence"), result::all);
      }
      String stored = Kcat.run(FIXTURE.bootstrap(), null, "-C", "-t", orders.topic(), "-e", "-q");
      assertEquals(values, stored.replace(PADDING, "").lines().toList());
    }
  }

  private static ForkedProcess startProducer(Path input, TopicPartition partition) {
    return Kcat.start(
        FIXTURE.bootstrap(),
        input,
        "-P",
        "-t" + partition.topic(),
        "-p" + partition.partition(),
        "-Xenable.idempotence=true",
        "-Xbatch.num.messages=1",
        "-Xdebug=protocol,msg");
  }

  /**
   * Sends the last values, and closes the input so that kcat ends. The broker is frozen until the
   * producer has as many batches in flight as it may.
   */
  private static void sendLast(ForkedProcess kcat, RandomAccessFile input, List<String> values)
      throws Exception {
    long sentBefore = sentRequests(kcat);
    FIXTURE.broker().pause();
    try {
      input.writeBytes(String.join("\n", values) + "\n");
      input.close();
      Await.until(kcat::err, () -> sentRequests(kcat) >= sentBefore + MAX_IN_FLIGHT);
    } finally {
      FIXTURE.broker().resume();
    }
  }

  private static long sentRequests(ForkedProcess kcat) {
    return kcat.err().lines().filter(line -> line.contains("Sent ProduceRequest")).count();
  }

  private static boolean hasProducers(Admin admin, TopicPartition partition) throws Exception {
    var described = admin.describeProducers(List.of(partition)).partitionResult(partition);
    return !get(described).activeProducers().isEmpty();
  }
}
