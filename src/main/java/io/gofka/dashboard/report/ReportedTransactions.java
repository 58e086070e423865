package io.gofka.dashboard.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a broker knows of transactions.
 *
 * @param partitions the oldest open transactions in the partitions that it leads, by partition and
 *     producer id: {@code "orders-0 7"}
 * @param coordinator empty while it loads
 */
public record ReportedTransactions(
    Map<String, Part> partitions, Optional<Coordinator> coordinator) {
  public static final Section<ReportedTransactions> SECTION = new Section<>("transactions") {};

  /** Of the nodes that answer. */
  public static List<ReportedTransactions> allOf(Cluster cluster) {
    return cluster.nodes().values().stream()
        .filter(node -> node.lost().isEmpty())
        .flatMap(node -> node.find(SECTION).stream())
        .toList();
  }

  /** Empty if no coordinator has reported an open transaction of the producer. */
  public static Optional<String> transactionalId(
      List<ReportedTransactions> reports, long producerId) {
    return reports.stream()
        .flatMap(report -> report.coordinator().stream())
        .flatMap(coordinator -> coordinator.open().entrySet().stream())
        .filter(open -> open.getValue().producerId() == producerId)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** An open transaction in one partition. */
  public record Part(
      String topic,
      int partition,
      @JsonProperty("producer") long producerId,
      int epoch,
      @JsonProperty("first") long firstOffset,
      @JsonProperty("held") long heldBack,
      @JsonProperty("began") long beganMs,
      @JsonProperty("wrote") long wroteMs) {
    public TopicPartition topicPartition() {
      return new TopicPartition(topic, partition);
    }

    /** The same for as long as this transaction is open there. */
    public String key() {
      return topicPartition() + " " + firstOffset;
    }
  }

  /**
   * @param count of all open transactions
   * @param open the oldest ones, by transactional id
   * @param cutAt when the first one began that is left out
   */
  public record Coordinator(
      int count, Map<String, Open> open, List<Ended> ended, Optional<Long> cutAt) {}

  /**
   * An open transaction, as its coordinator knows it.
   *
   * @param state in Kafka's words, such as {@code Ongoing}
   * @param client empty when it is unknown
   * @param numPartitions also those without records
   * @param partitions the first ones, such as {@code orders-0}
   */
  public record Open(
      String state,
      @JsonProperty("producer") long producerId,
      int epoch,
      @JsonProperty("timeout") int timeoutMs,
      @JsonProperty("began") long beganMs,
      String client,
      @JsonProperty("count") int numPartitions,
      List<String> partitions) {}

  /** A transaction that has ended lately. */
  public record Ended(String id, String outcome, int partitions, long began, long at) {}
}
