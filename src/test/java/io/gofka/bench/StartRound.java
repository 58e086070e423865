package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ProcessStats;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Starts of one node, each on an empty data folder, and its memory before any client uses it. */
record StartRound(Launch launch) implements Round {
  private static final int STARTS = Math.min(3, Scale.of(3));
  private static final int IDLE_SECONDS = Scale.of(6);

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    double[] ms = new double[STARTS];
    double[] cpuSeconds = new double[STARTS];
    double idleMb = 0;
    for (int i = 0; i < STARTS; i++) {
      try (Broker broker = process.apply(settings)) {
        ms[i] = launchMs(List.of(broker));
        cpuSeconds[i] = ProcessStats.cpuSeconds(broker.pid());
        broker.awaitReady(); // A node that is stopped earlier may call its start a failure.
        if (i == STARTS - 1) {
          idleMb = idleMb(broker);
        }
      }
    }
    String title = "Start by `" + launch.command() + "`";
    var results = new LinkedHashMap<Measure, Double>();
    results.put(
        Measure.atMost(title + " to the first answer", "ms", launch == Launch.JAR ? 0.25 : 0.12),
        Figures.median(ms));
    results.put(
        Measure.forInformation(title + ": CPU until then", "s").asDetail(),
        Figures.median(cpuSeconds));
    results.put(Measure.atMost("Resident memory, idle", "MiB", 0.3), idleMb);
    return results;
  }

  /** From the first exec until each node names all of them as brokers. */
  static double launchMs(Collection<Broker> nodes) {
    nodes.forEach(Broker::prepare);
    long begin = System.nanoTime();
    nodes.forEach(Broker::launch);
    nodes.forEach(node -> FirstAnswer.await(node, nodes.size()));
    return Figures.sinceMs(begin);
  }

  static double idleMb(Broker broker) throws InterruptedException {
    Thread.sleep(IDLE_SECONDS * 1_000L); // Idling is what is measured.
    return ProcessStats.residentBytes(broker.pid()) / (double) (1 << 20);
  }
}
