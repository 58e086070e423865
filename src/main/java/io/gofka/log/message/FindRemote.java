package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.TierPointer;

/**
 * Searches the bucket for a record whose timestamp is at least {@code timestampMs}.
 *
 * @param fromOffset earlier records are ignored
 * @param endOffset the search may end here, because later records are local
 */
public record FindRemote(
    TopicIdPartition partition,
    TierPointer pointer,
    long fromOffset,
    long endOffset,
    long timestampMs,
    Goal goal,
    long maxWaitMs) {
  /** Which of these records is wanted. */
  public enum Goal {
    FIRST,
    /** The first one with the highest timestamp. */
    HIGHEST
  }
}
