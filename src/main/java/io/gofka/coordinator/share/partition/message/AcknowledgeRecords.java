package io.gofka.coordinator.share.partition.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import java.util.List;
import java.util.Optional;

/**
 * Says what a member has done with records that it has acquired. Answered with one {@link Result}
 * for each partition, in the same order, when the change is committed in the share state. Of one
 * partition, either all batches are applied or none.
 */
public record AcknowledgeRecords(ShareMember member, List<Partition> partitions) {
  /** The acknowledge types, in the order of their codes on the wire. */
  public enum Type {
    /** There is no record at this offset. */
    GAP,
    ACCEPT,
    /** To be delivered again. */
    RELEASE,
    /** Never to be delivered again. */
    REJECT,
    /** Still being processed: the lock begins again (KIP-1222). */
    RENEW;

    /** Empty when the code isn't defined. */
    public static Optional<Type> of(byte code) {
      Type[] all = values();
      return code >= 0 && code < all.length ? Optional.of(all[code]) : Optional.empty();
    }
  }

  /**
   * As the client has sent it. The receiver refuses, with INVALID_REQUEST, batches that are not in
   * ascending order, that overlap, or that have a wrong number of types.
   *
   * @param lastOffset inclusive
   * @param types one for the whole batch, or one for each offset
   */
  public record Batch(long firstOffset, long lastOffset, List<Type> types) {
    public Batch {
      types = List.copyOf(types);
    }
  }

  /** The acknowledgements for one partition. */
  public record Partition(TopicIdPartition partition, List<Batch> batches) {
    public Partition {
      batches = List.copyOf(batches);
    }
  }

  /** The outcome for one partition; {@code message} is empty without an error. */
  public record Result(TopicIdPartition partition, ErrorCode error, Optional<String> message) {}

  /**
   * The answer.
   *
   * @param lockDurationMs for how long renewed records are locked
   */
  public record Reply(List<Result> results, int lockDurationMs) {
    public Reply {
      results = List.copyOf(results);
    }
  }

  public AcknowledgeRecords {
    partitions = List.copyOf(partitions);
  }
}
