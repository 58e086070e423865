package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.Window;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import java.time.Instant;

/** A state with windows: what its operator and its queries need to know of it. */
public record WindowState<K, V, A>(
    String changelog, WindowShape shape, Codec<K> keyCodec, Aggregator<V, A> aggregator) {
  public Operator<K, V> operator(OperatorContext context) {
    return switch (shape.type()) {
      case HOPPING, DAILY -> new FixedWindows<>(context, this);
      case SLIDING -> new SlidingWindows<>(context, this);
      case SESSION -> new SessionWindows<>(context, this);
    };
  }

  /** The window of an entry that is open or closed. */
  public Window<K, A> window(K key, TimedKey entry, A value) {
    long endMs = shape.followsRecords() ? entry.timeMs() : entry.timeMs() + 1;
    return new Window<>(
        key, Instant.ofEpochMilli(entry.number()), Instant.ofEpochMilli(endMs), value);
  }

  /** Merges slices or sessions, the oldest first; {@code null} for none. */
  public A merged(Iterable<TimedEntry> parts) {
    A value = null;
    for (TimedEntry part : parts) {
      value = aggregator.merged(value, aggregator.decode(part.value()));
    }
    return value;
  }
}
