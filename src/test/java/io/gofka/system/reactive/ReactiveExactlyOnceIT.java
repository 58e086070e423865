package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewTopic;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.smallrye.mutiny.Multi;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Consume, transform and produce with the reactive client, while nodes are killed. */
@InLongRuns
class ReactiveExactlyOnceIT {
  private static final int RECORDS_PER_ROUND = 3_000;
  private static final int KEYS = 50;
  private static final Topic<Integer, Integer> INPUT =
      Topic.of("input", Codec.int32(), Codec.int32());
  private static final Topic<Integer, Integer> OUTPUT =
      Topic.of("output", Codec.int32(), Codec.int32());

  private final AtomicInteger highest = new AtomicInteger();

  /** Each node is killed once, so every leader and both coordinators are. */
  @Test
  void eachOutputIsThereOnceAndInOrderAlthoughLeadersAndCoordinatorsAreKilled() {
    var settings =
        BrokerSettings.ofCluster("reactive-exactly-once", "250m")
            .with("transaction.state.log.num.partitions", "3");
    try (var cluster = Cluster.combined(3, settings)) {
      cluster.start();
      try (var kafka = Gofka.connect(cluster.bootstrap())) {
        for (String topic : List.of("input", "output")) {
          kafka.admin().ensureTopic(NewTopic.of(topic, 3).replicas(3)).await().atMost(LIMIT);
        }
        startCopying(kafka);
        startCopying(kafka);

        int written = 0;
        for (var node : cluster.nodes()) {
          int first = written;
          written += RECORDS_PER_ROUND;
          write(kafka, first, written);
          Await.until("handlers are busy", () -> highest.get() > first + 100);
          node.kill();
          awaitOutputs(kafka, written);
          node.launch();
          node.awaitReady();
          awaitAllInSync(cluster);
        }

        List<Integer> outputs = outputs(kafka);
        for (int key = 0; key < KEYS; key++) {
          int own = key;
          assertEquals(
              IntStream.range(0, written).filter(i -> i % KEYS == own).boxed().toList(),
              outputs.stream().filter(i -> i % KEYS == own).toList());
        }
      }
    }
  }

  private void startCopying(Gofka kafka) {
    kafka
        .consume(INPUT)
        .group("copying", earliest())
        .concurrency(8)
        .startTransactional(
            (record, tx) -> {
              highest.accumulateAndGet(record.value(), Math::max);
              return tx.send(OUTPUT.record(record.key(), record.value()));
            });
  }

  private static void write(Gofka kafka, int from, int to) {
    kafka
        .sendAll(Multi.createFrom().range(from, to).map(i -> INPUT.record(i % KEYS, i)))
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
  }

  private static void awaitOutputs(Gofka kafka, int count) {
    Await.until(
        "all outputs are committed", () -> outputs(kafka).stream().distinct().count() == count);
  }

  private static void awaitAllInSync(Cluster cluster) {
    try (var admin = KafkaClients.admin(cluster.bootstrap())) {
      var topics = List.of("input", "output", "__consumer_offsets", "__transaction_state");
      Await.until(
          "all replicas are in sync",
          () ->
              KafkaClients.get(admin.describeTopics(topics).allTopicNames()).values().stream()
                  .flatMap(topic -> topic.partitions().stream())
                  .allMatch(partition -> partition.isr().size() == 3));
    }
  }

  private static List<Integer> outputs(Gofka kafka) {
    return kafka
        .read(OUTPUT, earliest(), latest())
        .map(KafkaRecord::value)
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
  }
}
