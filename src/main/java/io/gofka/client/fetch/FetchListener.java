package io.gofka.client.fetch;

import io.gofka.common.TopicPartition;

/** Learns what a {@link Fetcher} has got. Called on the client's event loop. */
public interface FetchListener {
  /**
   * There are records to take, where there were none. Rarely, {@link Fetcher#take} finds none all
   * the same: when those that are left of a batch were removed by compaction, or are damaged.
   */
  void onRecords(TopicPartition partition);

  /**
   * {@link Fetcher#position} has moved without a record to take: there are only control records, or
   * records of aborted transactions.
   */
  default void onPassed(TopicPartition partition) {}

  /**
   * The node has answered a fetch of this partition, with or without records. Called after {@link
   * #onRecords}.
   *
   * @param endOffset the last stable offset, when only what is committed is read
   * @param askedAtMs when the fetch was sent, monotonic
   */
  default void onAnswered(
      TopicPartition partition, long endOffset, long highWatermark, long askedAtMs) {}

  /** A fetch has failed, or the leader isn't known. It is tried again. */
  default void onRetry(TopicPartition partition) {}

  /** The log has no such offset. The partition waits until it is told where to go on. */
  void onOutOfRange(TopicPartition partition, long offset);

  /**
   * The log has lost records that were read already, because a replica without them became the
   * leader: it has other records from {@code endOffset} on, or none yet. The partition waits until
   * it is told where to go on.
   */
  default void onTruncated(TopicPartition partition, long offset, long endOffset) {
    onOutOfRange(partition, offset);
  }

  /** The partition can't be read, and trying again wouldn't help. It is no longer fetched. */
  void onFailure(TopicPartition partition, Throwable cause);
}
