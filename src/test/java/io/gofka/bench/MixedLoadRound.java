package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Three nodes under a {@link MixedLoad}, which fails if a record is wrong or missing. */
final class MixedLoadRound {
  private static final Duration SHORT = Duration.ofMinutes(1);
  private static final int SAMPLES = 12;

  private MixedLoadRound() {}

  /** A minute on nodes that have the shards and event loops for so many processors. */
  static Round withProcessors(int processors) {
    return (settings, process) ->
        run(
            settings.withJvmOption("-XX:ActiveProcessorCount=" + processors),
            process,
            (cluster, load) -> {
              load.runFor(SHORT);
              return Footprint.largest(cluster.nodes())
                  .measures("for " + processors + " processors");
            });
  }

  /** Fails also if a node's memory, descriptors or threads grow. */
  static Round lasting(Duration duration) {
    // With all of the heap resident from the start, only memory outside it can grow.
    return (settings, process) ->
        run(
            settings.withJvmOption("-XX:+AlwaysPreTouch"),
            process,
            (cluster, load) -> watch(cluster, load, duration));
  }

  private interface Observer {
    Map<Measure, Double> observe(Cluster cluster, MixedLoad load) throws Exception;
  }

  private static Map<Measure, Double> run(
      BrokerSettings settings, Function<BrokerSettings, Broker> process, Observer observer)
      throws Exception {
    BrokerSettings brisk =
        settings
            .with("group.initial.rebalance.delay.ms", "0")
            .with("log.retention.check.interval.ms", "10000");
    try (var cluster = Cluster.combined(ReplicatedTopic.NODES, brisk, process)) {
      cluster.start();
      try (var load = new MixedLoad(cluster.bootstrap())) {
        var results = new LinkedHashMap<>(observer.observe(cluster, load));
        results.putAll(load.finish());
        return results;
      }
    }
  }

  private static Map<Measure, Double> watch(Cluster cluster, MixedLoad load, Duration duration)
      throws Exception {
    Map<Broker, List<Footprint>> samples = new LinkedHashMap<>();
    for (int i = 1; i <= SAMPLES; i++) {
      load.runFor(duration.dividedBy(SAMPLES));
      for (Broker node : cluster.nodes()) {
        Footprint footprint = Footprint.of(node);
        samples.computeIfAbsent(node, any -> new ArrayList<>()).add(footprint);
        System.err.println("sample " + i + " of " + node.bootstrap() + ": " + footprint);
      }
    }
    List<String> grown = new ArrayList<>();
    samples.forEach(
        (node, its) ->
            Footprint.growth(its).forEach(it -> grown.add(node.bootstrap() + ": " + it)));
    if (!grown.isEmpty()) {
      throw new AssertionError("the last third has more than the middle third: " + grown);
    }
    Map<Measure, Double> results = new LinkedHashMap<>();
    for (int sample : List.of(SAMPLES / 2, SAMPLES)) {
      List<Footprint> all = samples.values().stream().map(its -> its.get(sample - 1)).toList();
      long seconds = duration.toSeconds() * sample / SAMPLES;
      results.putAll(Footprint.each(all, Math::max).measures("after " + seconds + " s"));
    }
    return results;
  }
}
