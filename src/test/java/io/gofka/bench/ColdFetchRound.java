package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ProcessStats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Kafka's consumer reads a topic of 1 GB, or {@code GOFKA_BENCH_GB}, from the page cache and then
 * from the disk. Fails unless the broker has really read the disk.
 */
final class ColdFetchRound implements Round {
  /** On a virtual machine, the process that first touches a new page of the cache pays for it. */
  private static final String SUM = "CPU per GB, of the broker and the consumer together";

  private static final String CACHED = "Fetch from the page cache: ";
  private static final Measure CACHED_RATE = Measure.forInformation(CACHED + "rate", "MB/s");
  private static final Measure CACHED_CPU = Measure.forInformation(CACHED + "CPU per GB", "s");
  private static final Measure CACHED_SUM = Measure.forInformation(CACHED + SUM, "s");
  private static final String COLD = "Fetch from the disk: ";
  private static final Measure COLD_RATE = Measure.atLeast(COLD + "rate", "MB/s", 1.2);
  private static final Measure COLD_CPU = Measure.atMost(COLD + "CPU per GB", "s", 0.7);
  private static final Measure COLD_SUM = Measure.forInformation(COLD + SUM, "s");

  private static final String TOPIC = "history";
  private static final long BYTES = (long) (Comparison.gigabytes(1) * 1e9);
  private static final int BATCH_BYTES = 262_144;
  private static final int PASSES = 2;
  private static final double MIN_SHARE_FROM_DISK = 0.9;

  private interface Preparation {
    void run() throws IOException, InterruptedException;
  }

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    var results = new LinkedHashMap<Measure, Double>();
    try (Broker broker = process.apply(settings)) {
      broker.start();
      var load = new Load(broker.bootstrap());
      load.warmUpFetches();
      load.createTopic(TOPIC);
      load.checkStored(TOPIC, load.produce(TOPIC, BYTES, BATCH_BYTES, "none"));
      evict(broker);
      load.consume(TOPIC, BYTES); // For the compilers, also those of the consumer.
      results.putAll(
          passes(
              broker, load, Load::awaitExpiryOfVerifications, CACHED_RATE, CACHED_CPU, CACHED_SUM));

      long before = ProcessStats.bytesReadFromDisk(broker.pid());
      results.putAll(passes(broker, load, () -> evict(broker), COLD_RATE, COLD_CPU, COLD_SUM));
      long fromDisk = ProcessStats.bytesReadFromDisk(broker.pid()) - before;
      if (fromDisk < MIN_SHARE_FROM_DISK * PASSES * BYTES) {
        throw new AssertionError(
            "only %d of %d bytes came from a disk; %s must not be in memory"
                .formatted(fromDisk, PASSES * BYTES, broker.dataDir()));
      }
    }
    return results;
  }

  private static Map<Measure, Double> passes(
      Broker broker, Load load, Preparation preparation, Measure rate, Measure cost, Measure sum)
      throws IOException, InterruptedException {
    long consumer = ProcessHandle.current().pid();
    double ms = 0;
    CpuTime cpu = CpuTime.NONE;
    CpuTime ofConsumer = CpuTime.NONE;
    for (int pass = 0; pass < PASSES; pass++) {
      preparation.run();
      CpuTime before = CpuTime.of(broker);
      CpuTime consumerBefore = CpuTime.of(consumer);
      ms += load.consume(TOPIC, BYTES);
      ofConsumer = ofConsumer.plus(CpuTime.of(consumer).minus(consumerBefore));
      cpu = cpu.plus(CpuTime.of(broker).minus(before));
    }
    var results = new LinkedHashMap<Measure, Double>();
    results.put(rate, PASSES * BYTES / 1e3 / ms);
    results.putAll(cpu.per(PASSES * BYTES / 1e9).as(cost));
    results.putAll(cpu.plus(ofConsumer).per(PASSES * BYTES / 1e9).as(sum));
    return results;
  }

  private static void evict(Broker broker) throws IOException {
    List<Path> segments;
    try (var files = Files.walk(broker.dataDir())) {
      segments =
          files
              .filter(file -> file.getParent().getFileName().toString().startsWith(TOPIC + "-"))
              .filter(file -> file.toString().endsWith(".log"))
              .toList();
    }
    PageCache.evict(segments);
  }

  @Override
  public Map<Measure, Double> limits() throws Exception {
    try (var file = new BareFetch(BYTES)) {
      BareCost cold = file.fromDisk();
      BareCost cached = file.fromPageCache();
      return Map.of(
          CACHED_RATE, cached.megabytesPerSecond(),
          CACHED_CPU, cached.serverCpuPerGb(),
          COLD_RATE, cold.megabytesPerSecond(),
          COLD_CPU, cold.serverCpuPerGb());
    }
  }
}
