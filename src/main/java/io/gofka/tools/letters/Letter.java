package io.gofka.tools.letters;

import io.gofka.client.KafkaRecord;
import java.util.Comparator;

/**
 * What decides whether a record can go back, without its key and value.
 *
 * @param topic where it came from; empty for a record that names no topic
 */
public record Letter(
    int partition, long offset, long timestampMs, String topic, boolean isIncomplete) {
  static final Comparator<Letter> IN_LOG_ORDER =
      Comparator.comparingInt(Letter::partition).thenComparingLong(Letter::offset);

  public static Letter of(KafkaRecord<byte[], byte[]> record) {
    return new Letter(
        record.partition(),
        record.offset(),
        record.timestamp().toEpochMilli(),
        LetterOrigin.of(record.headers()).map(LetterOrigin::topic).orElse(""),
        LetterOrigin.isIncomplete(record));
  }

  /** Partition and offset, as in {@code 0-17}. */
  public String place() {
    return partition + "-" + offset;
  }
}
