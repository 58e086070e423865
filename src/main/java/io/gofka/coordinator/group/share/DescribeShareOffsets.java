package io.gofka.coordinator.group.share;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks for the start offsets and the lag of share groups; one {@link Result} for each query. */
public record DescribeShareOffsets(List<Query> queries) {
  /** An offset, an epoch or a lag that isn't known. */
  public static final int UNKNOWN = -1;

  public DescribeShareOffsets {
    queries = List.copyOf(queries);
  }

  /** All partitions of one group. */
  public static DescribeShareOffsets of(String groupId) {
    return new DescribeShareOffsets(List.of(new Query(groupId, Optional.empty())));
  }

  /**
   * @param partitions empty for all
   */
  public record Query(String groupId, Optional<Set<PartitionId>> partitions) {}

  /**
   * @param offsets only of partitions in which the group has state, by topic name and index. A
   *     group that doesn't exist has none.
   */
  public record Result(String groupId, ErrorCode error, List<Offset> offsets) {}

  /**
   * @param error why the start offset or the lag is unknown
   * @param startOffset all records below it are done; unknown until a member has fetched
   * @param lag how many records up to the end of the partition are neither acknowledged nor
   *     archived (KIP-1226)
   */
  public record Offset(
      TopicIdPartition partition, ErrorCode error, long startOffset, int leaderEpoch, long lag) {}
}
