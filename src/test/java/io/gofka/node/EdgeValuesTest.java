package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.EmbeddedNode;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigType;
import io.gofka.support.InCi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with extreme values does a transaction, serves a group and keeps its offset. */
@InCi
class EdgeValuesTest {
  /** Times that a client would have to wait for. */
  private static final String WAITED_FOR =
      "group\\..*|broker\\..*|controller\\.quorum\\..*|gofka\\..*|log\\.cleaner\\.min\\..*";

  @TempDir Path folder;

  private final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "listeners", "PLAINTEXT://127.0.0.1:0",
              "advertised.listeners", "PLAINTEXT://127.0.0.1:0",
              "group.min.session.timeout.ms", "0",
              "group.initial.rebalance.delay.ms", "-1",
              "offsets.topic.num.partitions", "1",
              "transaction.state.log.num.partitions", "1"));

  @Test
  void longestTimesAndLargestSizes() throws Exception {
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      String most = "" + (key.type() == ConfigType.LONG ? Long.MAX_VALUE : Integer.MAX_VALUE);
      boolean amount = key.name().matches(".*\\.(ms|seconds|minutes|hours|bytes|size|slots|num)");
      if (amount && !key.name().matches(WAITED_FOR) && key.check(most).isEmpty()) {
        settings.put(key.name(), most);
      }
    }
    work();
  }

  @Test
  void zerosAndOnes() throws Exception {
    for (String name :
        List.of(
            "controller.quorum.election.timeout.ms",
            "replica.high.watermark.checkpoint.interval.ms",
            "log.flush.scheduler.interval.ms",
            "log.index.interval.bytes",
            "log.segment.delete.delay.ms",
            "log.cleaner.backoff.ms",
            "log.cleaner.io.buffer.size",
            "log.cleaner.io.buffer.load.factor",
            "metadata.log.max.snapshot.interval.ms",
            "offset.metadata.max.bytes",
            "max.incremental.fetch.session.cache.slots")) {
      settings.put(name, "0");
    }
    for (String name :
        List.of(
            "offsets.load.buffer.size",
            "offsets.topic.segment.bytes",
            "transaction.state.log.segment.bytes",
            "transaction.state.log.load.buffer.size",
            "quota.window.num",
            "max.request.partition.size.limit",
            "metadata.log.max.record.bytes.between.snapshots")) {
      settings.put(name, "1");
    }
    settings.put("log.retention.ms", "-2");
    work();
  }

  private void work() throws Exception {
    Map<String, String> all = new HashMap<>(Map.of("server.data_dir", folder.toString()));
    settings.forEach((name, value) -> all.put("kafka." + name, value));
    try (EmbeddedNode node = EmbeddedNode.start(all)) {
      produce(node);
      try (KafkaConsumer<String, String> consumer = consumer(node)) {
        consumer.subscribe(List.of("t"));
        List<String> read = new ArrayList<>();
        while (read.isEmpty()) {
          consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
        }
        assertEquals(List.of("kept"), read);
        consumer.commitSync();
      }
    }
    try (EmbeddedNode node = EmbeddedNode.start(all);
        KafkaConsumer<String, String> consumer = consumer(node)) {
      TopicPartition partition = new TopicPartition("t", 0);
      assertEquals(2, consumer.committed(Set.of(partition)).get(partition).offset());
      assertEquals(Map.of(partition, 0L), consumer.beginningOffsets(Set.of(partition)));
    }
  }

  private static void produce(EmbeddedNode node) {
    Map<String, Object> config =
        Map.of("bootstrap.servers", node.bootstrapServers(), "transactional.id", "x");
    try (var producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      var _ = producer.send(new ProducerRecord<>("t", "kept"));
      producer.commitTransaction();
    }
  }

  private static KafkaConsumer<String, String> consumer(EmbeddedNode node) {
    return new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers",
            node.bootstrapServers(),
            "group.id",
            "g",
            "session.timeout.ms",
            "5000",
            "heartbeat.interval.ms",
            "200",
            "auto.offset.reset",
            "earliest",
            "isolation.level",
            "read_committed"),
        new StringDeserializer(),
        new StringDeserializer());
  }
}
