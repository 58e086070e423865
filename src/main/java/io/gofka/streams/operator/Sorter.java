package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.Origin;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.nio.ByteBuffer;
import java.util.List;

/** Holds each record until time has passed it. Stores its value and its headers. */
public record Sorter<K, V>(
    OperatorContext context, String changelog, Codec<K> keyCodec, Codec<V> codec)
    implements Operator<K, V> {
  @Override
  public void onRecord(Element<K, V> record) {
    record.requireKey();
    if (record.timestampMs() < context.timeMs()) {
      context.countLate(record);
      context.emit(record);
      return;
    }
    TimedState state = context.timedState();
    TimedKey key =
        TimedKey.of(
            EntryKind.HELD,
            record.key().bytes(keyCodec),
            record.timestampMs(),
            state.nextSequence());
    byte[] value =
        new Fields.Writer()
            .bytes(Datum.encode(record.value(), codec))
            .headers(record.headers())
            .done();
    Origin origin =
        context.originToStore(changelog, () -> key.bytes().array().length + value.length);
    state.put(origin == null ? key : withOrigin(key, origin), value, true);
  }

  /** The origin follows the sequence number. */
  private static TimedKey withOrigin(TimedKey key, Origin origin) {
    return new TimedKey(
        key.kind(),
        key.key(),
        key.timeMs(),
        new Fields.Writer().rest(key.rest()).origin(origin).done());
  }

  @Override
  public Origin originOf(TimedEntry held) {
    return Fields.origin(ByteBuffer.wrap(held.key().rest()).position(Long.BYTES));
  }

  @Override
  public List<Expiry> expiries() {
    return List.of(new Expiry(EntryKind.HELD, 0, this::release));
  }

  private void release(TimedEntry held) {
    ByteBuffer in = ByteBuffer.wrap(held.value());
    V value = Datum.decode(Fields.bytes(in), codec);
    context.emit(
        new Element<>(
            Datum.storedKey(held.key().key(), keyCodec),
            value,
            held.key().timeMs(),
            Fields.headers(in)));
  }
}
