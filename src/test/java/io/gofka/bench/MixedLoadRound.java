package io.gofka.bench;

import io.gofka.bench.mixed.MixedLoad;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
import java.util.LinkedHashMap;

/** Three nodes under a {@link MixedLoad}, which fails if a record is wrong or missing. */
final class MixedLoadRound {
  private static final Duration DURATION = Duration.ofMinutes(1);

  private MixedLoadRound() {}

  /** A minute on nodes that have the shards and event loops for so many processors. */
  static Round withProcessors(int processors) {
    return (settings, process) -> {
      BrokerSettings brisk =
          settings
              .withJvmOption("-XX:ActiveProcessorCount=" + processors)
              .with("group.initial.rebalance.delay.ms", "0")
              .with("log.retention.check.interval.ms", "10000");
      try (var cluster = Cluster.combined(ReplicatedTopic.NODES, brisk, process)) {
        cluster.start();
        try (var load = MixedLoad.atFullSpeed(cluster.bootstrap(), ReplicatedTopic.NODES)) {
          load.runFor(DURATION);
          Footprint largest = Footprint.largest(cluster.nodes());
          var results = new LinkedHashMap<>(largest.measures("for " + processors + " processors"));
          load.finish();
          load.turns()
              .forEach(
                  (kind, turns) ->
                      results.put(Measure.forInformation(kind, "turns"), (double) turns));
          return results;
        }
      }
    };
  }
}
