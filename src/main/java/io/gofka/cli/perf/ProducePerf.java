package io.gofka.cli.perf;

import io.gofka.cli.record.Compression;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code gofka perf produce}: sends records as fast as possible, or at a given rate. The latency of
 * a record includes its wait for room in the client's buffer, as in Kafka's own tool.
 */
@Command(
    name = "produce",
    description = "Send random records, and measure until they are acknowledged.",
    abbreviateSynopsis = true)
final class ProducePerf implements Callable<Integer> {
  private static final int MAX_BYTES_UNDERWAY = 32 << 20;
  private static final int RECORD_OVERHEAD_BYTES = 100;
  private static final int MAX_RECORD_BYTES = 16 << 20;

  @Mixin private PerfOptions options;

  @Option(
      names = {"-n", "--records"},
      paramLabel = "N",
      description = "Number of records. Default: as many as fit into 10 seconds.")
  private Long records;

  @Option(
      names = {"-s", "--size"},
      paramLabel = "BYTES",
      defaultValue = "1000",
      description = "Size of each record. Default: ${DEFAULT-VALUE}.")
  private int size;

  @Option(
      names = {"-r", "--rate"},
      paramLabel = "N",
      defaultValue = "-1",
      description = "Records per second. Default: as many as possible.")
  private long rate;

  @Option(
      names = {"-z", "--compression"},
      paramLabel = "CODEC",
      defaultValue = "none",
      description = "none, gzip, snappy, lz4 or zstd. Default: ${DEFAULT-VALUE}.")
  private Compression compression;

  @Override
  public Integer call() {
    if (size < 1 || size > MAX_RECORD_BYTES) {
      throw options.connection().mistake("--size takes 1 to " + MAX_RECORD_BYTES + " bytes");
    }
    return options.measure(compression.property(), PerfOptions.Partitions.ONLINE, this::send);
  }

  private void send(Gofka kafka, Measurement measurement) throws InterruptedException {
    Topic<byte[], byte[]> topic = Topic.of(options.topic(), Codec.bytes(), Codec.bytes());
    RandomLetters letters = new RandomLetters(size);
    int needed = Math.min(MAX_BYTES_UNDERWAY, size + RECORD_OVERHEAD_BYTES);
    Semaphore room = new Semaphore(MAX_BYTES_UNDERWAY, true);
    AtomicReference<Throwable> failure = new AtomicReference<>();
    for (long number = 0; goesOn(number, measurement) && failure.get() == null; number++) {
      awaitTurn(number, measurement);
      Stopwatch latency = new Stopwatch();
      room.acquire(needed);
      kafka
          .send(topic.record(letters.next()))
          .subscribe()
          .with(
              sent -> {
                measurement.add(size, latency.nanos());
                room.release(needed);
              },
              cause -> {
                measurement.addFailure();
                failure.compareAndSet(null, cause);
                room.release(needed);
              });
    }
    room.acquire(MAX_BYTES_UNDERWAY);
    if (failure.get() instanceof RuntimeException cause) {
      throw cause;
    }
  }

  private boolean goesOn(long number, Measurement measurement) {
    return records == null ? measurement.nanos() < TimeUnit.SECONDS.toNanos(10) : number < records;
  }

  private void awaitTurn(long number, Measurement measurement) {
    if (rate > 0) {
      double dueNanos = (double) TimeUnit.SECONDS.toNanos(1) * number / rate;
      for (long early = (long) dueNanos - measurement.nanos();
          early > 0;
          early = (long) dueNanos - measurement.nanos()) {
        LockSupport.parkNanos(early);
      }
    }
  }
}
