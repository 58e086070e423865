package io.gofka;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.Zips;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A data directory in the first format, from commit 053cd8d, opens whole. Its node was stopped or
 * killed. It has three partitions of {@code orders} with records of all codecs, a compacted topic,
 * a deleted topic, committed offsets and altered settings. {@code ReleasedDataIT} opens later data.
 */
@InCi
class StoredDataTest {
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
  private static final int PER_CODEC = 300;
  private static final int PARTITIONS = 3;
  private static final long FIRST_TIMESTAMP_MS = 1_700_000_000_000L;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"format-1-stopped", "format-1-killed"})
  void dataOfAnEarlierReleaseOpensWholeAndIsWrittenOn(String sample) throws Exception {
    Zips.unpack(Path.of("src/test/resources/data", sample + ".zip"), directory);
    try (EmbeddedNode node = start()) {
      assertRecords(node.bootstrapServers(), 0);
      assertMetadata(node.bootstrapServers());
      try (var producer =
          new KafkaProducer<>(
              clientSettings(node.bootstrapServers()),
              new StringSerializer(),
              new StringSerializer())) {
        for (int i = 0; i < PARTITIONS; i++) {
          producer.send(new ProducerRecord<>("orders", i, "new", "new")).get();
        }
      }
    }
    try (EmbeddedNode node = start()) {
      assertRecords(node.bootstrapServers(), 1);
      assertMetadata(node.bootstrapServers());
    }
  }

  private EmbeddedNode start() throws InterruptedException {
    return EmbeddedNode.start(
        Map.of(
            "server.node_id",
            "one",
            "server.data_dir",
            directory.toString(),
            "http.port",
            "-1",
            "kafka.listeners",
            "PLAINTEXT://127.0.0.1:0"));
  }

  private static Map<String, Object> clientSettings(String servers) {
    return Map.of("bootstrap.servers", servers);
  }

  /**
   * @param added new records at the end of each partition of {@code orders}
   */
  private static void assertRecords(String servers, int added) {
    try (var consumer =
        new KafkaConsumer<>(
            clientSettings(servers), new StringDeserializer(), new StringDeserializer())) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        // Records below 50 were deleted from the last one.
        long start = partition == 2 ? 50 : 0;
        List<ConsumerRecord<String, String>> records = readAll(consumer, "orders", partition);
        int all = CODECS.size() * PER_CODEC / PARTITIONS;
        assertEquals(all - start + added, records.size());
        for (ConsumerRecord<String, String> record : records.subList(0, records.size() - added)) {
          assertOrder(record);
        }
        assertEquals(start, records.get(0).offset());
      }
      Map<String, String> latest = new HashMap<>();
      readAll(consumer, "prices", 0).forEach(price -> latest.put(price.key(), price.value()));
      assertEquals(20, latest.size());
      latest.forEach(
          (item, price) ->
              assertEquals("zstd " + (180 + Integer.parseInt(item.substring(5))), price));
    }
  }

  private static void assertOrder(ConsumerRecord<String, String> order) {
    int perPartition = PER_CODEC / PARTITIONS;
    String codec = CODECS.get((int) (order.offset() / perPartition));
    int number = (int) (order.offset() % perPartition) * PARTITIONS + order.partition();
    assertEquals(codec + "-" + number, order.key());
    assertEquals("order " + codec + " " + number, order.value());
    assertEquals(FIRST_TIMESTAMP_MS + number, order.timestamp());
    assertEquals(
        codec, new String(order.headers().lastHeader("codec").value(), StandardCharsets.UTF_8));
  }

  private static List<ConsumerRecord<String, String>> readAll(
      KafkaConsumer<String, String> consumer, String topic, int index) {
    TopicPartition partition = new TopicPartition(topic, index);
    consumer.assign(List.of(partition));
    consumer.seekToBeginning(List.of(partition));
    long end = consumer.endOffsets(List.of(partition)).get(partition);
    List<ConsumerRecord<String, String>> records = new ArrayList<>();
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (consumer.position(partition) < end) {
      assertTrue(System.nanoTime() < deadline, () -> "only " + records.size() + " of " + end);
      consumer.poll(Duration.ofMillis(100)).forEach(records::add);
    }
    return records;
  }

  private static void assertMetadata(String servers) throws Exception {
    try (Admin admin = Admin.create(clientSettings(servers))) {
      assertEquals(Set.of("orders", "prices"), admin.listTopics().names().get());
      assertEquals(
          2,
          admin
              .describeTopics(List.of("prices"))
              .allTopicNames()
              .get()
              .get("prices")
              .partitions()
              .size());
      ConfigResource orders = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
      Config config = admin.describeConfigs(List.of(orders)).all().get().get(orders);
      assertEquals("500000", config.get("max.message.bytes").value());
      assertEquals("-1", config.get("retention.ms").value());
      assertEquals(
          Map.of(
              new TopicPartition("orders", 0), new OffsetAndMetadata(111, "first"),
              new TopicPartition("orders", 1), new OffsetAndMetadata(222),
              new TopicPartition("orders", 2), new OffsetAndMetadata(333)),
          admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get());
    }
  }
}
