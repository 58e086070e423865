package io.gofka.tools.lag;

import io.gofka.common.TopicPartition;

/**
 * The record that a group is to skip. It is named by its offset, so that a repeated request skips
 * no second record.
 *
 * @param fromOffset the first offset that may be skipped with the record; usually {@code offset}
 */
public record SkipTarget(TopicPartition partition, long fromOffset, long offset) {
  public SkipTarget {
    if (offset < 0 || offset == Long.MAX_VALUE) {
      throw new IllegalArgumentException("No record can have the offset " + offset);
    }
    if (fromOffset < 0 || fromOffset > offset) {
      throw new IllegalArgumentException(
          "The first skipped offset must be between 0 and the record's offset "
              + offset
              + ", not "
              + fromOffset);
    }
  }
}
