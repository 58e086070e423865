package io.gofka.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** What the clients do: unmodified clients of the newest line, in this JVM. */
final class Load {
  static final int RECORD_BYTES = 1_024;
  static final int PARTITIONS = 4;

  /** With these settings of a client, the kernel sizes its socket buffers. */
  static final Map<String, Object> KERNELS_BUFFERS =
      Map.of("send.buffer.bytes", -1, "receive.buffer.bytes", -1);

  private static final int RATE_PER_SECOND = 1_000;
  private static final long LIMIT_NANOS = Duration.ofMinutes(2).toNanos();

  private static final long WARM_UP_BYTES = Scale.of(120_000_000L);
  private static final int WARM_UP_BATCH_BYTES = 4_096;
  private static final int WARM_UP_PASSES = 3;
  private static final Duration VERIFICATION_EXPIRY = Duration.ofSeconds(6);

  private final String bootstrap;
  private final Map<String, Object> common;
  private final byte[][] payloads = Payloads.of(RECORD_BYTES);

  Load(String bootstrap) {
    this(bootstrap, Map.of());
  }

  /**
   * @param common settings of all its clients
   */
  Load(String bootstrap, Map<String, Object> common) {
    this.bootstrap = bootstrap;
    this.common = common;
  }

  Admin admin() {
    return Admin.create(with(Map.of()));
  }

  /** Returns when its partitions are led: a producer that comes earlier may never get through. */
  void createTopic(String topic) throws Exception {
    try (Admin admin = admin()) {
      admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
      long start = System.nanoTime();
      while (!isServed(admin, topic)) {
        if (System.nanoTime() - start > LIMIT_NANOS) {
          throw new IllegalStateException("topic " + topic + " was created and is not there");
        }
      }
    }
  }

  /** Apache Kafka's broker hears of a topic after its controller has answered. */
  private static boolean isServed(Admin admin, String topic) throws Exception {
    return sumOfEnds(admin, topic).isPresent();
  }

  /** None if the topic is not there yet. */
  static long recordsIn(Admin admin, String topic) throws Exception {
    boolean listed = admin.listTopics().names().get().contains(topic); // Spares errors in the log.
    return listed ? sumOfEnds(admin, topic).orElse(0) : 0;
  }

  private static OptionalLong sumOfEnds(Admin admin, String topic) throws Exception {
    var latest = new HashMap<TopicPartition, OffsetSpec>();
    partitions(topic).forEach(partition -> latest.put(partition, OffsetSpec.latest()));
    try {
      var ends = admin.listOffsets(latest).all().get().values();
      return OptionalLong.of(ends.stream().mapToLong(end -> end.offset()).sum());
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof UnknownTopicOrPartitionException) {
        return OptionalLong.empty();
      }
      throw failure;
    }
  }

  /** Fails unless exactly so many records were appended to the topic. */
  void checkStored(String topic, long records) throws Exception {
    try (Admin admin = admin()) {
      var latest = new HashMap<TopicPartition, OffsetSpec>();
      var description = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
      for (var partition : description.partitions()) {
        latest.put(new TopicPartition(topic, partition.partition()), OffsetSpec.latest());
      }
      var ends = admin.listOffsets(latest).all().get().values();
      long stored = ends.stream().mapToLong(end -> end.offset()).sum();
      if (stored != records) {
        throw new AssertionError(topic + " has " + stored + " records, and not " + records);
      }
    }
  }

  void deleteTopic(String topic) throws Exception {
    try (Admin admin = admin()) {
      admin.deleteTopics(List.of(topic)).all().get();
    }
  }

  /**
   * As fast as it goes, acks=all; so many bytes before compression.
   *
   * @return the number of records, which are all acknowledged
   */
  long produce(String topic, long bytes, int batchBytes, String codec) {
    var settings =
        Map.<String, Object>of(
            "compression.type",
            codec,
            "batch.size",
            batchBytes,
            "linger.ms",
            20,
            "max.request.size",
            4 * 1024 * 1024,
            "buffer.memory",
            64 * 1024 * 1024);
    var failure = new AtomicReference<Exception>();
    long records = recordsOf(bytes);
    try (var producer = producer(settings)) {
      for (long i = 0; i < records; i++) {
        send(producer, new ProducerRecord<>(topic, payloads[(int) (i % payloads.length)]), failure);
      }
    }
    check(failure);
    return records;
  }

  /** At a fixed rate, with the producer's default settings. */
  void produceSteadily(String topic, int records, int perSecond) {
    var failure = new AtomicReference<Exception>();
    try (var producer = producer(Map.of())) {
      long start = System.nanoTime();
      for (int i = 0; i < records; i++) {
        waitUntil(start + i * (1_000_000_000L / perSecond));
        send(producer, new ProducerRecord<>(topic, payloads[i % payloads.length]), failure);
      }
    }
    check(failure);
  }

  private static void waitUntil(long dueNanos) {
    for (long left = dueNanos - System.nanoTime(); left > 0; left = dueNanos - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /** How many records {@link #produce} sends for so many bytes. */
  static long recordsOf(long bytes) {
    return (bytes + RECORD_BYTES - 1) / RECORD_BYTES;
  }

  /**
   * Reads so many bytes from offset 0 on. Fails if an offset is left out or repeated.
   *
   * @return milliseconds until the last record; closing then waits for a fetch that has no records
   */
  double consume(String topic, long bytes) {
    return consume(topic, bytes, Map.of("max.poll.records", 10_000));
  }

  /**
   * Gets the brokers' code for fetches compiled. A replay doesn't: a GB takes only 250 fetches.
   * Writes and reads a topic of its own.
   */
  void warmUpFetches() throws Exception {
    String topic = "warm-up";
    createTopic(topic);
    produce(topic, WARM_UP_BYTES, WARM_UP_BATCH_BYTES, "none");
    for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
      consume(topic, WARM_UP_BYTES, Map.of("max.partition.fetch.bytes", WARM_UP_BATCH_BYTES));
    }
  }

  /** Afterwards Gofka verifies the records again that it has verified for an earlier pass. */
  static void awaitExpiryOfVerifications() throws InterruptedException {
    Thread.sleep(VERIFICATION_EXPIRY.toMillis());
  }

  /** Reads all of a topic with as many requests as it has batches, roughly. */
  void consumeBitByBit(String topic, long bytes) {
    consume(
        topic,
        bytes,
        Map.of(
            "max.poll.records",
            10_000,
            "max.partition.fetch.bytes",
            16_384,
            "fetch.max.bytes",
            65_536));
  }

  private double consume(String topic, long bytes, Map<String, Object> settings) {
    long begin = System.nanoTime();
    try (var consumer = consumer(settings)) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(it -> new TopicPartition(topic, it.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      long deadline = System.nanoTime() + LIMIT_NANOS;
      var check = new ReadCheck(topic, partitions.size());
      while (check.bytes() < bytes) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
          check.onRecord(record.partition(), record.offset(), record.value());
        }
        if (System.nanoTime() > deadline) {
          throw new IllegalStateException("only " + check.bytes() + " bytes came");
        }
      }
      return Figures.sinceMs(begin);
    }
  }

  /**
   * One producer and one consumer at a steady rate.
   *
   * @return from the call of send to the return of poll, in nanoseconds, sorted, without the first
   *     {@code warmUpSeconds}
   */
  long[] latencies(String topic, String acks, int warmUpSeconds, int seconds) throws Exception {
    return latencies(this, topic, acks, warmUpSeconds, seconds);
  }

  /** The same with a consumer at the broker of another load. */
  long[] latencies(Load reading, String topic, String acks, int warmUpSeconds, int seconds)
      throws Exception {
    int count = (warmUpSeconds + seconds) * RATE_PER_SECOND;
    var ready = new CountDownLatch(1);
    var failure = new AtomicReference<Exception>();
    long[] taken = new long[count];
    var reader =
        new Thread(
            () -> {
              try {
                reading.readLatencies(topic, taken, ready);
              } catch (RuntimeException e) {
                failure.set(e);
                ready.countDown();
              }
            });
    reader.start();
    ready.await();
    try (var producer =
        producer(
            Map.of(
                "acks",
                acks,
                "enable.idempotence",
                Boolean.toString("all".equals(acks)),
                "linger.ms",
                0))) {
      long start = System.nanoTime();
      for (int i = 0; i < count; i++) {
        // The latency counts from this time, so that a stall of the producer is part of it.
        long dueNanos = start + i * (1_000_000_000L / RATE_PER_SECOND);
        waitUntil(dueNanos);
        byte[] value = payloads[i % payloads.length].clone();
        ByteBuffer.wrap(value).putInt(i).putLong(dueNanos);
        send(producer, new ProducerRecord<>(topic, value), failure);
      }
    }
    reader.join();
    check(failure);
    long[] measured = Arrays.copyOfRange(taken, warmUpSeconds * RATE_PER_SECOND, count);
    Arrays.sort(measured);
    return measured;
  }

  static double p99Ms(long[] sortedNanos) {
    return quantileMs(sortedNanos, 0.99);
  }

  static double quantileMs(long[] sortedNanos, double share) {
    return sortedNanos[(int) (sortedNanos.length * share)] / 1e6;
  }

  private void readLatencies(String topic, long[] taken, CountDownLatch ready) {
    try (var consumer = consumer(Map.of())) {
      List<TopicPartition> partitions = partitions(topic);
      consumer.assign(partitions);
      consumer.seekToEnd(partitions);
      partitions.forEach(consumer::position);
      ready.countDown();
      long deadline = System.nanoTime() + LIMIT_NANOS;
      for (int read = 0; read < taken.length; ) {
        var records = consumer.poll(Duration.ofMillis(100));
        long now = System.nanoTime();
        for (ConsumerRecord<byte[], byte[]> record : records) {
          ByteBuffer value = ByteBuffer.wrap(record.value());
          int number = value.getInt();
          if (taken[number] != 0) {
            throw new IllegalStateException("record " + number + " came twice");
          }
          taken[number] = now - value.getLong();
          read++;
        }
        if (now > deadline) {
          throw new IllegalStateException("only " + read + " of " + taken.length + " came");
        }
      }
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback hears of failures.
  private static void send(
      KafkaProducer<byte[], byte[]> producer,
      ProducerRecord<byte[], byte[]> record,
      AtomicReference<Exception> failure) {
    producer.send(
        record,
        (metadata, refused) -> {
          if (refused != null) {
            failure.set(refused);
          }
        });
  }

  private static void check(AtomicReference<Exception> failure) {
    if (failure.get() != null) {
      throw new IllegalStateException("the load failed", failure.get());
    }
  }

  private static List<TopicPartition> partitions(String topic) {
    var partitions = new ArrayList<TopicPartition>();
    for (int p = 0; p < PARTITIONS; p++) {
      partitions.add(new TopicPartition(topic, p));
    }
    return partitions;
  }

  private KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
    return new KafkaProducer<>(
        with(settings), new ByteArraySerializer(), new ByteArraySerializer());
  }

  private KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> settings) {
    return new KafkaConsumer<>(
        with(settings), new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  private Map<String, Object> with(Map<String, Object> settings) {
    var all = new HashMap<>(settings);
    all.putAll(KERNELS_BUFFERS);
    all.putAll(common);
    all.put("bootstrap.servers", bootstrap);
    return all;
  }
}
