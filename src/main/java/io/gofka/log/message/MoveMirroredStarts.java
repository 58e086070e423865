package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.platform.bus.WaitingRequest;
import java.util.List;

/**
 * Moves the log start offsets of mirrored partitions forward, also those of compacted topics.
 * Answered with one {@link Moved} for each partition, in the same order, when the new start is
 * durable on the leader.
 *
 * <p>For a start beyond the log's end, all records are deleted, a filler is appended just before
 * the new start, and the start moves past it once it is committed. The log is then empty, and ends
 * at its start. After an error, any of these steps may have happened: {@link FindMirroredEnds}
 * tells where to continue.
 *
 * @param timeoutMs how long to wait for the other replicas, in all steps together
 */
public record MoveMirroredStarts(List<Start> starts, int timeoutMs) implements WaitingRequest {
  /**
   * @param leaderEpoch in which this broker has to lead the partition
   * @param logEndOffset where the log has to end
   * @param logStartOffset the new start. Beyond the log's end, it must not lie inside a batch that
   *     is still to be appended: use that batch's base offset.
   */
  public record Start(
      TopicIdPartition partition, int leaderEpoch, long logEndOffset, long logStartOffset) {}

  public record Moved(TopicIdPartition partition, ErrorCode error) {}

  public MoveMirroredStarts {
    starts = List.copyOf(starts);
  }

  @Override
  public int maxWaitMs() {
    return timeoutMs;
  }
}
