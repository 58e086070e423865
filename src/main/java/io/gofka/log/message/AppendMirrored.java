package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.bus.WaitingRequest;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * Appends batches of a mirror's source, which keep their offsets. Answered with one {@link
 * AppendResult} for each partition, in the same order, when its batches are committed; the log then
 * ends after {@code lastOffset}. After an error, some of the batches may be in the log: {@link
 * FindMirroredEnds} tells where to continue.
 *
 * @param timeoutMs how long to wait for the in-sync replicas
 */
public record AppendMirrored(List<Batches> partitions, int timeoutMs) implements WaitingRequest {
  /**
   * @param leaderEpoch in which this broker has to lead the partition; written into the batches
   * @param logEndOffset where the log has to end. The first batch begins there, or later where
   *     compaction has removed records.
   * @param records one or more complete batches, from reader index to writer index; writable, and
   *     neither consumed nor released. They must stay readable until the answer.
   */
  public record Batches(
      TopicIdPartition partition, int leaderEpoch, long logEndOffset, ByteBuf records) {}

  public AppendMirrored {
    partitions = List.copyOf(partitions);
  }

  @Override
  public int maxWaitMs() {
    return timeoutMs;
  }
}
