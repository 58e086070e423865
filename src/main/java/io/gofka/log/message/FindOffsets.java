package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import java.util.List;

/**
 * Finds offsets by timestamp, or special offsets such as the latest, in partitions of one shard.
 * Answered with one {@link Found} for each query, in the same order.
 */
public record FindOffsets(List<Query> queries, IsolationLevel isolationLevel) {
  /** The end of the records that the reader may see. */
  public static final long LATEST = -1;

  /** The log start offset. */
  public static final long EARLIEST = -2;

  /** The record with the greatest timestamp (KIP-734). */
  public static final long MAX_TIMESTAMP = -3;

  /** The first offset on this node's disk (KIP-405). */
  public static final long EARLIEST_LOCAL = -4;

  /** The last offset in remote storage (KIP-1005); none before the first upload. */
  public static final long LATEST_TIERED = -5;

  /** The first record of a tiered topic that is not yet uploaded (KIP-1023); there may be none. */
  public static final long EARLIEST_PENDING_UPLOAD = -6;

  /** Which replica may answer, and up to which offset. */
  public enum Replica {
    /** Only the leader, up to what consumers may see. */
    LEADER,
    /** Any broker for its own copy, up to its end; for comparing replicas. */
    ANY
  }

  /**
   * @param currentLeaderEpoch the leader epoch that the sender of the request knows, -1 for none
   * @param timestamp wall clock in ms, to find the first record that is not older; or one of the
   *     constants above
   * @param maxWaitMs for the bucket of a tiered topic; the broker has a limit of its own, too
   */
  public record Query(
      TopicIdPartition partition,
      int currentLeaderEpoch,
      long timestamp,
      Replica replica,
      long maxWaitMs) {
    public Query(
        TopicIdPartition partition, int currentLeaderEpoch, long timestamp, Replica replica) {
      this(partition, currentLeaderEpoch, timestamp, replica, Long.MAX_VALUE);
    }

    /** A query to the leader. */
    public Query(TopicIdPartition partition, int currentLeaderEpoch, long timestamp) {
      this(partition, currentLeaderEpoch, timestamp, Replica.LEADER);
    }
  }

  /**
   * @param offset -1 when there is no such record
   * @param timestamp of that record, -1 for the special offsets
   * @param leaderEpoch of that record, -1 when unknown
   */
  public record Found(
      TopicIdPartition partition, ErrorCode error, long offset, long timestamp, int leaderEpoch) {}

  public FindOffsets {
    queries = List.copyOf(queries);
  }
}
