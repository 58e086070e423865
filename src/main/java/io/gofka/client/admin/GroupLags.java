package io.gofka.client.admin;

import io.gofka.client.GroupLag;
import io.gofka.client.GroupLag.PartitionLag;
import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.client.admin.MeasuredLag.HeldBack;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Calculates how far a group is behind. */
final class GroupLags {
  private GroupLags() {}

  /**
   * What the group hasn't committed yet in each partition whose ends are known.
   *
   * @param logs the first offsets and the high watermarks
   */
  static Map<TopicPartition, UnreadOffsets> unread(
      Map<TopicPartition, Long> committed,
      OffsetRanges logs,
      Map<TopicPartition, Long> lastStableOffsets) {
    Map<TopicPartition, UnreadOffsets> unread = new HashMap<>();
    committed.forEach(
        (partition, offset) -> {
          if (lastStableOffsets.containsKey(partition)) {
            unread.put(
                partition,
                UnreadOffsets.of(
                    offset,
                    logs.starts().get(partition),
                    lastStableOffsets.get(partition),
                    logs.ends().get(partition)));
          }
        });
    return unread;
  }

  /** The part that consumers with read_committed can read now. */
  static Map<TopicPartition, Range> readable(Map<TopicPartition, UnreadOffsets> unread) {
    Map<TopicPartition, Range> ranges = new HashMap<>();
    unread.forEach(
        (partition, offsets) ->
            ranges.put(partition, new Range(partition, offsets.from(), offsets.readableEnd())));
    return ranges;
  }

  /** The other part, in the partitions that have any. */
  static Map<io.gofka.client.TopicPartition, HeldBack> heldBack(
      Map<TopicPartition, UnreadOffsets> unread,
      Map<TopicPartition, Long> lastStableOffsets,
      Map<TopicPartition, HoldingTransaction> transactions) {
    Map<io.gofka.client.TopicPartition, HeldBack> held = new HashMap<>();
    unread.forEach(
        (partition, offsets) -> {
          if (offsets.heldBack() > 0) {
            held.put(
                new io.gofka.client.TopicPartition(partition.topic(), partition.partition()),
                new HeldBack(
                    offsets.heldBack(),
                    offsets.from() > lastStableOffsets.get(partition),
                    Optional.ofNullable(transactions.get(partition))));
          }
        });
    return held;
  }

  /**
   * @param first when the first record of each range was written
   * @param nowMs wall clock
   */
  static GroupLag of(
      Map<TopicPartition, Long> committed,
      Map<TopicPartition, Range> ranges,
      Found first,
      long nowMs) {
    List<PartitionLag> partitions = new ArrayList<>();
    long records = 0;
    Duration oldest = Duration.ZERO;
    for (var each : new TreeMap<>(ranges).entrySet()) {
      TopicPartition partition = each.getKey();
      Range range = each.getValue();
      long left = first.empty().contains(range) ? 0 : range.end() - range.from();
      long timeMs = left == 0 ? nowMs : first.timesMs().getOrDefault(range, nowMs);
      // Clocks differ, and records from before Kafka 0.10 have no timestamp.
      Duration time = Duration.ofMillis(timeMs < 0 ? 0 : Math.max(0, nowMs - timeMs));
      partitions.add(
          new PartitionLag(
              new io.gofka.client.TopicPartition(partition.topic(), partition.partition()),
              committed.get(partition),
              left,
              time));
      records += left;
      oldest = time.compareTo(oldest) > 0 ? time : oldest;
    }
    return new GroupLag(records, oldest, partitions);
  }

  /** The partitions of a lag that have records left, for which no time was found. */
  static Set<io.gofka.client.TopicPartition> withoutAge(
      GroupLag lag, Map<TopicPartition, Range> ranges, Found first) {
    return lag.partitions().stream()
        .filter(each -> each.records() > 0 && !first.timesMs().containsKey(ranges.get(key(each))))
        .map(PartitionLag::partition)
        .collect(Collectors.toSet());
  }

  /** The committed offsets of the partitions without a range. */
  static Map<io.gofka.client.TopicPartition, Long> unmeasured(
      Map<TopicPartition, Long> committed, Map<TopicPartition, Range> ranges) {
    return committed.keySet().stream()
        .filter(each -> !ranges.containsKey(each))
        .collect(
            Collectors.toMap(
                each -> new io.gofka.client.TopicPartition(each.topic(), each.partition()),
                committed::get));
  }

  private static TopicPartition key(PartitionLag lag) {
    return new TopicPartition(lag.partition().topic(), lag.partition().partition());
  }

  /**
   * Leaves out the records that a share group has finished after its start offsets.
   *
   * @param told the number of unfinished records, for the partitions where the broker tells it
   */
  static GroupLag corrected(GroupLag lag, Map<TopicPartition, Long> told) {
    List<PartitionLag> partitions = new ArrayList<>();
    for (PartitionLag each : lag.partitions()) {
      long left = Math.min(each.records(), told.getOrDefault(key(each), Long.MAX_VALUE));
      partitions.add(
          new PartitionLag(
              each.partition(),
              each.committedOffset(),
              left,
              left == 0 ? Duration.ZERO : each.time()));
    }
    return new GroupLag(
        partitions.stream().mapToLong(PartitionLag::records).sum(),
        partitions.stream().map(PartitionLag::time).max(Duration::compareTo).orElse(Duration.ZERO),
        partitions);
  }
}
