package io.gofka.dashboard.report;

import io.gofka.common.Role;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What the leaders have last reported of their partitions. */
public final class LeaderReports {
  private record Leader(
      String nodeId, long heardAtMs, Map<String, Map<Integer, ReportedPartition>> topics) {}

  /**
   * @param start first offset that the log still has
   * @param end offset behind the last record that consumers can read: the high watermark
   * @param logEnd offset of the next record that is written
   * @param seenMs when this was reported
   * @param recordsPerSecond that are written
   * @param followers log ends of the replicas, by broker
   * @param leader name of the node that leads the partition
   */
  public record LogState(
      long start,
      long end,
      long logEnd,
      long seenMs,
      double recordsPerSecond,
      Map<Integer, Long> followers,
      String leader) {}

  private final ClusterImage image;
  private final Map<Integer, Leader> leaders = new HashMap<>();

  public LeaderReports(Cluster cluster) {
    this.image = cluster.image();
    for (NodeState node : cluster.nodes().values()) {
      if (node.roles().contains(Role.BROKER)) {
        leaders.put(
            node.id(),
            new Leader(node.nodeId(), node.heardAtMs(), node.section(ReportedPartition.SECTION)));
      }
    }
  }

  /** Whether there is such a partition now. */
  public boolean exists(TopicPartition partition) {
    return image
        .topic(partition.topic())
        .filter(topic -> partition.partition() < topic.partitions().size())
        .isPresent();
  }

  /** Empty while there is no leader, or it has not reported the partition yet. */
  public Optional<ReportedPartition> of(TopicImage topic, int partition) {
    return leader(topic, partition)
        .map(leader -> leader.topics().get(topic.name()))
        .map(partitions -> partitions.get(partition));
  }

  /** Empty also when there is no such partition. */
  public Optional<LogState> log(TopicPartition partition) {
    int index = partition.partition();
    return image
        .topic(partition.topic())
        .filter(topic -> index < topic.partitions().size())
        .flatMap(
            topic -> of(topic, index).map(log -> state(log, leader(topic, index).orElseThrow())));
  }

  private Optional<Leader> leader(TopicImage topic, int partition) {
    return Optional.ofNullable(leaders.get(topic.partitions().get(partition).leader()));
  }

  private static LogState state(ReportedPartition log, Leader leader) {
    return new LogState(
        log.startOffset(),
        log.highWatermark(),
        log.endOffset(),
        leader.heardAtMs(),
        log.recordsPerSecond(),
        log.followers(),
        leader.nodeId());
  }
}
