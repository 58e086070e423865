package io.gofka.tools.letters;

import io.gofka.client.KafkaRecord;
import java.util.Comparator;
import java.util.Optional;

/**
 * What decides whether a record can go back, without its key and value.
 *
 * @param topic where it came from; empty for a record that names no topic
 * @param isIncomplete whether it neither has the content of its record nor points to that record
 */
public record Letter(
    int partition,
    long offset,
    long timestampMs,
    String topic,
    boolean isIncomplete,
    Optional<RecordPointer> pointer) {
  static final Comparator<Letter> IN_LOG_ORDER =
      Comparator.comparingInt(Letter::partition).thenComparingLong(Letter::offset);

  public static Letter of(KafkaRecord<byte[], byte[]> record) {
    Optional<RecordPointer> pointer = RecordPointer.of(record);
    return new Letter(
        record.partition(),
        record.offset(),
        record.timestamp().toEpochMilli(),
        LetterOrigin.of(record.headers()).map(LetterOrigin::topic).orElse(""),
        pointer.isEmpty() && LetterOrigin.isIncomplete(record),
        pointer);
  }

  /** Partition and offset, as in {@code 0-17}. */
  public String place() {
    return partition + "-" + offset;
  }
}
