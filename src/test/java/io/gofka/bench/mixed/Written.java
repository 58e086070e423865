package io.gofka.bench.mixed;

import static io.gofka.bench.mixed.Numbered.PARTITIONS;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** The model of a topic: how many {@link Numbered} records each partition has got. */
final class Written {
  static final long NO_OFFSET = -1;

  private final String topic;
  private final long[] sent = new long[PARTITIONS];
  private final long[] readable = new long[PARTITIONS];
  private final long[] lastOffsets = new long[PARTITIONS];

  Written(String topic) {
    this.topic = topic;
    Arrays.fill(lastOffsets, NO_OFFSET);
  }

  String topic() {
    return topic;
  }

  List<TopicPartition> partitions() {
    return IntStream.range(0, PARTITIONS).mapToObj(p -> new TopicPartition(topic, p)).toList();
  }

  Numbered next(int partition) {
    return new Numbered(topic, partition, sent[partition]++);
  }

  /** From now on, consumers may get the records so far: these are in no open transaction. */
  void makeReadable() {
    System.arraycopy(sent, 0, readable, 0, PARTITIONS);
  }

  void onAcknowledged(int partition, long offset) {
    lastOffsets[partition] = offset;
  }

  long readable(int partition) {
    return readable[partition];
  }

  long readable() {
    return Arrays.stream(readable).sum();
  }

  /** The offset in the partition's last acknowledgement, or {@link #NO_OFFSET}. */
  long lastOffset(int partition) {
    return lastOffsets[partition];
  }

  void requireReadable(Numbered record) {
    if (record.number() >= readable[record.partition()]) {
      throw new AssertionError(record + " has arrived before it was written or committed");
    }
  }
}
