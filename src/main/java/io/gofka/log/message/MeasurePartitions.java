package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.replica.LeaderReplica.FollowerState;
import java.util.List;

/** Asks one shard for figures of some of its partitions. Answered with {@link Measured}. */
public record MeasurePartitions(List<TopicIdPartition> partitions) {
  /** Partitions in one request, so that the answer takes less than a millisecond. */
  public static final int MAX = 500;

  public MeasurePartitions {
    partitions = List.copyOf(partitions);
  }

  /**
   * A partition that this broker leads.
   *
   * @param sizeBytes of all segments
   * @param appendedBytes since the log was opened; begins again when it is opened again
   * @param followers by broker id
   */
  public record Measured(
      TopicIdPartition partition,
      long logStartOffset,
      long logEndOffset,
      long highWatermark,
      long sizeBytes,
      long appendedBytes,
      List<FollowerState> followers) {}
}
