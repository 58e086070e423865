package io.gofka.client.admin;

import io.gofka.client.OffsetReset.Change;
import io.gofka.common.TopicPartition;

/**
 * What an offset reset changes in one partition. Records that have been deleted are neither read
 * again nor skipped.
 *
 * @param from what the group has committed; the log start offset when it has nothing
 */
public record PartitionReset(TopicPartition partition, long from, long to, long logStartOffset) {
  /** The first offset that the group would read without the reset. */
  public long nextOffset() {
    return Math.max(from, logStartOffset);
  }

  public long readAgain() {
    return Math.max(0, nextOffset() - to);
  }

  public long skipped() {
    return Math.max(0, to - nextOffset());
  }

  Change change() {
    return new Change(
        new io.gofka.client.TopicPartition(partition.topic(), partition.partition()), from, to);
  }
}
