package io.gofka.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Each commit uses up a producer epoch, so an instance can get a new producer id every few minutes.
 */
@InLongRuns
class EpochRolloverTest {
  private static final Topic<String, String> WORDS = Topic.ofStrings("words");
  private static final Topic<String, String> COUNTS = Topic.ofStrings("counts");
  private static final int EPOCHS_LEFT = 10;

  @RegisterExtension final TestNode node = TestNode.inMemory();
  private final List<String> counts = new ArrayList<>();

  @Test
  void eachRecordCountsOnceWhenTheProducerIdChanges() throws Exception {
    node.admin()
        .createTopics(
            List.of(new NewTopic("words", 1, (short) 1), new NewTopic("counts", 1, (short) 1)))
        .all()
        .get();
    try (var results =
        node.consumer(
            Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"))) {
      results.assign(List.of(new TopicPartition("counts", 0)));
      countUpTo(1, results);
      useUpEpochs(producer().transactionalId());
      long firstProducerId = producer().producerId();

      countUpTo(2 * EPOCHS_LEFT, results);
      assertNotEquals(firstProducerId, producer().producerId());
      countUpTo(3 * EPOCHS_LEFT, results);
    }
    assertEquals(
        IntStream.rangeClosed(1, 3 * EPOCHS_LEFT).mapToObj(Integer::toString).toList(), counts);
  }

  /** Runs an instance, which gets each record after the result of the record before. */
  private void countUpTo(int last, Consumer<String, String> results) {
    var app = Streams.named("counter");
    app.stream(WORDS)
        .aggregate("counts", Aggregate.count())
        .map(Object::toString, Codec.string())
        .to(COUNTS);
    try (var kafka = Gofka.connect(node.address())) {
      app.on(kafka).instanceId("only").start();
      while (counts.size() < last) {
        int before = counts.size();
        Hang.await(kafka.send(WORDS.record("key", "word")));
        Await.until(
            () -> "a count follows " + counts,
            () -> {
              results.poll(Duration.ofMillis(100)).forEach(record -> counts.add(record.value()));
              return counts.size() > before;
            });
      }
    }
  }

  private TransactionListing producer() throws Exception {
    return node.admin().listTransactions().all().get().iterator().next();
  }

  private void useUpEpochs(String transactionalId) throws IOException {
    var request =
        new InitProducerIdRequestData()
            .setTransactionalId(transactionalId)
            .setTransactionTimeoutMs(Hang.LIMIT_MS);
    try (var client = new WireClient(node.address())) {
      for (int epoch = 0; epoch < Short.MAX_VALUE - EPOCHS_LEFT; ) {
        epoch = client.ask(request, 4, InitProducerIdResponseData.class).producerEpoch();
      }
    }
  }
}
