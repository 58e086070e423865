package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Section;
import java.util.Map;
import java.util.TreeMap;

/** Who writes to the topics that are named in the interest {@code {topics: [name]}}. */
public final class ReportedProducers {
  /** The rate of records in the last five seconds, by topic, client id and partition. */
  public static final Section<Map<String, Map<String, Map<Integer, Double>>>> SECTION =
      new Section<>("producers") {};

  private ReportedProducers() {}

  /** The rates that all nodes report of one topic, by client id and partition; both are sorted. */
  public static Map<String, Map<Integer, Double>> of(Cluster cluster, String topic) {
    Map<String, Map<Integer, Double>> rates = new TreeMap<>();
    for (NodeState node : cluster.nodes().values()) {
      for (var client : node.section(SECTION).getOrDefault(topic, Map.of()).entrySet()) {
        Map<Integer, Double> sums =
            rates.computeIfAbsent(client.getKey(), first -> new TreeMap<>());
        client.getValue().forEach((partition, rate) -> sums.merge(partition, rate, Double::sum));
      }
    }
    return rates;
  }
}
