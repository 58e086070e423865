package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Produce requests of one size to a fresh node: 6 GB, or {@code GOFKA_BENCH_GB}. The first third
 * counts as cold, the last third as warm.
 */
record RequestsRound(String size, int recordsPerRequest, double cpuGoal) implements Round {
  private static final double THIRD_GB = Comparison.gigabytes(6) / 3;
  private static final int PASSES_PER_THIRD = 4;
  private static final int CONNECTIONS = Load.PARTITIONS;

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    var results = new LinkedHashMap<Measure, Double>();
    try (Broker broker = process.apply(settings)) {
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
    CpuTime before = CpuTime.of(broker);
    double ms = 0;
    for (int pass = 0; pass < PASSES_PER_THIRD; pass++) {
      PageCache.empty();
      long begin = System.nanoTime();
      producers.send(turns);
      ms += Figures.sinceMs(begin);
    }
    CpuTime cpu = CpuTime.of(broker).minus(before);
    double gb = PASSES_PER_THIRD * turns * turnGb;
    var results = new LinkedHashMap<Measure, Double>();
    results.put(rate(state), gb * 1e6 / ms);
    results.putAll(cpu.per(gb).as(cost(state)));
    return results;
  }

  private Measure rate(String state) {
    return shown(
        state,
        Measure.atLeast("Produce requests of " + size + ", " + state + ": rate", "MB/s", 1.5));
  }

  private Measure cost(String state) {
    String title = "Produce requests of " + size + ", " + state + ": CPU per GB";
    return shown(state, Measure.atMost(title, "s", cpuGoal));
  }

  private static Measure shown(String state, Measure measure) {
    return state.equals("warm") ? measure : measure.asDetail();
  }

  @Override
  public Map<Measure, Double> limits() throws IOException {
    int requestBytes = recordsPerRequest * WireProducers.RECORD_BYTES;
    BareCost bare = BareProduce.toOneNode(requestBytes, Scale.of(250_000_000L));
    return Map.of(
        rate("cold"), bare.megabytesPerSecond(),
        cost("cold"), bare.serverCpuPerGb(),
        rate("warm"), bare.megabytesPerSecond(),
        cost("warm"), bare.serverCpuPerGb());
  }
}
