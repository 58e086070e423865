package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;

/**
 * The sums of all topics. Shared by all views, and renewed less often the more partitions there
 * are, so that a large cluster takes no more of the event loop than a small one.
 */
final class TopicIndex {
  private static final long RENEWED_MS = 900;
  private static final int PARTITIONS_PER_MS = 20;

  private final Cluster cluster;
  private List<TopicRow> rows = List.of();
  private Readers readers = Readers.NONE;
  private long metadataOffset = Long.MIN_VALUE;
  private long renewedAtMs;
  private long partitions;

  TopicIndex(Cluster cluster) {
    this.cluster = cluster;
  }

  /** By name. */
  List<TopicRow> rows() {
    long nowMs = cluster.nowMs();
    long restMs = Math.max(RENEWED_MS, partitions / PARTITIONS_PER_MS);
    boolean sameMetadata = metadataOffset == cluster.image().metadataOffset();
    if ((!sameMetadata && restMs == RENEWED_MS) || Math.abs(nowMs - renewedAtMs) >= restMs) {
      renew(nowMs);
    }
    return rows;
  }

  /** As old as {@link #rows}. */
  Readers readers() {
    return readers;
  }

  private void renew(long nowMs) {
    LeaderReports reports = new LeaderReports(cluster);
    List<TopicRow> next = new ArrayList<>(cluster.image().topicsByName().size());
    partitions = 0;
    for (TopicImage topic : cluster.image().topicsByName().values()) {
      next.add(TopicRow.of(cluster, topic, reports));
      partitions += topic.partitions().size();
    }
    rows = next;
    readers = Readers.of(cluster);
    metadataOffset = cluster.image().metadataOffset();
    renewedAtMs = nowMs;
  }
}
