package io.gofka.cli.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the last records of several partitions together. It asks for growing ranges from their ends
 * backwards, because offsets don't tell how many records there are: compaction, transactions and a
 * filter leave gaps. Within a partition the offset decides what is later, between them the time.
 */
final class LastRecords {
  private static final int GROWTH = 4;

  private final long count;
  private final long maxBytes;
  private final Map<TopicPartition, Long> starts;

  /**
   * Where the part begins that has been asked for, in each partition that may have more to give.
   */
  private final Map<TopicPartition, Long> unfinished;

  /** In each partition, the offset of the last record that was too old. */
  private final Map<TopicPartition, Long> dropped = new HashMap<>();

  private final Map<TopicPartition, TreeMap<Long, KafkaRecord<byte[], byte[]>>> kept =
      new HashMap<>();

  /** The first record that is kept of each partition. */
  private final TreeSet<KafkaRecord<byte[], byte[]>> firsts =
      new TreeSet<>(
          Comparator.<KafkaRecord<byte[], byte[]>>comparingLong(it -> it.timestamp().toEpochMilli())
              .thenComparing(RecordSource::partitionOf));

  private long keptCount;
  private long keptBytes;
  private long step;

  LastRecords(OffsetRanges whole, long count, long maxBytes) {
    this.count = count;
    this.maxBytes = maxBytes;
    this.starts = whole.starts();
    this.unfinished = new HashMap<>(whole.ends());
    this.step = Math.min(Integer.MAX_VALUE, count) / Math.max(1, starts.size()) + 2;
  }

  /** What to read next and {@link #add}; empty when the last records are known. */
  Optional<OffsetRanges> nextRanges() {
    unfinished.keySet().removeAll(dropped.keySet());
    unfinished.entrySet().removeIf(each -> each.getValue() <= starts.get(each.getKey()));
    Map<TopicPartition, Long> ends = Map.copyOf(unfinished);
    unfinished.replaceAll((partition, end) -> Math.max(starts.get(partition), end - step));
    step = Math.min(step, Long.MAX_VALUE / GROWTH) * GROWTH;
    return ends.isEmpty()
        ? Optional.empty()
        : Optional.of(new OffsetRanges(Map.copyOf(unfinished), ends));
  }

  /**
   * @throws IllegalArgumentException when the records are too large to keep
   */
  void add(KafkaRecord<byte[], byte[]> record) {
    TopicPartition partition = RecordSource.partitionOf(record);
    if (record.offset() < dropped.getOrDefault(partition, -1L)) {
      return;
    }
    var own = kept.computeIfAbsent(partition, first -> new TreeMap<>());
    if (!own.isEmpty()) {
      firsts.remove(own.firstEntry().getValue());
    }
    own.put(record.offset(), record);
    firsts.add(own.firstEntry().getValue());
    keptBytes += PrintRun.size(record);
    if (++keptCount > count) {
      var oldest = takeOldest();
      dropped.put(RecordSource.partitionOf(oldest), oldest.offset());
    }
    if (keptBytes > maxBytes) {
      throw new IllegalArgumentException(
          "The last %s records need more than %s MB of memory; ask for fewer, or use --from"
              .formatted(count, maxBytes >> 20));
    }
  }

  private KafkaRecord<byte[], byte[]> takeOldest() {
    var oldest = firsts.pollFirst();
    var own = kept.get(RecordSource.partitionOf(oldest));
    own.pollFirstEntry();
    if (!own.isEmpty()) {
      firsts.add(own.firstEntry().getValue());
    }
    keptCount--;
    keptBytes -= PrintRun.size(oldest);
    return oldest;
  }

  /** Oldest first. */
  List<KafkaRecord<byte[], byte[]>> takeAll() {
    List<KafkaRecord<byte[], byte[]>> all = new ArrayList<>();
    while (keptCount > 0) {
      all.add(takeOldest());
    }
    return all;
  }
}
