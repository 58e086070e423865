package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.nio.ByteBuffer;
import java.util.List;

/** Holds each record until time has passed it. Stores its value and its headers. */
public record Sorter<K, V>(OperatorContext context, Codec<K> keyCodec, Codec<V> codec)
    implements Operator<K, V> {
  @Override
  public void onRecord(Element<K, V> record) {
    if (!context.hasKey(record)) {
      return;
    }
    if (record.timestampMs() < context.timeMs()) {
      context.countLate(record);
      context.emit(record);
      return;
    }
    TimedState state = context.timedState();
    state.put(
        TimedKey.of(
            EntryKind.HELD,
            record.key().bytes(keyCodec),
            record.timestampMs(),
            state.nextSequence()),
        new Fields.Writer()
            .bytes(Datum.encode(record.value(), codec))
            .headers(record.headers())
            .done(),
        true);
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
            Datum.stored(held.key().key(), keyCodec),
            value,
            held.key().timeMs(),
            Fields.headers(in)));
  }
}
