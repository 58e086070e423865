package io.gofka.streams.operator;

import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import java.util.List;

/**
 * Each timestamp of a key ends a window. The state has one aggregate for each timestamp, a slice;
 * an open window has no value of its own, but is merged from its slices.
 */
final class SlidingWindows<K, V, A> extends Windowing<K, V, A> {
  SlidingWindows(OperatorContext context, WindowState<K, V, A> windows) {
    super(context, windows);
  }

  @Override
  boolean add(byte[] key, Element<K, V> record) {
    long timestampMs = record.timestampMs();
    if (timestampMs + shape.sizeMs() < context.timeMs()) {
      return false;
    }
    addTo(TimedKey.of(EntryKind.SLICE, key, timestampMs), record.value());
    TimedKey own =
        TimedKey.of(EntryKind.OPEN_WINDOW, key, timestampMs, timestampMs - shape.sizeMs());
    if (timestampMs >= context.timeMs() && state.get(own) == null) {
      state.put(own, new byte[0], true);
    }
    if (context.isUsed(UPDATES)) {
      for (TimedEntry window :
          state.scan(
              TimedKey.between(
                  EntryKind.OPEN_WINDOW, key, timestampMs, timestampMs + shape.sizeMs()))) {
        onUpdated(record, window.key(), valueOf(window.key()));
      }
    }
    return true;
  }

  private A valueOf(TimedKey window) {
    return windows.merged(
        state.scan(
            TimedKey.between(EntryKind.SLICE, window.key(), window.number(), window.timeMs())));
  }

  /** Windows first: one that ends at a slice's last millisecond still needs it. */
  @Override
  public List<Expiry> expiries() {
    return List.of(
        new Expiry(EntryKind.OPEN_WINDOW, 0, this::mergeAndClose),
        new Expiry(EntryKind.SLICE, shape.sizeMs()),
        endOfKeep());
  }

  private void mergeAndClose(TimedEntry window) {
    A value = shape.keepMs() > 0 || context.isUsed(RESULTS) ? valueOf(window.key()) : null;
    if (value != null) {
      close(new TimedEntry(window.key(), aggregator.encode(value)));
    }
  }
}
