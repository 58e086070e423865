package io.gofka.streams.operator;

import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.TypedTopic;
import java.util.List;

/**
 * A record on its way through the operators.
 *
 * @param key {@code null} when it has none
 * @param value of a table, an {@link Update}
 */
public record Element<K, V>(Datum<K> key, V value, long timestampMs, List<Header> headers) {
  /** What time has caused. */
  static <K, V> Element<K, V> byTime(Datum<K> key, V value, long timestampMs) {
    return new Element<>(key, value, timestampMs, List.of());
  }

  public <R> Element<K, R> with(R other) {
    return new Element<>(key, other, timestampMs, headers);
  }

  public <N, R> Element<N, R> with(Datum<N> otherKey, R other) {
    return new Element<>(otherKey, other, timestampMs, headers);
  }

  /** A record for a topic of the user, with the timestamp and the headers of this one. */
  public <N, R> EncodedRecord encodeFor(TypedTopic<N, R> topic, N ofKey, R ofValue) {
    NewRecord record = topic.record(ofKey, ofValue);
    return RecordToSend.of(headers.isEmpty() ? record : record.headers(headers))
        .encode(timestampMs);
  }

  /** For an operator that can do nothing with a record without a key. */
  public void requireKey() {
    if (key == null) {
      throw new GofkaException.BadData(
          "the record has no key. Give it one, as with keyBy, or filter such records out. For the table of a topic, set app.onFailure(…)",
          null);
    }
  }

  /** Returns a key that a function of the user has computed, unless it is {@code null}. */
  public static <N> Datum<N> requireComputed(Datum<N> key) {
    if (key == null) {
      throw new GofkaException.BadData(
          "the function has returned null for the key. Return a key, or filter such values out before",
          null);
    }
    return key;
  }

  public K keyValue() {
    return Datum.valueOf(key);
  }
}
