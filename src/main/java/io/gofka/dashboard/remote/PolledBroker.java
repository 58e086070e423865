package io.gofka.dashboard.remote;

import io.gofka.common.Role;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NoReport;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.metadata.image.BrokerImage;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The report of one broker, put together from the polls that go to this broker. */
final class PolledBroker {
  private static final NoReport FENCED =
      new NoReport(NoReport.Kind.GONE, "it has stopped, or was fenced");

  private final PolledOffsets offsets;
  private final PolledDisks disks;
  private final PolledGroups groups;
  private final long sinceMs;
  private Map<TopicIdPartition, PolledOffsets.Log> reportedLogs = Map.of();
  private Map<TopicPartition, Long> reportedSizes = Map.of();
  private Map<String, Map<Integer, ReportedPartition>> partitions = Map.of();
  private final Set<String> topicsWithoutRates = new HashSet<>();
  private final Set<String> topicsWithoutSizes = new HashSet<>();

  PolledBroker(Source source, int id, Cluster cluster) {
    this.offsets = new PolledOffsets(source, id);
    this.disks = new PolledDisks(source, id);
    this.groups = new PolledGroups(source, id, cluster);
    this.sinceMs = source.clock().timestampMs();
  }

  /** A broker that doesn't run, or has not been asked yet. */
  static NodeState unpolled(BrokerImage broker) {
    return node(broker, 0, broker.fenced() ? Optional.of(FENCED) : Optional.empty(), new Report());
  }

  private static NodeState node(
      BrokerImage broker, long heardAtMs, Optional<NoReport> lost, Report report) {
    return new NodeState(
        broker.nodeId(),
        broker.id(),
        Set.of(Role.BROKER),
        Optional.empty(),
        heardAtMs,
        lost,
        report);
  }

  void onLeading(Set<TopicIdPartition> led) {
    if (offsets.onLeading(led)) {
      disks.state().hurry();
    }
  }

  void hurry() {
    offsets.state().hurry();
    groups.hurry();
  }

  /**
   * @param brokers among which the groups of one second are divided
   */
  Future<?> poll(Set<String> openGroups, int brokers) {
    return Future.join(offsets.poll(), disks.poll(), groups.poll(openGroups, brokers));
  }

  /**
   * @param report with the sections that other polls know
   */
  NodeState node(BrokerImage broker, Report report) {
    renewPartitions();
    Optional<NoReport> lost = isLost() ? Optional.of(NoReport.SILENCE) : Optional.empty();
    return node(
        broker,
        isLost() ? Math.max(sinceMs, offsets.askedAtMs()) : offsets.askedAtMs(),
        lost,
        groups.addTo(disks.addTo(report.with(ReportedPartition.SECTION, partitions))));
  }

  boolean isLost() {
    return offsets.state().gap().filter(gap -> gap.kind() != Gap.Kind.PENDING).isPresent();
  }

  @SuppressWarnings("ReferenceEquality") // A map that has changed is another object.
  private void renewPartitions() {
    if (reportedLogs == offsets.logs() && reportedSizes == disks.sizes()) {
      return;
    }
    reportedLogs = offsets.logs();
    reportedSizes = disks.sizes();
    partitions = new HashMap<>();
    topicsWithoutRates.clear();
    topicsWithoutSizes.clear();
    reportedLogs.forEach(this::addPartition);
  }

  private void addPartition(TopicIdPartition partition, PolledOffsets.Log log) {
    Long sizeBytes = reportedSizes.get(partition.topicPartition());
    if (sizeBytes == null) {
      topicsWithoutSizes.add(partition.topic());
    }
    if (log.recordsPerSecond().isEmpty()) {
      topicsWithoutRates.add(partition.topic());
    }
    partitions
        .computeIfAbsent(partition.topic(), first -> new HashMap<>())
        .put(
            partition.partition(),
            new ReportedPartition(
                log.start(),
                log.end(),
                log.end(),
                sizeBytes == null ? 0 : sizeBytes,
                0,
                log.recordsPerSecond().orElse(0),
                Map.of()));
  }

  Optional<Gap> offsetsGap() {
    return offsets.gap();
  }

  Optional<Gap> ratesGap() {
    renewPartitions();
    return offsets.state().gap().or(() -> pending(topicsWithoutRates));
  }

  Optional<Gap> sizesGap() {
    renewPartitions();
    return disks.state().gap().or(() -> pending(topicsWithoutSizes));
  }

  private static Optional<Gap> pending(Set<String> topics) {
    return topics.isEmpty() ? Optional.empty() : Optional.of(Gap.PENDING);
  }

  boolean knowsRates(String topic) {
    renewPartitions();
    return !topicsWithoutRates.contains(topic);
  }

  boolean knowsSizes(String topic) {
    renewPartitions();
    return !partitions.containsKey(topic)
        || (disks.state().gap().isEmpty() && !topicsWithoutSizes.contains(topic));
  }

  Optional<Gap> groupsGap() {
    return groups.gap();
  }
}
