package io.gofka.coordinator.share.partition.message;

import io.gofka.common.ApiException;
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

    /**
     * @throws ApiException INVALID_REQUEST when the batches of a partition are malformed
     */
    public static void checkForm(List<Batch> batches) {
      long leastOffset = 0;
      for (Batch batch : batches) {
        check(batch, leastOffset);
        leastOffset = batch.lastOffset() + 1;
      }
    }

    private static void check(Batch batch, long leastOffset) {
      long first = batch.firstOffset();
      long last = batch.lastOffset();
      if (first < leastOffset || last < first || last == Long.MAX_VALUE) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            "offsets %s to %s are acknowledged out of order: batches must ascend and not overlap"
                .formatted(first, last));
      }
      int types = batch.types().size();
      if (types != 1 && types != last - first + 1) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            "offsets %s to %s have %s acknowledge types; send one for all, or one for each"
                .formatted(first, last, types));
      }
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
