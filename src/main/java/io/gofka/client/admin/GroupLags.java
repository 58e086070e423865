package io.gofka.client.admin;

import io.gofka.client.GroupLag;
import io.gofka.client.GroupLag.PartitionLag;
import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.common.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Calculates how far a group is behind. */
final class GroupLags {
  private GroupLags() {}

  /**
   * What the group hasn't committed yet in each partition whose end is known.
   *
   * @param starts first offsets that the partitions still have
   * @param ends the last stable offsets
   * @param highWatermarks of partitions whose committed offset lies behind the last stable one
   */
  static Map<TopicPartition, Range> ranges(
      Map<TopicPartition, Long> committed,
      Map<TopicPartition, Long> starts,
      Map<TopicPartition, Long> ends,
      Map<TopicPartition, Long> highWatermarks) {
    Map<TopicPartition, Range> ranges = new HashMap<>();
    committed.forEach(
        (partition, offset) -> {
          if (!ends.containsKey(partition)) {
            return;
          }
          long start = starts.get(partition);
          long end = ends.get(partition);
          // Such an offset is of an earlier topic with the same name: nothing of this one is read.
          boolean foreign = offset > highWatermarks.getOrDefault(partition, Long.MAX_VALUE);
          long from = foreign ? start : Math.max(offset, start);
          ranges.put(partition, new Range(partition, from, Math.max(from, end)));
        });
    return ranges;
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
      Duration time = Duration.ofMillis(Math.max(0, nowMs - timeMs)); // Clocks differ.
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
