package io.gofka.cli.perf;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.smallrye.mutiny.subscription.Cancellable;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code gofka perf latency}: sends one record after the other, each when the one before has been
 * read back.
 */
@Command(
    name = "latency",
    description = "Measure how long a record takes from a producer to a consumer, one by one.",
    abbreviateSynopsis = true)
final class LatencyPerf implements Callable<Integer> {
  /** A number for the run and one for the record tell them from what others send. */
  private static final int MIN_BYTES = 2 * Long.BYTES;

  private static final int MAX_BYTES = 1 << 20;
  private static final int WARM_UP_RECORDS = 100;
  private static final long RETRY_MS = 500;

  @Mixin private PerfOptions options;

  @Option(
      names = {"-n", "--records"},
      paramLabel = "N",
      defaultValue = "10000",
      description = "Number of records. Default: ${DEFAULT-VALUE}.")
  private int records;

  @Option(
      names = {"-s", "--size"},
      paramLabel = "BYTES",
      defaultValue = "100",
      description = "Size of each record. Default: ${DEFAULT-VALUE}.")
  private int size;

  private final long run = UUID.randomUUID().getMostSignificantBits();
  private final LinkedBlockingQueue<Long> received = new LinkedBlockingQueue<>();
  private volatile RuntimeException failure;

  @Override
  public Integer call() {
    if (size < MIN_BYTES || size > MAX_BYTES) {
      throw options
          .connection()
          .mistake("--size takes " + MIN_BYTES + " to " + MAX_BYTES + " bytes");
    }
    return options.measure(Map.of("linger.ms", "0"), PerfOptions.Partitions.ALL, this::exchange);
  }

  private void exchange(Gofka kafka, Measurement measurement) throws InterruptedException {
    Topic<byte[], byte[]> topic = Topic.of(options.topic(), Codec.bytes(), Codec.bytes());
    Cancellable reading =
        kafka.read(topic, Position.latest()).subscribe().with(this::onRecord, this::onFailure);
    try {
      warmUp(kafka, topic);
      measurement.restart();
      for (long number = 1; number <= records; number++) {
        Stopwatch latency = new Stopwatch();
        send(kafka, topic, number);
        await(number, options.connection().timeout().toMillis());
        measurement.add(size, latency.nanos());
      }
    } finally {
      reading.cancel();
    }
  }

  /** The consumer begins at the end of the topic, but at a moment that only it knows. */
  private void warmUp(Gofka kafka, Topic<byte[], byte[]> topic) throws InterruptedException {
    long deadlineMs = options.connection().timeout().toMillis();
    Stopwatch waiting = new Stopwatch();
    do {
      if (TimeUnit.NANOSECONDS.toMillis(waiting.nanos()) > deadlineMs) {
        throw late();
      }
      send(kafka, topic, 0);
    } while (received.poll(RETRY_MS, TimeUnit.MILLISECONDS) == null);
    for (long number = -1; number >= -WARM_UP_RECORDS; number--) {
      send(kafka, topic, number);
      await(number, deadlineMs);
    }
  }

  private void send(Gofka kafka, Topic<byte[], byte[]> topic, long number) {
    byte[] value = ByteBuffer.allocate(size).putLong(run).putLong(number).array();
    kafka.send(topic.record(value)).subscribe().with(sent -> {}, this::onFailure);
  }

  private void await(long number, long timeoutMs) throws InterruptedException {
    Long got;
    do {
      got = received.poll(timeoutMs, TimeUnit.MILLISECONDS);
      if (failure != null) {
        throw failure;
      }
      if (got == null) {
        throw late();
      }
    } while (got != number);
  }

  private GofkaException late() {
    return new GofkaException.Unavailable(
        "No record has come back within " + options.connection().timeout().toSeconds() + " s",
        null,
        true);
  }

  private void onRecord(KafkaRecord<byte[], byte[]> record) {
    byte[] value = record.value();
    if (value != null && value.length == size && ByteBuffer.wrap(value).getLong() == run) {
      received.add(ByteBuffer.wrap(value).getLong(Long.BYTES));
    }
  }

  private void onFailure(Throwable cause) {
    failure = cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    received.add(Long.MIN_VALUE);
  }
}
