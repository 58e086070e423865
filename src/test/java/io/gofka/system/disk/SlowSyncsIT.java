package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Alone;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.StallingCalls;
import io.gofka.system.process.StallingCalls.Stall;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For a minute, one node's syncs take 20 s while its writes are quick. No topic has fsync. */
@InLongRuns
@Alone
@Needs({Need.LINUX, Need.GCC})
class SlowSyncsIT {
  private static final TopicPartition SINGLE = new TopicPartition("single", 0);
  private static final TopicPartition REPLICATED = new TopicPartition("replicated", 0);
  private static final Duration STALL = Duration.ofMinutes(1);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recordsFlowAndTheOnlyReplicaStaysTheLeader(boolean atController, @TempDir Path folder)
      throws Exception {
    var calls = new StallingCalls(folder);
    var settings = BrokerSettings.ofCluster("slow-syncs", "256m").with("gofka.durability", "os");
    try (Cluster cluster = Cluster.combined(3, settings, calls::node)) {
      cluster.start();
      int slow = atController ? cluster.activeController() : cluster.activeController() % 3 + 1;
      try (Admin admin = KafkaClients.admin(cluster.bootstrap());
          var producer = KafkaClients.producer(cluster.bootstrap(), Map.of());
          var consumer = KafkaClients.consumer(cluster.bootstrap(), Map.of())) {
        get(admin.createTopics(topicsLedBy(slow)).all());
        consumer.assign(List.of(SINGLE, REPLICATED));
        writeAndRead(producer, consumer);
        int leaderEpoch = writeAndRead(producer, consumer);

        calls.begin(Stall.SYNCS_TAKE_20_S, cluster.node(slow), "*");
        long longestNanos = 0;
        try {
          for (long end = System.nanoTime() + STALL.toNanos(); System.nanoTime() < end; ) {
            long begin = System.nanoTime();
            assertEquals(leaderEpoch, writeAndRead(producer, consumer));
            Hang.assertWithin(MAX_PAUSE, begin, "a record's way to the consumer");
            longestNanos = Math.max(longestNanos, System.nanoTime() - begin);
          }
        } finally {
          calls.end(Stall.SYNCS_TAKE_20_S);
        }
        System.out.printf(
            "At the controller: %s. The longest pause is %d ms%n",
            atController, longestNanos / 1_000_000);
      }
    }
  }

  private static List<NewTopic> topicsLedBy(int id) {
    return List.of(
        new NewTopic(SINGLE.topic(), Map.of(0, List.of(id))),
        new NewTopic(REPLICATED.topic(), Map.of(0, Stream.of(id, 1, 2, 3).distinct().toList()))
            .configs(Map.of("min.insync.replicas", "2")));
  }

  /** A record in each topic. Returns the leader epoch of the topic with one replica. */
  private static int writeAndRead(
      Producer<String, String> producer, Consumer<String, String> consumer) throws Exception {
    producer.send(new ProducerRecord<>(SINGLE.topic(), "value"));
    producer.send(new ProducerRecord<>(REPLICATED.topic(), "value"));
    return KafkaClients.read(consumer, 2).stream()
        .filter(record -> record.topic().equals(SINGLE.topic()))
        .findFirst()
        .orElseThrow()
        .leaderEpoch()
        .orElseThrow();
  }
}
