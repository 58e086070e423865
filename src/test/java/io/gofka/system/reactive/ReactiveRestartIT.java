package io.gofka.system.reactive;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Multi;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The reactive producer while its only broker, Apache Kafka, is shut down in order and started
 * again. That broker remembers only the last batch of a producer then.
 */
@InLongRuns
class ReactiveRestartIT {
  private static final int RECORDS = 100_000;
  private static final int RESTARTS = 3;

  /** All records wait in the buffer from the start, also through the restarts. */
  private static final Map<String, Object> SETTINGS =
      Map.of("batch.size", 1_000, "delivery.timeout.ms", 600_000);

  private static final Topic<Integer, Integer> NUMBERS =
      Topic.of("numbers", Codec.int32(), Codec.int32());

  @Test
  void everyRecordIsThereOnceAndInOrder() throws Exception {
    try (Broker broker =
        new ApacheKafkaProcess(BrokerSettings.named("reactive-restart").withQuickCompilerOnly())) {
      broker.start();
      try (Gofka kafka = Gofka.builder(broker.bootstrap()).properties(SETTINGS).connect()) {
        kafka.admin().ensureTopic("numbers", 1).await().atMost(LIMIT);
        AtomicInteger answered = new AtomicInteger();
        var sent =
            kafka
                .sendAll(Multi.createFrom().range(0, RECORDS).map(i -> NUMBERS.record(i, i)))
                .invoke(answered::incrementAndGet)
                .collect()
                .asList()
                .subscribeAsCompletionStage();
        for (int restart = 1; restart <= RESTARTS; restart++) {
          int enough = restart * RECORDS / 10;
          Await.until("records are acknowledged", () -> answered.get() > enough || sent.isDone());
          broker.stop();
          broker.start();
        }
        List<SentRecord> all = sent.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertEquals(RECORDS, all.size());
        assertEquals(
            IntStream.range(0, RECORDS).boxed().toList(),
            kafka
                .read(NUMBERS, Position.earliest(), Position.latest())
                .map(record -> record.value())
                .collect()
                .asList()
                .await()
                .atMost(LIMIT));
      }
    }
  }
}
