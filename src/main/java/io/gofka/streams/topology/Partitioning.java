package io.gofka.streams.topology;

import io.gofka.client.send.Murmur2;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.operator.Datum;
import java.util.OptionalInt;

/**
 * Where the keys are in topics that are joined.
 *
 * @param model the one whose codec and partitioner count
 */
public record Partitioning<K>(int partitions, TypedTopic<K, ?> model) {
  @SuppressWarnings("unchecked") // Topics that are joined have keys of one type.
  public int of(Datum<?> anyKey) {
    Datum<K> key = (Datum<K>) anyKey;
    if (model.partitioner().isEmpty()) {
      return Murmur2.partition(Murmur2.hash(key.bytes(model.key())), partitions);
    }
    return of(RecordToSend.of(model.tombstone(key.value())).encode(0), partitions).orElseThrow();
  }

  /** The partition that a producer gives a record; empty when any will do. */
  public static OptionalInt of(EncodedRecord record, int partitions) {
    if (record.partition() >= 0) {
      return OptionalInt.of(record.partition());
    }
    if (record.partitioner().isPresent()) {
      return OptionalInt.of(record.partitioner().get().applyAsInt(partitions));
    }
    return record.key() == null
        ? OptionalInt.empty()
        : OptionalInt.of(Murmur2.partition(Murmur2.hash(record.key()), partitions));
  }
}
