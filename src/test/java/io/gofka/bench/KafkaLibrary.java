package io.gofka.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** kafka-clients. */
@SuppressWarnings("FutureReturnValueIgnored") // The callback hears of failures, flush waits.
final class KafkaLibrary implements Library {
  /** The size up to which {@code gofka-client} merges the batches of a backlog. */
  static final int BATCH_BYTES = 256 * 1024;

  private static final Duration POLL = Duration.ofSeconds(1);

  private final String bootstrap;
  private final KafkaProducer<byte[], byte[]> producer;

  KafkaLibrary(String bootstrap, String codec) {
    this.bootstrap = bootstrap;
    this.producer =
        new KafkaProducer<>(
            settings(Map.of("compression.type", codec, "batch.size", BATCH_BYTES)),
            new ByteArraySerializer(),
            new ByteArraySerializer());
  }

  /** With the kernel's socket buffers, which {@code gofka-client} has too. */
  private Map<String, Object> settings(Map<String, Object> further) {
    var all = new HashMap<>(Load.KERNELS_BUFFERS);
    all.put("bootstrap.servers", bootstrap);
    all.putAll(further);
    return all;
  }

  @Override
  public void produce(String topic, int records, byte[][] values) {
    AtomicReference<Exception> failed = new AtomicReference<>();
    for (int i = 0; i < records; i++) {
      producer.send(
          new ProducerRecord<>(topic, values[i % values.length]),
          (sent, failure) -> {
            if (failure != null) {
              failed.set(failure);
            }
          });
    }
    producer.flush();
    if (failed.get() != null) {
      throw new IllegalStateException(failed.get());
    }
  }

  private KafkaConsumer<byte[], byte[]> consumer(String topic) {
    KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            settings(Map.of()), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    List<TopicPartition> partitions =
        consumer.partitionsFor(topic).stream()
            .map(each -> new TopicPartition(topic, each.partition()))
            .toList();
    consumer.assign(partitions);
    return consumer;
  }

  @Override
  public void consume(String topic, int records, ReadCheck check) {
    KafkaConsumer<byte[], byte[]> consumer = consumer(topic);
    try {
      consumer.seekToBeginning(consumer.assignment());
      readNext(consumer, records, check);
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO)); // Doesn't wait for an empty fetch.
    }
  }

  /** The last poll can return more records than are wanted. The surplus doesn't count. */
  static void readNext(Consumer<byte[], byte[]> consumer, int records, ReadCheck check) {
    for (int read = 0; read < records; ) {
      for (var record : consumer.poll(POLL)) {
        if (read++ < records) {
          check.onRecord(record.partition(), record.offset(), record.value());
        }
      }
    }
  }

  @Override
  public Runnable follow(String topic, int records, LongConsumer onRecord) {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    Thread poller =
        new Thread(
            () -> {
              try (KafkaConsumer<byte[], byte[]> consumer = consumer(topic)) {
                consumer.seekToEnd(consumer.assignment());
                consumer.assignment().forEach(consumer::position);
                begun.countDown();
                for (int read = 0; read < records; ) {
                  for (var record : consumer.poll(POLL)) {
                    onRecord.accept(ByteBuffer.wrap(record.value()).getLong());
                    read++;
                  }
                }
              }
              end.countDown();
            });
    poller.setDaemon(true);
    poller.start();
    await(begun);
    return () -> await(end);
  }

  static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  @Override
  public void send(String topic, byte[] value) {
    producer.send(new ProducerRecord<>(topic, value));
  }

  @Override
  public void close() {
    producer.close();
  }
}
