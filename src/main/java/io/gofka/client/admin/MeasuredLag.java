package io.gofka.client.admin;

import io.gofka.client.GroupLag;
import io.gofka.client.TopicPartition;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A group's lag as far as it can be measured now.
 *
 * @param withoutAge partitions whose leaders can't read the group's next record, as when a bucket
 *     fails. Their records are counted, but the times of {@code lag} leave them out
 * @param unmeasured the committed offsets of the partitions whose leaders can't be asked; {@code
 *     lag} leaves these partitions out
 * @param heldBack what lies behind open transactions, which {@code lag} leaves out too
 */
public record MeasuredLag(
    GroupLag lag,
    Set<TopicPartition> withoutAge,
    Map<TopicPartition, Long> unmeasured,
    Map<TopicPartition, HeldBack> heldBack) {
  /**
   * The uncommitted offsets of one partition from its last stable offset on.
   *
   * @param isPassed whether the group has read records of the transaction, and so doesn't wait
   * @param transaction empty if the brokers don't tell it
   */
  public record HeldBack(
      long offsets, boolean isPassed, Optional<HoldingTransaction> transaction) {}

  /** Without open transactions. */
  public MeasuredLag(
      GroupLag lag, Set<TopicPartition> withoutAge, Map<TopicPartition, Long> unmeasured) {
    this(lag, withoutAge, unmeasured, Map.of());
  }

  public MeasuredLag {
    heldBack = Map.copyOf(heldBack);
    withoutAge = Set.copyOf(withoutAge);
    unmeasured = Map.copyOf(unmeasured);
  }

  /** Of all partitions, by topic and number. */
  public SortedMap<TopicPartition, Long> committedOffsets() {
    SortedMap<TopicPartition, Long> all =
        new TreeMap<>(
            Comparator.comparing(TopicPartition::topic)
                .thenComparingInt(TopicPartition::partition));
    all.putAll(unmeasured);
    lag.partitions().forEach(each -> all.put(each.partition(), each.committedOffset()));
    return all;
  }

  boolean isComplete() {
    return withoutAge.isEmpty() && unmeasured.isEmpty();
  }

  /**
   * @throws ApiException LEADER_NOT_AVAILABLE or KAFKA_STORAGE_ERROR if something is missing
   */
  GroupLag complete() {
    if (!unmeasured.isEmpty()) {
      throw new ApiException(
          ErrorCode.LEADER_NOT_AVAILABLE,
          unmeasured.keySet().iterator().next() + " has no leader that answers");
    }
    if (!withoutAge.isEmpty()) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "the leader of " + withoutAge.iterator().next() + " can't read the group's next record");
    }
    return lag;
  }
}
