package io.gofka.system.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code gofka records send-back} in processes that are killed, and that run side by side. */
@InLongRuns
class SendBackIT {
  private static final int LETTERS = 12_000;

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("send-back"));

  private final List<Process> runs = new ArrayList<>();

  @AfterEach
  void stop() {
    runs.forEach(Process::destroyForcibly);
  }

  private Process start() throws IOException {
    List<String> line =
        GofkaProcess.shortLived(
            "64m",
            List.of(),
            "records",
            "send-back",
            "dead",
            "--yes",
            "--timeout=120",
            "-b",
            FIXTURE.bootstrap());
    Process run = new ProcessBuilder(line).redirectErrorStream(true).start();
    runs.add(run);
    return run;
  }

  @Test
  void eachLetterArrivesOnceAndInOrder() throws Exception {
    List<String> values = KafkaClients.values("job", LETTERS);
    try (var admin = KafkaClients.admin(FIXTURE.bootstrap());
        var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of());
        var consumer = KafkaClients.consumer(FIXTURE.bootstrap(), Map.of())) {
      TopicPartition jobs = KafkaClients.createTopic(admin, "jobs");
      KafkaClients.createTopic(admin, "dead");
      for (String value : values) {
        var letter = new ProducerRecord<String, String>("dead", value);
        letter.headers().add("__dlq.errors.topic", KafkaClients.bytes("jobs"));
        var _ = producer.send(letter);
      }
      producer.flush();
      LongSupplier arrived = () -> consumer.endOffsets(List.of(jobs)).get(jobs);

      for (int kills = 0; kills < 2; kills++) {
        long before = arrived.getAsLong();
        Process run = start();
        Await.until(
            () -> "more letters arrive", () -> arrived.getAsLong() > before || !run.isAlive());
        run.destroyForcibly().waitFor();
      }
      for (Process run : List.of(start(), start())) {
        assertTrue(run.waitFor(Hang.LIMIT_MS, TimeUnit.MILLISECONDS));
        String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, run.exitValue(), output);
      }

      assertEquals(LETTERS, arrived.getAsLong());
      assertEquals(
          values, KafkaClients.valuesOf(KafkaClients.readAll(FIXTURE.bootstrap(), jobs, LETTERS)));
    }
  }
}
