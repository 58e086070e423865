package io.gofka.streams.operator;

import io.gofka.streams.Window;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;

/** What the operators for all kinds of windows share: their outputs, and how a window closes. */
public abstract class Windowing<K, V, A> implements Operator<K, V> {
  public static final int RESULTS = 0;
  public static final int UPDATES = 1;
  public static final int LATE = 2;

  final OperatorContext context;
  final TimedState state;
  final WindowState<K, V, A> windows;
  final WindowShape shape;
  final Aggregator<V, A> aggregator;

  Windowing(OperatorContext context, WindowState<K, V, A> windows) {
    this.context = context;
    this.state = context.timedState();
    this.windows = windows;
    this.shape = windows.shape();
    this.aggregator = windows.aggregator();
  }

  /** Adds a record to each of its windows that isn't due, and returns whether there was one. */
  abstract boolean add(byte[] key, Element<K, V> record);

  @Override
  public final void onRecord(Element<K, V> record) {
    record.requireKey();
    if (!add(record.key().bytes(windows.keyCodec()), record)) {
      context.countLate(record);
      context.emit(LATE, record);
    }
  }

  /** Adds a value to the aggregate of an entry, and returns the new one. */
  final A addTo(TimedKey entry, V value) {
    byte[] before = state.get(entry);
    A after = aggregator.plus(aggregator.decode(before), value);
    if (after != null) {
      state.put(entry, aggregator.encode(after), before == null);
    } else if (before != null) {
      state.delete(entry);
    }
    return after;
  }

  final void onUpdated(Element<K, V> cause, TimedKey window, A value) {
    if (value != null && context.isUsed(UPDATES)) {
      context.emit(UPDATES, cause.with(windows.window(cause.keyValue(), window, value)));
    }
  }

  final void close(TimedEntry window) {
    if (shape.keepMs() > 0) {
      state.put(window.key().as(EntryKind.CLOSED_WINDOW), window.value(), true);
    }
    if (context.isUsed(RESULTS)) {
      Datum<K> key = Datum.storedKey(window.key().key(), windows.keyCodec());
      Window<K, A> result =
          windows.window(key.value(), window.key(), aggregator.decode(window.value()));
      context.emit(RESULTS, Element.byTime(key, result, window.key().timeMs()));
    }
  }

  final Expiry endOfKeep() {
    return new Expiry(EntryKind.CLOSED_WINDOW, shape.keepMs());
  }
}
