package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.value.Codecs;
import io.gofka.streams.Change;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Window;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** The codecs that windows, changes and whole records bring along. */
public final class OwnCodecs {
  private OwnCodecs() {}

  public static <K, A> Codec<Window<K, A>> window(Codec<K> key, Codec<A> value) {
    return of(
        in -> new Window<>(read(in, key), time(in), time(in), read(in, value)),
        window ->
            new Fields.Writer()
                .bytes(bytes(window.key(), key))
                .number(window.start().toEpochMilli())
                .number(window.end().toEpochMilli())
                .bytes(bytes(window.value(), value)));
  }

  public static <K, V> Codec<Change<K, V>> change(Codec<K> key, Codec<V> value) {
    return of(
        in -> new Change<>(read(in, key), read(in, value), read(in, value)),
        change ->
            new Fields.Writer()
                .bytes(bytes(change.key(), key))
                .bytes(bytes(change.before(), value))
                .bytes(bytes(change.after(), value)));
  }

  public static <K, V> Codec<StreamRecord<K, V>> record(Codec<K> key, Codec<V> value) {
    if (Codecs.usesContext(value)) {
      return PlacedCodec.around(value, placed -> record(key, placed));
    }
    return of(
        in -> new StreamRecord<>(read(in, key), read(in, value), time(in), Fields.headers(in)),
        whole ->
            new Fields.Writer()
                .bytes(bytes(whole.key(), key))
                .bytes(bytes(whole.value(), value))
                .number(whole.timestamp().toEpochMilli())
                .headers(whole.headers()));
  }

  public static <V> Codec<Optional<V>> optional(Codec<V> value) {
    return of(
        in -> Optional.ofNullable(read(in, value)),
        item -> new Fields.Writer().bytes(bytes(item.orElse(null), value)));
  }

  private static <T> Codec<T> of(Function<ByteBuffer, T> read, Function<T, Fields.Writer> write) {
    return Codecs.of(bytes -> read.apply(ByteBuffer.wrap(bytes)), item -> write.apply(item).done());
  }

  private static <T> byte[] bytes(T item, Codec<T> codec) {
    return item == null ? null : codec.encode(item);
  }

  private static <T> T read(ByteBuffer in, Codec<T> codec) {
    byte[] bytes = Fields.bytes(in);
    return bytes == null ? null : codec.decode(bytes);
  }

  private static Instant time(ByteBuffer in) {
    return Instant.ofEpochMilli(in.getLong());
  }
}
