package io.gofka.client.admin;

import io.gofka.client.GroupDetails;
import io.gofka.common.TopicPartition;
import java.util.Map;

/**
 * A group and its committed offsets.
 *
 * @param metadata the strings that were committed with the offsets, apart from empty ones
 */
public record GroupWithOffsets(
    GroupDetails group, Map<TopicPartition, Long> offsets, Map<TopicPartition, String> metadata) {
  /** In place of an offset that an open transaction is about to change. */
  public static final long PENDING = Long.MIN_VALUE;
}
