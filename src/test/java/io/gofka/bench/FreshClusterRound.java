package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user's first minute: three nodes start, and {@code kafka-producer-perf-test} writes to a topic
 * with three replicas. The tool has a new JVM for each kind of broker.
 *
 * @param roundTripMs between any two of the {@link TestHosts}; 0 adds no delay
 */
record FreshClusterRound(Batching batching, long megabytes, int roundTripMs) implements Round {
  static final FreshClusterRound DEFAULT_BATCHES =
      new FreshClusterRound(Batching.DEFAULT, megabytesOf(0.25), 0);
  static final FreshClusterRound LARGE_BATCHES =
      new FreshClusterRound(Batching.LARGE, megabytesOf(0.2), 0);
  static final FreshClusterRound BETWEEN_ZONES =
      new FreshClusterRound(Batching.DEFAULT, megabytesOf(0.15), 2);
  static final FreshClusterRound BETWEEN_REGIONS =
      new FreshClusterRound(Batching.LARGE, megabytesOf(0.5), 70);

  private static final int RECORD_BYTES = 1_000;
  private static final Measure START =
      Measure.atMost("Three fresh nodes until all answer", "ms", 0.3);

  private static long megabytesOf(double usualGb) {
    return Math.max(1, Math.round(Comparison.gigabytes(usualGb) * 1_000));
  }

  private long records() {
    return megabytes * 1_000_000 / RECORD_BYTES;
  }

  private String title() {
    String nodes = roundTripMs == 0 ? "Fresh nodes" : "Round trip of " + roundTripMs + " ms";
    return nodes + ", " + batching.title() + ", the first " + megabytes + " MB: ";
  }

  private Measure rate() {
    return Measure.atLeast(title() + "rate", "records/s", 2);
  }

  private Measure cost() {
    return Measure.atMost(title() + "CPU", "s", 0.4);
  }

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    BrokerSettings tuned = roundTripMs == 0 ? settings : KafkaTuning.forLongRoundTrips(settings);
    return TestHosts.withRoundTrip(roundTripMs, () -> measure(tuned, process));
  }

  private Map<Measure, Double> measure(
      BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    try (var cluster = TestHosts.cluster(settings, process)) {
      double startMs = StartRound.launchMs(cluster.nodes());
      if (roundTripMs == 0) {
        results.put(START, startMs);
      }
      var load = new Load(cluster.bootstrap());
      var topic = ReplicatedTopic.create(cluster, load, "first", batching.partitions(), Map.of());
      topic.awaitWhole();
      results.putAll(produce(cluster, topic));
    }
    return results;
  }

  /** The topic must be empty. */
  private Map<Measure, Double> produce(Cluster cluster, ReplicatedTopic topic) throws Exception {
    CpuTime before = CpuTime.of(cluster.nodes());
    var tool = ForkedProcess.run(perfTest(cluster.bootstrap(), topic.name()), LONG_LIMIT);
    CpuTime cpu = CpuTime.of(cluster.nodes()).minus(before);
    // The tool's last line, which counts only acknowledged records.
    Matcher summary =
        Pattern.compile(
                "(?m)^" + records() + " records sent, ([\\d.]+) records/sec.* (\\d+) ms 99th")
            .matcher(tool.out());
    if (!summary.find()) {
      throw new IllegalStateException("not all records were acknowledged: " + tool.all());
    }
    topic.check(records());
    Map<Measure, Double> results = new LinkedHashMap<>();
    results.put(rate(), Double.valueOf(summary.group(1)));
    results.putAll(cpu.as(cost()));
    results.put(
        Measure.forInformation(title() + "p99", "ms").asDetail(), Double.valueOf(summary.group(2)));
    return results;
  }

  @Override
  public Map<Measure, Double> limits() throws Exception {
    BareCost bare = TestHosts.withRoundTrip(roundTripMs, this::bareCost);
    return Map.of(
        rate(), bare.megabytesPerSecond() * 1e6 / RECORD_BYTES,
        cost(), bare.serverCpuPerGb() * megabytes / 1e3);
  }

  private BareCost bareCost() throws IOException {
    try (var bare = batching.bare(BareServer.Job.PIPELINE)) {
      return bare.atFullRate(1, megabytes * 1_000_000);
    }
  }

  /** With the heap and the collector that Kafka's script gives it. */
  private List<String> perfTest(String bootstrap, String topic) {
    var words = new ArrayList<>(List.of("-XX:+UseG1GC", "-Duser.language=en"));
    words.add("-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"));
    words.addAll(
        List.of("-cp", Java.testClassPath(), "org.apache.kafka.tools.ProducerPerformance"));
    words.addAll(List.of("--bootstrap-server", bootstrap, "--topic", topic, "--throughput", "-1"));
    words.addAll(List.of("--num-records", "" + records(), "--record-size", "" + RECORD_BYTES));
    words.addAll(List.of("--command-property", "acks=all", "batch.size=" + batching.bytes()));
    words.add("linger.ms=" + Batching.LINGER_MS);
    Load.KERNELS_BUFFERS.forEach((key, value) -> words.add(key + "=" + value));
    return Java.command("512m", words);
  }
}
