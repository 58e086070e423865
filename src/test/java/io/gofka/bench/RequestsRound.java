package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.ProcessStats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Produce requests of one size to a fresh node: 6 GB, or {@code GOFKA_BENCH_GB}. The first third
 * counts as cold, the last third as warm.
 */
record RequestsRound(String size, int recordsPerRequest, double cpuGoal) implements Round.OfOne {
  private static final double THIRD_GB = Comparison.gigabytes(6) / 3;
  private static final int PASSES_PER_THIRD = 4;
  private static final int CONNECTIONS = Load.PARTITIONS;

  @Override
  public Map<Measure, Double> run(Broker fresh) throws Exception {
    var results = new LinkedHashMap<Measure, Double>();
    try (Broker broker = fresh) {
      StartRound.launchMs(List.of(broker));
      try (var producers = new WireProducers(broker, recordsPerRequest)) {
        producers.open(CONNECTIONS);
        results.putAll(third("cold", broker, producers));
        third("between", broker, producers);
        results.putAll(third("warm", broker, producers));
        producers.checkTopic();
      }
    }
    return results;
  }

  /** The processor time includes the pauses between passes, in which the compilers go on. */
  private Map<Measure, Double> third(String state, Broker broker, WireProducers producers)
      throws Exception {
    double turnGb = CONNECTIONS * recordsPerRequest * WireProducers.RECORD_BYTES / 1e9;
    int turns = (int) Math.ceil(THIRD_GB / PASSES_PER_THIRD / turnGb);
    double cpuBefore = ProcessStats.cpuSeconds(broker.pid());
    double ms = 0;
    for (int pass = 0; pass < PASSES_PER_THIRD; pass++) {
      PageCache.empty();
      long begin = System.nanoTime();
      producers.send(turns);
      ms += ReplicatedTopic.sinceMs(begin);
    }
    double cpuSeconds = ProcessStats.cpuSeconds(broker.pid()) - cpuBefore;
    double gb = PASSES_PER_THIRD * turns * turnGb;
    String title = "Requests of " + size + ", " + state + ": ";
    var results = new LinkedHashMap<Measure, Double>();
    results.put(Measure.atLeast(title + "rate", "MB/s", 1.5), gb * 1e6 / ms);
    results.put(Measure.atMost(title + "processor time per GB", "s", cpuGoal), cpuSeconds / gb);
    return results;
  }
}
