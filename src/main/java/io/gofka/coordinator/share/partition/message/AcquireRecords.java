package io.gofka.coordinator.share.partition.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.platform.bus.WaitingRequest;
import java.util.List;
import java.util.Optional;

/**
 * Applies a member's acknowledgements, then locks records for it and returns them. Both are in one
 * message so that one write to the share state can carry them.
 *
 * <p>Answered when the acknowledgements are committed and one of these holds: records are acquired,
 * a partition has an error, {@code maxWaitMs} is over, or {@link EndWait} has come.
 *
 * @param acquireId identifies this request for {@link EndWait}; unique in the process
 * @param acknowledgements as in {@link AcknowledgeRecords}; may be for other partitions
 * @param partitions to acquire from, each once; the receiver takes turns among them. With none, or
 *     with {@code maxRecords} or {@code maxBytes} below 1, nothing is acquired or waited for
 */
public record AcquireRecords(
    long acquireId,
    ShareMember member,
    List<AcknowledgeRecords.Partition> acknowledgements,
    List<TopicIdPartition> partitions,
    Limits limits)
    implements WaitingRequest {

  /** How {@code maxRecords} is meant (KIP-1206), in the order of the codes on the wire. */
  public enum Mode {
    /** The last record batch is acquired as a whole, even if that exceeds the maximum. */
    BATCH_OPTIMIZED,
    /** The maximum is never exceeded. */
    RECORD_LIMIT
  }

  /**
   * For all partitions together.
   *
   * @param batchSize records in one {@link Range}, where the record batches allow that
   * @param maxBytes a larger first record batch is returned nevertheless
   */
  public record Limits(
      int maxRecords, int batchSize, int minBytes, int maxBytes, int maxWaitMs, Mode mode) {}

  /** Offsets that are locked for the member; {@code lastOffset} is inclusive. */
  public record Range(long firstOffset, long lastOffset, int deliveryCount) {}

  /**
   * Records or an error of one partition.
   *
   * @param message empty without an error
   * @param records whole record batches that contain the acquired offsets, and possibly others. The
   *     receiver owns them, and has to write them to a socket or release them. Empty on an error
   * @param acquired ascending
   */
  public record Result(
      TopicIdPartition partition,
      ErrorCode error,
      Optional<String> message,
      Payload records,
      List<Range> acquired) {
    public Result {
      acquired = List.copyOf(acquired);
    }
  }

  /**
   * The answer. Its records count as delivered: if it isn't sent, they stay locked until {@link
   * ReleaseRecords} or the end of the lock.
   *
   * @param acknowledged one for each of the request's acknowledgements, in the same order
   * @param results only for the partitions that have records or an error, in any order
   */
  public record Reply(
      List<AcknowledgeRecords.Result> acknowledged, List<Result> results, int lockDurationMs) {
    public Reply {
      acknowledged = List.copyOf(acknowledged);
      results = List.copyOf(results);
    }
  }

  /**
   * Ends a waiting request without further records; ignored if it was answered already. Records
   * that it has acquired but not returned yet are given back, and that delivery isn't counted.
   */
  public record EndWait(long acquireId) {}

  public AcquireRecords {
    acknowledgements = List.copyOf(acknowledgements);
    partitions = List.copyOf(partitions);
  }

  @Override
  public int maxWaitMs() {
    return limits.maxWaitMs();
  }
}
