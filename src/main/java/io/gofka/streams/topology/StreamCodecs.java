package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.PlainValues;
import java.util.Optional;
import java.util.function.Function;

/**
 * The codecs with which a stream's records can wait in state.
 *
 * @param input the topic whose unchanged values the stream has. They are stored as they were read.
 */
public record StreamCodecs<K, V>(Codec<K> key, Codec<V> value, Optional<Input<V>> input) {
  /** Whether the program has given no codec for the values. */
  public boolean isPlain() {
    return value instanceof PlainValues;
  }

  /**
   * @param decode makes the stream's value of a record as it was read from the topic, or {@code
   *     null} if the stream leaves the record out
   */
  public record Input<V>(TypedTopic<?, ?> topic, Function<StoredRecord, V> decode) {
    static <V> Input<V> of(TypedTopic<?, V> topic) {
      return new Input<>(
          topic,
          record -> Datum.decodeOptional(record.value(), codecFor(record, topic)).orElse(null));
    }

    static <V> Input<Optional<V>> withTombstones(TypedTopic<?, V> topic) {
      return new Input<>(
          topic, record -> Datum.decodeOptional(record.value(), codecFor(record, topic)));
    }

    private static <V> Codec<V> codecFor(StoredRecord record, TypedTopic<?, V> topic) {
      return PlacedCodec.withHeaders(topic.value(), record.headers());
    }
  }
}
