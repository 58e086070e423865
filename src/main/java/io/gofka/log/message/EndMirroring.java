package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.platform.bus.WaitingRequest;
import java.util.List;

/**
 * Prepares partitions of ENDING topics for their promotion: aborts their open transactions, waits
 * until the whole log is committed, and synced on all replicas that can be elected. Answered with
 * one {@link Ended} for each partition, in the same order. May be repeated.
 *
 * @param timeoutMs how long to wait for the in-sync replicas, in all steps together
 */
public record EndMirroring(List<Ending> partitions, int timeoutMs) implements WaitingRequest {
  /**
   * @param leaderEpoch in which this broker has to lead the partition
   */
  public record Ending(TopicIdPartition partition, int leaderEpoch) {}

  /**
   * @param logEndOffset after the markers; -1 on error
   * @param aborted the transactions whose markers this request has appended, also on error; a
   *     repeated request doesn't list them again
   */
  public record Ended(
      TopicIdPartition partition, ErrorCode error, long logEndOffset, List<Aborted> aborted) {
    public Ended {
      aborted = List.copyOf(aborted);
    }
  }

  /** A transaction of the source that was open. */
  public record Aborted(long producerId, short producerEpoch, long firstOffset) {}

  public EndMirroring {
    partitions = List.copyOf(partitions);
  }

  @Override
  public int maxWaitMs() {
    return timeoutMs;
  }
}
