package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * One producer writes records of 1 KB to three replicas as fast as it can, from the nodes' start to
 * the end of their {@link WarmUp}. A window has 1 GB. Retention keeps the disk below about 12 GB.
 */
record ThroughputRound(FreshClusterRound first) implements Round {
  private static final long PASS_BYTES = Scale.of(200_000_000L);
  private static final int PASSES_PER_GB = 5;
  private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(90);

  /** Of one replica of all partitions. No segment is full before the end of the third GB. */
  private static final long SEGMENTS_BYTES = 18 * PASS_BYTES;

  private static final long MIN_SEGMENT_BYTES = 1 << 20;
  private static final long MAX_SEGMENT_BYTES = 1 << 30;

  private String title(String state) {
    return "Three nodes, " + first.batching().title() + ", " + state + ": ";
  }

  private Measure rate(String state) {
    return Measure.forInformation(title(state) + "rate", "records/s");
  }

  private Measure cost(String state) {
    return Measure.atMost(title(state) + "processor time of all per GB", "s", 0.5);
  }

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    BrokerSettings deleting = settings.with("log.retention.check.interval.ms", "5000");
    try (var cluster = Cluster.combined(ReplicatedTopic.NODES, deleting, process)) {
      cluster.start();
      int partitions = first.batching().partitions();
      var topic = ReplicatedTopic.create(cluster, "replicated", partitions, retention(partitions));
      topic.awaitWhole();
      var results = new LinkedHashMap<>(first.produce(cluster, topic));

      var producer = new Producer(cluster, topic, first.batching(), first.records());
      producer.window(PASSES_PER_GB - 1); // The rest of the first GB.
      WarmUp warmUp = WarmUp.run(WARM_UP_LIMIT, 2, () -> producer.window(PASSES_PER_GB));
      WarmUp.Window third = warmUp.windows().get(1);
      results.put(rate("the third GB"), third.records() / third.seconds());
      results.putAll(third.cpu().per(gigabytes(third)).as(cost("the third GB")));
      results.put(rate("warm"), warmUp.last().records() / warmUp.last().seconds());
      results.putAll(warmUp.cpuAs(cost("warm"), gigabytes(warmUp.last())));
      results.put(
          Measure.forInformation(title("warm") + "written until then", "GB"),
          producer.records * Load.RECORD_BYTES / 1e9);
      return results;
    }
  }

  private static double gigabytes(WarmUp.Window window) {
    return window.records() * Load.RECORD_BYTES / 1e9;
  }

  private static Map<String, String> retention(int partitions) {
    long segmentBytes =
        Math.max(MIN_SEGMENT_BYTES, Math.min(MAX_SEGMENT_BYTES, SEGMENTS_BYTES / partitions));
    return Map.of(
        "segment.bytes", Long.toString(segmentBytes),
        "retention.bytes", Long.toString(segmentBytes / 16),
        "file.delete.delay.ms", "0");
  }

  @Override
  public Map<Measure, Double> limits() throws IOException {
    BareCost bare = first.batching().limit();
    var limits = new HashMap<>(first.limits(bare));
    for (String state : new String[] {"the third GB", "warm"}) {
      limits.put(rate(state), bare.megabytesPerSecond() * 1e6 / Load.RECORD_BYTES);
      limits.put(cost(state), bare.serverCpuPerGb());
    }
    return limits;
  }

  private static final class Producer {
    private final Cluster cluster;
    private final ReplicatedTopic topic;
    private final Batching batching;
    private final Load load;
    private long records;

    Producer(Cluster cluster, ReplicatedTopic topic, Batching batching, long recordsBefore) {
      this.cluster = cluster;
      this.topic = topic;
      this.batching = batching;
      this.load = new Load(cluster.bootstrap(), Map.of("linger.ms", Batching.LINGER_MS));
      this.records = recordsBefore;
    }

    /** The processor time includes the pauses between passes, in which the compilers go on. */
    WarmUp.Window window(int passes) throws Exception {
      CpuTime before = CpuTime.of(cluster.nodes());
      long written = 0;
      double ms = 0;
      for (int pass = 0; pass < passes; pass++) {
        PageCache.empty();
        long begin = System.nanoTime();
        written += load.produce(topic.name(), PASS_BYTES, batching.bytes(), "none");
        ms += Figures.sinceMs(begin);
      }
      CpuTime cpu = CpuTime.of(cluster.nodes()).minus(before);
      records += written;
      topic.check(records);
      return new WarmUp.Window(written, ms / 1e3, cpu);
    }
  }
}
