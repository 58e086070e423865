package io.gofka.bench.mixed;

import static io.gofka.bench.mixed.Numbered.PARTITIONS;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Checks that a consumer gets each readable record once, in the order of its partition. */
final class OrderCheck {
  private final Written written;
  private final long[] arrived = new long[PARTITIONS];
  private final Map<TopicPartition, Long> positions = new HashMap<>();

  OrderCheck(Written written) {
    this.written = written;
  }

  void onRecord(ConsumerRecord<String, String> record) {
    Numbered numbered = Numbered.of(record);
    long due = arrived[record.partition()];
    if (numbered.number() != due) {
      throw new AssertionError(
          "%s has record %d, but record %d is due"
              .formatted(Numbered.placeOf(record), numbered.number(), due));
    }
    written.requireReadable(numbered);
    arrived[record.partition()]++;
    positions.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
  }

  long missing() {
    return written.readable() - Arrays.stream(arrived).sum();
  }

  /**
   * The offset after the last record that has arrived, for each partition that has such a record.
   */
  Map<TopicPartition, Long> positions() {
    return Map.copyOf(positions);
  }

  /** Call this when every record is acknowledged and has arrived. */
  void requireAcknowledgedOffsets() {
    positions.forEach(
        (partition, position) -> {
          long acknowledged = written.lastOffset(partition.partition());
          if (acknowledged != Written.NO_OFFSET && acknowledged != position - 1) {
            throw new AssertionError(
                "the last record of %s was acknowledged at offset %d, but is at offset %d"
                    .formatted(partition, acknowledged, position - 1));
          }
        });
  }
}
