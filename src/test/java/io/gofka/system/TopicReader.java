package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Follows a topic from its start, and keeps every record that it has seen. */
public final class TopicReader implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(100);

  private final Consumer<String, String> consumer;
  private final List<ConsumerRecord<String, String>> seen = new ArrayList<>();

  private TopicReader(String bootstrap, String topic, int partitions, String isolationLevel) {
    consumer =
        KafkaClients.consumer(
            bootstrap,
            Map.of("isolation.level", isolationLevel, "allow.auto.create.topics", "false"));
    consumer.assign(partitionsOf(topic, partitions));
  }

  public static TopicReader committed(String bootstrap, String topic, int partitions) {
    return new TopicReader(bootstrap, topic, partitions, "read_committed");
  }

  public static TopicReader uncommitted(String bootstrap, String topic, int partitions) {
    return new TopicReader(bootstrap, topic, partitions, "read_uncommitted");
  }

  public static List<TopicPartition> partitionsOf(String topic, int partitions) {
    return IntStream.range(0, partitions).mapToObj(p -> new TopicPartition(topic, p)).toList();
  }

  /** Polls once, and returns all records so far. */
  public List<ConsumerRecord<String, String>> poll() {
    consumer.poll(POLL).forEach(seen::add);
    return seen;
  }

  /** Reads all that can be read now, and returns all records so far. */
  public List<ConsumerRecord<String, String>> readToEnd() {
    Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment(), LIMIT);
    Await.until(
        "the reader is at " + ends,
        () -> {
          poll();
          return ends.keySet().stream().allMatch(p -> consumer.position(p) >= ends.get(p));
        });
    return seen;
  }

  /** Reads to the end, and returns the values of each key in their order. */
  public Map<String, List<String>> valuesByKey() {
    var values = new TreeMap<String, List<String>>();
    for (var record : readToEnd()) {
      values.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(record.value());
    }
    return values;
  }

  @Override
  public void close() {
    consumer.close();
  }
}
