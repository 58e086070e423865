package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.StateFormat;
import java.util.OptionalLong;
import java.util.function.BiFunction;

/**
 * How the rows of a table are read: from a state, and through the functions behind it.
 *
 * @param view makes a row from the key and what is stored; may return {@code null}
 * @param timeToLiveMs see {@link ExpiringRows}
 * @param <S> what is stored
 */
public record TableView<K, S, V>(
    String changelog,
    StateFormat format,
    Codec<K> keyCodec,
    Codec<S> storedCodec,
    OptionalLong timeToLiveMs,
    BiFunction<K, S, V> view) {

  public static <K, V> TableView<K, V, V> of(
      String changelog, StateFormat format, Codec<K> keyCodec, Codec<V> codec) {
    return new TableView<>(
        changelog, format, keyCodec, codec, OptionalLong.empty(), (key, stored) -> stored);
  }

  public TableView<K, S, V> expiringAfter(long durationMs) {
    return new TableView<>(
        changelog, format, keyCodec, storedCodec, OptionalLong.of(durationMs), view);
  }

  public <R> TableView<K, S, R> then(BiFunction<? super K, ? super V, ? extends R> function) {
    return new TableView<>(
        changelog,
        format,
        keyCodec,
        storedCodec,
        timeToLiveMs,
        (key, stored) -> {
          V row = view.apply(key, stored);
          return row == null ? null : function.apply(key, row);
        });
  }

  public Bytes storedKey(Datum<K> key) {
    return format.keyOfRow(key.bytes(keyCodec));
  }

  /** {@code null} when there is none. */
  public V row(K key, byte[] stored) {
    return stored == null ? null : view.apply(key, Datum.decode(stored, storedCodec));
  }

  /** The row of a key in a task; {@code null} when there is none, or no key. */
  public V row(OperatorContext context, Datum<K> key) {
    Element<K, Update<V>> unseen = key == null ? null : context.firstUnseen(this, key);
    if (unseen != null) {
      return Datum.valueOf(unseen.value().before());
    }
    return key == null ? null : row(key.value(), context.state(changelog).get(storedKey(key)));
  }

  /** The row that a record of a stream sees. The table's own time may be behind the record's. */
  public V rowFor(OperatorContext context, Element<K, ?> record) {
    boolean hasExpired =
        timeToLiveMs.isPresent()
            && record.key() != null
            && ExpiringRows.hasExpired(context, this, record);
    return hasExpired ? null : row(context, record.key());
  }
}
