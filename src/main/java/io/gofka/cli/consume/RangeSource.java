package io.gofka.cli.consume;

import io.gofka.client.Delivery;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.fetch.Reader;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Multi;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records that are read without a group. */
final class RangeSource implements RecordSource {
  private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

  private final Multi<KafkaRecord<byte[], byte[]>> records;
  private final Duration maxIdle;
  private final Map<TopicPartition, Long> unfinished;

  private RangeSource(
      Multi<KafkaRecord<byte[], byte[]>> records,
      Duration maxIdle,
      Map<TopicPartition, Long> ends) {
    this.records = records;
    this.maxIdle = maxIdle;
    this.unfinished = new HashMap<>(ends);
  }

  /** Records that are known to be there: it is a failure when none comes for so long. */
  static RangeSource of(Reader reader, OffsetRanges ranges, Duration maxIdle) {
    var source = new RangeSource(reader.read(ranges), maxIdle, ranges.ends());
    source
        .unfinished
        .entrySet()
        .removeIf(end -> end.getValue() <= ranges.starts().get(end.getKey()));
    return source;
  }

  static RangeSource of(
      List<KafkaRecord<byte[], byte[]>> first, Multi<KafkaRecord<byte[], byte[]>> then) {
    return new RangeSource(
        Multi.createBy().concatenating().streams(Multi.createFrom().iterable(first), then),
        FOREVER,
        Map.of());
  }

  @Override
  public Multi<Delivery<KafkaRecord<byte[], byte[]>>> records() {
    return records.map(Unacknowledged::new);
  }

  @Override
  public boolean isDone(Duration idle) {
    if (idle.compareTo(maxIdle) >= 0) {
      throw new GofkaException.Unavailable(
          "No record within %s s, and not read to the end: %s. Check their leaders with 'gofka topics', or raise --timeout. For a tiered topic, see 'gofka tiered' and the leader's log. 'gofka scrub --status' lists damaged records."
              .formatted(maxIdle.toSeconds(), PartitionOffsets.names(unfinished.keySet())),
          null,
          true);
    }
    return false; // The stream ends by itself.
  }

  @Override
  public void onRead(KafkaRecord<byte[], byte[]> record) {
    unfinished.remove(RecordSource.partitionOf(record), record.offset() + 1);
  }

  private record Unacknowledged(KafkaRecord<byte[], byte[]> item)
      implements Delivery<KafkaRecord<byte[], byte[]>> {
    @Override
    public void ack() {}
  }
}
