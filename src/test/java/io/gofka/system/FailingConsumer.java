package io.gofka.system;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Kafka's consumer, which tries the value {@code poison} again and again, and goes on in the other
 * partitions. While it runs, partition 0 gets new records.
 */
public final class FailingConsumer implements AutoCloseable {
  private final List<String> processed = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> running;
  private volatile boolean closed;

  public FailingConsumer(String bootstrap, String group, String topic) {
    running =
        CompletableFuture.runAsync(
            () -> run(bootstrap, group, topic), task -> new Thread(task).start());
  }

  /** The values of all partitions but 0. */
  public List<String> processed() {
    return processed;
  }

  private void run(String bootstrap, String group, String topic) {
    var settings =
        Map.of(
            "group.id",
            group,
            "auto.offset.reset",
            "earliest",
            "enable.auto.commit",
            "false",
            "isolation.level",
            "read_committed");
    try (var producer = KafkaClients.producer(bootstrap, Map.of());
        var consumer = KafkaClients.consumer(bootstrap, settings)) {
      consumer.subscribe(List.of(topic));
      while (!closed) {
        var records = consumer.poll(Duration.ofMillis(300));
        records.partitions().forEach(it -> process(consumer, it, records.records(it)));
        consumer.commitSync();
        if (records.isEmpty()) {
          producer.send(new ProducerRecord<>(topic, 0, null, "new"));
          consumer.resume(consumer.paused());
        }
      }
    }
  }

  private void process(
      Consumer<String, String> consumer,
      TopicPartition partition,
      List<ConsumerRecord<String, String>> records) {
    for (var record : records) {
      if (record.value().equals("poison")) {
        consumer.seek(partition, record.offset());
        consumer.pause(List.of(partition));
        return;
      }
      if (partition.partition() > 0) {
        processed.add(record.value());
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    running.join();
  }
}
