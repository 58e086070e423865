package io.gofka.streams.query;

import io.gofka.common.TopicPartition;
import io.gofka.streams.state.KeyRange;

/**
 * Asks for the first entries of a range.
 *
 * @param changelog the partition of a state
 */
public record Question(TopicPartition changelog, KeyRange range) {
  /** Whether it is about the rows of a global table, which each instance has. */
  public boolean isGlobal() {
    return changelog.partition() < 0;
  }
}
