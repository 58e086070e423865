package io.gofka.system.reactive;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.smallrye.mutiny.operators.multi.processors.UnicastProcessor;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The reactive producer while leaders are killed. */
@InLongRuns
class ReactiveFailoverIT {
  private static final int RECORDS = 60_000;
  private static final int PARTITIONS = 3;
  private static final Topic<Integer, Integer> NUMBERS =
      Topic.of("numbers", Codec.int32(), Codec.int32());

  private final UnicastProcessor<Integer> numbers = UnicastProcessor.create();
  private final AtomicInteger answered = new AtomicInteger();

  private static int leader(Admin admin) throws Exception {
    var description = KafkaClients.get(admin.describeTopics(List.of("numbers")).allTopicNames());
    return description.get("numbers").partitions().get(0).leader().id();
  }

  /** Sends half of the records, from {@code start} on. A fifth of that half follows the kill. */
  private int killLeaderWhileSending(Cluster cluster, Admin admin, int start) throws Exception {
    int leader = leader(admin);
    int heldBack = start + RECORDS * 2 / 5;
    IntStream.range(start, heldBack).forEach(numbers::onNext);
    Await.until("records are acknowledged", () -> answered.get() > start);
    cluster.node(leader).kill();
    IntStream.range(heldBack, start + RECORDS / 2).forEach(numbers::onNext);
    return leader;
  }

  @Test
  void everyRecordIsThereOnceAndInOrderAlthoughLeadersAreKilled() throws Exception {
    var settings = BrokerSettings.ofCluster("reactive-failover", "250m");
    try (var cluster = Cluster.combined(3, settings)) {
      cluster.start();
      try (var admin = KafkaClients.admin(cluster.bootstrap());
          var kafka = Gofka.connect(cluster.bootstrap())) {
        var topic = new NewTopic("numbers", PARTITIONS, (short) 3);
        KafkaClients.get(
            admin.createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "2")))).all());

        var sent =
            kafka
                .sendAll(numbers.map(i -> NUMBERS.record(i, i)))
                .invoke(answered::incrementAndGet)
                .collect()
                .asList()
                .subscribeAsCompletionStage();
        int first = killLeaderWhileSending(cluster, admin, 0);
        Await.until("another leader goes on", () -> answered.get() == RECORDS / 2);
        cluster.node(first).launch();
        int second = killLeaderWhileSending(cluster, admin, RECORDS / 2);
        numbers.onComplete();
        cluster.node(second).launch();
        cluster.node(first).awaitReady();
        cluster.node(second).awaitReady();

        checkStored(cluster.bootstrap(), sent.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
      }
    }
  }

  private static void checkStored(String bootstrap, List<SentRecord> sent) {
    assertEquals(RECORDS, sent.size());
    Set<Integer> found = new HashSet<>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      int index = partition;
      var expected = sent.stream().filter(record -> record.partition() == index).toList();
      try (var consumer = KafkaClients.bytesConsumer(bootstrap, Map.of())) {
        var all = List.of(new TopicPartition("numbers", partition));
        consumer.assign(all);
        consumer.seekToBeginning(all);
        int last = -1;
        for (var record : KafkaClients.read(consumer, expected.size())) {
          int number = Codec.int32().decode(record.value());
          assertTrue(number > last, number + " comes after " + last);
          assertEquals(record.offset(), sent.get(number).offset());
          found.add(number);
          last = number;
        }
      }
    }
    assertEquals(RECORDS, found.size());
  }
}
