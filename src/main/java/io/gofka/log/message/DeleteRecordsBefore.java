package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.platform.bus.WaitingRequest;
import java.util.List;

/**
 * Advances log start offsets. Answered with one {@link Deleted} for each partition, in the same
 * order, when the new start is durable here and all replicas on live brokers have reached it.
 * REQUEST_TIMED_OUT when they don't in time; the new start remains in force here.
 *
 * @param timeoutMs how long to wait for the other replicas
 */
public record DeleteRecordsBefore(List<Deletion> deletions, int timeoutMs)
    implements WaitingRequest {
  /**
   * @param offset first offset to keep; -1 is the high watermark
   */
  public record Deletion(TopicIdPartition partition, long offset) {}

  /**
   * @param lowWatermark the lowest log start offset of the live replicas, -1 on error
   */
  public record Deleted(TopicIdPartition partition, ErrorCode error, long lowWatermark) {}

  public DeleteRecordsBefore {
    deletions = List.copyOf(deletions);
  }

  @Override
  public int maxWaitMs() {
    return timeoutMs;
  }
}
