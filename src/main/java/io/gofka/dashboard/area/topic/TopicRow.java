package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonObject;
import java.util.IntSummaryStatistics;
import java.util.Optional;

/**
 * The sums of a topic.
 *
 * @param known partitions whose leader has reported
 * @param records that the partitions hold; compaction and transactions make it less than that
 * @param sizeBytes of one copy of each partition
 * @param busiest partition with the most records a second
 * @param hasSize false while the cluster doesn't tell sizes
 * @param hasRate false until a polled cluster has told its log ends twice
 */
record TopicRow(
    TopicImage topic,
    TopicHealth health,
    Optional<MirroredTopic> mirrored,
    int known,
    long records,
    long sizeBytes,
    double recordsPerSecond,
    int busiest,
    double busiestPerSecond,
    boolean hasSize,
    boolean hasRate,
    boolean hasHealth) {
  /** From so many times the mean on, a partition takes more than its share. */
  static final double SKEWED = 1.3;

  /** Below this rate, single records look like skew. */
  private static final double MEANINGFUL_RATE = 5;

  static TopicRow of(Cluster cluster, TopicImage topic, LeaderReports reports) {
    int known = 0;
    long records = 0;
    long sizeBytes = 0;
    double rate = 0;
    int busiest = 0;
    double most = 0;
    for (int partition = 0; partition < topic.partitions().size(); partition++) {
      Optional<ReportedPartition> found = reports.of(topic, partition);
      if (found.isPresent()) {
        ReportedPartition figures = found.get();
        known++;
        records += figures.endOffset() - figures.startOffset();
        sizeBytes += figures.sizeBytes();
        rate += figures.recordsPerSecond();
        if (figures.recordsPerSecond() > most) {
          most = figures.recordsPerSecond();
          busiest = partition;
        }
      }
    }
    return new TopicRow(
        topic,
        TopicHealth.of(topic),
        MirroredTopic.of(cluster, topic),
        known,
        records,
        sizeBytes,
        rate,
        busiest,
        most,
        cluster.knowsSizes(topic.name()),
        cluster.knowsRates(topic.name()),
        cluster.gap(Gap.Part.METADATA).isEmpty());
  }

  /**
   * Removes the fields of this topic, or of a partition of it, that would be a false zero or a
   * false health.
   */
  JsonObject withoutUnknown(JsonObject shown) {
    if (!hasHealth && shown.containsKey("words")) {
      shown.put("level", "info").put("words", "unknown");
    }
    if (!hasSize) {
      shown.remove("size");
      shown.remove("bars");
    }
    if (!hasRate) {
      shown.remove("rate");
    }
    return shown;
  }

  String name() {
    return topic.name();
  }

  /** The replication factors of the partitions; one that is being moved counts as it will be. */
  IntSummaryStatistics replicas() {
    return topic.partitions().stream()
        .mapToInt(it -> it.replicas().size() - it.removingReplicas().size())
        .summaryStatistics();
  }

  /** Whether all partitions are known to hold nothing. */
  boolean isEmpty() {
    return records == 0 && known == topic.partitions().size();
  }

  /** How many times its fair share the busiest partition takes; 1 when that says nothing. */
  double skew() {
    return !hasRate || topic.partitions().size() == 1 || recordsPerSecond < MEANINGFUL_RATE
        ? 1
        : busiestPerSecond / (recordsPerSecond / known);
  }
}
