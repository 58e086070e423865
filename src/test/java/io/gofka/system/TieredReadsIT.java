package io.gofka.system;

import static io.gofka.system.KafkaClients.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.valuesOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.S3Server;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

/** Kafka's consumer reads from SeaweedFS under a quota, and through a small cache. */
@InLongRuns
class TieredReadsIT {
  private static final Map<String, String> TIERED =
      Map.of(
          "remote.storage.enable", "true",
          "gofka.remote.upload.ms", "1000",
          "local.retention.ms", "1",
          "retention.ms", "-1");

  private static BrokerSettings settings() {
    return BrokerSettings.named("tiered-reads").with("log.retention.check.interval.ms", "200");
  }

  private static long offset(Admin admin, TopicPartition partition, OffsetSpec spec)
      throws Exception {
    return get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition)).offset();
  }

  private static void awaitAllInBucketOnly(Admin admin, TopicPartition partition, long end) {
    Await.until(
        partition + " is only in the bucket",
        LIMIT,
        () -> offset(admin, partition, OffsetSpec.earliestLocal()) == end);
  }

  @Test
  void quotaSlowsAReaderOfTheBucketAndSkipsNothing() throws Exception {
    List<String> values = KafkaClients.values("v".repeat(10_000), 150);
    TopicPartition partition = new TopicPartition("limited", 0);
    try (S3Server server = S3Server.seaweedFs();
        Broker node = server.node(settings().with("quota.window.num", "2"))) {
      node.start();
      try (Admin admin = KafkaClients.admin(node.bootstrap());
          var consumer = KafkaClients.consumer(node.bootstrap(), Map.of("client.id", "slow"))) {
        var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slow"));
        var rate = new ClientQuotaAlteration.Op("consumer_byte_rate", 200_000.0);
        get(
            admin
                .alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(rate))))
                .all());
        KafkaClients.createTopic(admin, partition.topic(), 1, TIERED);
        KafkaClients.send(node.bootstrap(), partition, values);
        awaitAllInBucketOnly(admin, partition, values.size());

        consumer.assign(List.of(partition));
        assertEquals(values, valuesOf(KafkaClients.read(consumer, values.size())));
        assertTrue(
            consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("fetch-throttle-time-max"))
                .anyMatch(metric -> (Double) metric.getValue().metricValue() > 0));
      }
    }
  }

  @Test
  void fiveHundredPartitionsAreReadThroughACacheOf32MiBAlsoAfterAPause() throws Exception {
    int records = 8;
    try (S3Server server = S3Server.seaweedFs();
        Broker node = server.node(settings().with("gofka.remote.cache.bytes", "" + (32 << 20)))) {
      node.start();
      var partitions =
          IntStream.range(0, 500).mapToObj(p -> new TopicPartition("wide", p)).toList();
      try (Admin admin = KafkaClients.admin(node.bootstrap());
          var producer = KafkaClients.producer(node.bootstrap(), Map.of());
          var consumer =
              KafkaClients.consumer(node.bootstrap(), Map.of("auto.offset.reset", "none"))) {
        KafkaClients.createTopic(admin, "wide", partitions.size(), TIERED);
        for (TopicPartition partition : partitions) {
          KafkaClients.send(producer, partition, KafkaClients.values("v".repeat(60_000), records));
        }
        partitions.forEach(partition -> awaitAllInBucketOnly(admin, partition, records));
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        server.pause();
        assertTrue(consumer.poll(Duration.ofSeconds(2)).isEmpty());
        server.resume();
        Map<Integer, Long> counts = new HashMap<>();
        for (int read = 0; read < records * partitions.size(); ) {
          var polled = consumer.poll(LIMIT);
          assertFalse(polled.isEmpty(), "no record after " + read);
          polled.forEach(
              one -> assertEquals(one.offset() + 1, counts.merge(one.partition(), 1L, Long::sum)));
          read += polled.count();
        }
      }
    }
  }
}
