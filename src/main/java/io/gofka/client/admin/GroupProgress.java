package io.gofka.client.admin;

import io.gofka.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * How far a group of any type has come.
 *
 * @param offsets the committed offsets, or the start offsets of a share group
 * @param lags records that a share group has not finished, where the broker tells it: some records
 *     after the start offset may be acknowledged already
 * @param metadata as in {@link GroupWithOffsets}; only when all groups are listed
 */
record GroupProgress(
    boolean isShareGroup,
    Map<TopicPartition, Long> offsets,
    Map<TopicPartition, Long> lags,
    Map<TopicPartition, String> metadata) {
  GroupProgress(
      boolean isShareGroup, Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> lags) {
    this(isShareGroup, offsets, lags, Map.of());
  }

  GroupProgress without(Predicate<TopicPartition> gone) {
    Map<TopicPartition, Long> left = new HashMap<>(offsets);
    left.keySet().removeIf(gone);
    return new GroupProgress(isShareGroup, left, lags, metadata);
  }

  /**
   * Where the group would be if it had finished its records in their order. This tells how many
   * records a reset repeats.
   *
   * @param ends of the partitions that matter
   */
  Map<TopicPartition, Long> positions(Map<TopicPartition, Long> ends) {
    Map<TopicPartition, Long> positions = new HashMap<>(offsets);
    lags.forEach(
        (partition, lag) ->
            positions.computeIfPresent(
                partition,
                (same, start) -> Math.max(start, ends.getOrDefault(partition, 0L) - lag)));
    return positions;
  }
}
