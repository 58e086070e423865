package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user's first minute: three nodes start, and {@code kafka-producer-perf-test} writes to a topic
 * with three partitions and three replicas. The tool has a new JVM for each kind of broker.
 */
final class FreshClusterRound {
  private static final long MB = Math.round(Comparison.gigabytes(0.25) * 1_000);
  private static final int RECORD_BYTES = 1_000;
  private static final long RECORDS = MB * 1_000_000 / RECORD_BYTES;

  private static final Measure START =
      Measure.atMost("Three fresh nodes until all answer", "ms", 0.3);
  private static final String FIRST = "Their first " + MB + " MB with `acks=all`: ";
  private static final Measure RATE = Measure.atLeast(FIRST + "rate", "records/s", 2);
  private static final Measure CPU = Measure.atMost(FIRST + "processor time of all", "s", 0.4);
  private static final Measure P99 = Measure.forInformation(FIRST + "p99", "ms");

  /** The tool's last line, which counts only acknowledged records. */
  private static final Pattern SUMMARY =
      Pattern.compile("(?m)^" + RECORDS + " records sent, ([\\d.]+) records/sec.* (\\d+) ms 99th");

  private FreshClusterRound() {}

  static Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    try (var cluster = Cluster.combined(ReplicatedTopic.NODES, settings, process)) {
      PageCache.touch();
      results.put(START, StartRound.launchMs(cluster.nodes()));
      var topic = ReplicatedTopic.create(cluster, "first");
      topic.awaitWhole();
      double before = ReplicationRound.cpuSeconds(cluster);
      var tool = ForkedProcess.run(perfTest(cluster.bootstrap(), topic.name()), LONG_LIMIT);
      double cpuSeconds = ReplicationRound.cpuSeconds(cluster) - before;
      Matcher summary = SUMMARY.matcher(tool.out());
      if (!summary.find()) {
        throw new IllegalStateException("not all records were acknowledged: " + tool.all());
      }
      results.put(RATE, Double.valueOf(summary.group(1)));
      results.put(CPU, cpuSeconds);
      results.put(P99, Double.valueOf(summary.group(2)));
    }
    return results;
  }

  /** With the heap and the collector that Kafka's script gives it. */
  private static List<String> perfTest(String bootstrap, String topic) {
    var words = new ArrayList<>(List.of("-XX:+UseG1GC", "-Duser.language=en"));
    words.add("-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"));
    words.addAll(
        List.of("-cp", Java.testClassPath(), "org.apache.kafka.tools.ProducerPerformance"));
    words.addAll(List.of("--bootstrap-server", bootstrap, "--topic", topic, "--throughput", "-1"));
    words.addAll(List.of("--num-records", "" + RECORDS, "--record-size", "" + RECORD_BYTES));
    words.addAll(List.of("--command-property", "acks=all"));
    return Java.command("512m", words);
  }
}
