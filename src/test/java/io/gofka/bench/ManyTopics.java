package io.gofka.bench;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** So many partitions, in topics of equal size. */
record ManyTopics(int partitions, int perTopic) {
  static final String PREFIX = "many-";
  static final int RECORD_BYTES = 100;

  /** For 50,000 partitions in one call, Kafka's admin client itself computes for many seconds. */
  private static final int ASKED_AT_ONCE = 5_000;

  ManyTopics {
    if (partitions % perTopic != 0) {
      throw new IllegalArgumentException(partitions + " partitions are no multiple of " + perTopic);
    }
  }

  /** In topics of 100. */
  ManyTopics(int partitions) {
    this(partitions, 100);
  }

  String inWords() {
    return String.format(Locale.ROOT, "%,d partitions", partitions);
  }

  List<String> names() {
    return IntStream.range(0, partitions / perTopic).mapToObj(topic -> PREFIX + topic).toList();
  }

  Stream<TopicPartition> partitionsOf(String topic) {
    return IntStream.range(0, perTopic).mapToObj(p -> new TopicPartition(topic, p));
  }

  private List<TopicPartition> all() {
    return names().stream().flatMap(this::partitionsOf).toList();
  }

  void create(Admin admin, int replicas, int topicsPerRequest) throws Exception {
    var topics = names().stream().map(it -> new NewTopic(it, perTopic, (short) replicas)).toList();
    for (int first = 0; first < topics.size(); first += topicsPerRequest) {
      int end = Math.min(first + topicsPerRequest, topics.size());
      admin.createTopics(topics.subList(first, end)).all().get();
    }
  }

  /** Writes one record to each partition, and returns the records per second. */
  double fill(String bootstrap) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap);
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      names().forEach(producer::partitionsFor); // The client's own start is no part of it.
      List<Future<?>> sent = new ArrayList<>();
      long begin = System.nanoTime();
      for (TopicPartition to : all()) {
        sent.add(
            producer.send(
                new ProducerRecord<>(to.topic(), to.partition(), null, new byte[RECORD_BYTES])));
      }
      for (Future<?> each : sent) {
        each.get();
      }
      return partitions * 1e3 / Figures.sinceMs(begin);
    }
  }

  /**
   * Waits until each partition's leader answers with its end offset, and fails if an offset
   * differs. A broker may not know a new topic yet, and its start may outlast the client's timeout.
   */
  void awaitEnds(Admin admin, long endOffset) {
    Await.until(
        "the leaders of " + inWords() + " answer",
        Hang.LONG_LIMIT,
        () -> {
          checkEnds(admin, endOffset);
          return true;
        });
  }

  private void checkEnds(Admin admin, long endOffset) throws Exception {
    List<TopicPartition> all = all();
    for (int from = 0; from < all.size(); from += ASKED_AT_ONCE) {
      checkEnds(admin, all.subList(from, Math.min(all.size(), from + ASKED_AT_ONCE)), endOffset);
    }
  }

  private static void checkEnds(Admin admin, List<TopicPartition> some, long endOffset)
      throws Exception {
    Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
    some.forEach(partition -> asked.put(partition, OffsetSpec.latest()));
    for (var end : admin.listOffsets(asked).all().get().entrySet()) {
      if (end.getValue().offset() != endOffset) {
        throw new AssertionError(
            end.getKey() + " ends at " + end.getValue().offset() + ", not at " + endOffset);
      }
    }
  }
}
