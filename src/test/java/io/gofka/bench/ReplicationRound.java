package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** How long a steady producer waits for three replicas: usually, and in a rolling restart. */
final class ReplicationRound {
  private static final Measure LATENCY =
      Measure.atMost(
          "Produce p99 at 1,000 records/s, acks=all, three replicas, linger.ms=0", "ms", 0.5);

  private static final Measure STALL =
      Measure.forInformation(
          "Longest produce stall in a rolling restart of three nodes at 1,000 records/s,"
              + " under 1,000 ms",
          "ms");
  private static final Measure ERRORS =
      Measure.forInformation("Errors of the client in it, none", "records");
  private static final Measure RESTARTS = Measure.forInformation("How long it takes", "s");

  private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(90);
  private static final int LATENCY_RECORDS = Scale.of(30_000);
  private static final int ROLLING_WARM_UP = 3_000;

  private final Cluster cluster;
  private final Map<Measure, Double> results = new LinkedHashMap<>();

  private ReplicationRound(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Of three nodes that are well. */
  static Map<Measure, Double> runLatency(
      BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
    try (var cluster = TestHosts.cluster(settings, process)) {
      cluster.start();
      var round = new ReplicationRound(cluster);
      round.latency();
      return round.results;
    }
  }

  /** One node after the other is stopped and started again. */
  static Map<Measure, Double> runRolling(
      BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
    try (var cluster = TestHosts.cluster(settings, process)) {
      cluster.start();
      var round = new ReplicationRound(cluster);
      round.rollingRestart();
      return round.results;
    }
  }

  private void latency() throws Exception {
    var topic = ReplicatedTopic.create(cluster, "latency");
    topic.awaitWhole();
    // What a client waits for more records before it sends any is the same with every broker.
    var producer = new SteadyProducer(cluster.bootstrap(), topic.name(), Map.of("linger.ms", 0));
    int first;
    try (producer) {
      WarmUp.run(WARM_UP_LIMIT, 1, () -> LowRateRound.window(cluster, producer));
      first = producer.sent();
      producer.awaitSent(first + LATENCY_RECORDS);
    }
    topic.check(producer.acknowledged());
    results.put(LATENCY, Load.p99Ms(producer.sortedSince(first)));
  }

  private void rollingRestart() throws Exception {
    var topic = ReplicatedTopic.create(cluster, "rolling");
    topic.awaitWhole();
    var producer = new SteadyProducer(cluster.bootstrap(), topic.name());
    producer.awaitSent(ROLLING_WARM_UP);
    long begin = System.nanoTime();
    for (Broker node : cluster.nodes()) {
      node.stop();
      node.start();
      topic.awaitWhole();
    }
    results.put(RESTARTS, Figures.sinceMs(begin) / 1e3);
    producer.close();
    long[] took = producer.sortedSince(ROLLING_WARM_UP);
    results.put(STALL, took[took.length - 1] / 1e6);
    results.put(ERRORS, (double) producer.errors());
  }
}
