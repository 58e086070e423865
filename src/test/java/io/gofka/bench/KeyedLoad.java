package io.gofka.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka's producer with its default settings, which sends records of 1 KB with different keys. */
final class KeyedLoad implements AutoCloseable {
  private static final byte[] VALUE = new byte[Load.RECORD_BYTES];
  private static final int MIN_BACKLOG = 5_000;

  private final KafkaProducer<byte[], byte[]> producer;
  private final String topic;
  private final AtomicReference<Exception> failure = new AtomicReference<>();
  private long sent;

  KeyedLoad(String bootstrap, String topic) {
    // Each partition with a waiting record takes a whole batch of this memory.
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "buffer.memory", 1 << 28);
    this.producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    this.topic = topic;
  }

  /**
   * Comes first. If Apache Kafka refuses a producer's first batch for a new partition and takes the
   * second, the producer retries the first until it gives up.
   */
  void sendToEachPartition() throws Exception {
    for (PartitionInfo each : producer.partitionsFor(topic)) {
      send(new ProducerRecord<>(topic, each.partition(), nextKey(), VALUE), () -> {});
    }
    flush();
  }

  /** Returns the sorted times from when each record was due until its acknowledgement. */
  long[] nanosAtRate(int perSecond, int seconds) throws Exception {
    long[] took = new long[perSecond * seconds];
    long start = System.nanoTime();
    for (int i = 0; i < took.length; i++) {
      int record = i;
      long due = start + record * 1_000_000_000L / perSecond;
      for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
      send(() -> took[record] = System.nanoTime() - due);
    }
    flush();
    Arrays.sort(took);
    return took;
  }

  /**
   * Returns the acknowledged records per second. Stops sending at either limit. The producer holds
   * about a second's records, since a slow broker would need minutes for a full buffer.
   */
  double atFullSpeed(Duration maxTime, long maxRecords) throws Exception {
    long start = System.nanoTime();
    long first = sent;
    var acknowledged = new AtomicLong();
    while (sent - first < maxRecords && System.nanoTime() - start < maxTime.toNanos()) {
      double perSecond = acknowledged.get() * 1e3 / Math.max(1, Figures.sinceMs(start));
      if (sent - first - acknowledged.get() < Math.max(MIN_BACKLOG, perSecond)) {
        send(acknowledged::incrementAndGet);
      } else {
        LockSupport.parkNanos(1_000_000);
      }
    }
    flush();
    return (sent - first) * 1e3 / Figures.sinceMs(start);
  }

  long sent() {
    return sent;
  }

  private void send(Runnable acknowledged) {
    send(new ProducerRecord<>(topic, nextKey(), VALUE), acknowledged);
  }

  private byte[] nextKey() {
    return ByteBuffer.allocate(Long.BYTES).putLong(sent++).array();
  }

  private void send(ProducerRecord<byte[], byte[]> record, Runnable acknowledged) {
    producer.send(
        record,
        (_, refused) -> {
          failure.compareAndSet(null, refused);
          acknowledged.run();
        });
  }

  private void flush() throws Exception {
    producer.flush();
    if (failure.get() != null) {
      throw failure.get();
    }
  }

  @Override
  public void close() {
    producer.close();
  }
}
