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
  private final SliceTree<A> tree;

  SlidingWindows(OperatorContext context, WindowState<K, V, A> windows) {
    super(context, windows);
    this.tree =
        new SliceTree<>(
            windows,
            (key, firstMs, lastMs) ->
                state.scan(TimedKey.between(EntryKind.SLICE, key, firstMs, lastMs)));
  }

  @Override
  boolean add(byte[] key, Element<K, V> record) {
    long timestampMs = record.timestampMs();
    if (timestampMs < context.timeMs() && !openWindowsWith(key, timestampMs).iterator().hasNext()) {
      return false;
    }
    TimedKey slice = TimedKey.of(EntryKind.SLICE, key, timestampMs);
    addTo(slice, record.value());
    tree.onChanged(slice);
    context.onUndo(() -> tree.onChanged(slice));
    TimedKey own =
        TimedKey.of(EntryKind.OPEN_WINDOW, key, timestampMs, timestampMs - shape.sizeMs());
    if (timestampMs >= context.timeMs() && state.get(own) == null) {
      state.put(own, new byte[0], true);
    }
    if (context.isUsed(UPDATES)) {
      for (TimedEntry window : openWindowsWith(key, timestampMs)) {
        onUpdated(record, window.key(), tree.valueOf(window.key()));
      }
    }
    return true;
  }

  private Iterable<TimedEntry> openWindowsWith(byte[] key, long timestampMs) {
    long firstEndMs = Math.max(timestampMs, context.timeMs());
    long lastEndMs = timestampMs + shape.sizeMs();
    return firstEndMs > lastEndMs
        ? List.of()
        : state.scan(TimedKey.between(EntryKind.OPEN_WINDOW, key, firstEndMs, lastEndMs));
  }

  /** Windows first: one that ends at a slice's last millisecond still needs it. */
  @Override
  public List<Expiry> expiries() {
    return List.of(
        new Expiry(EntryKind.OPEN_WINDOW, 0, this::mergeAndClose),
        new Expiry(EntryKind.SLICE, shape.sizeMs(), slice -> tree.onChanged(slice.key())),
        endOfKeep());
  }

  private void mergeAndClose(TimedEntry window) {
    A value = shape.keepMs() > 0 || context.isUsed(RESULTS) ? tree.valueOf(window.key()) : null;
    if (value != null) {
      close(new TimedEntry(window.key(), aggregator.encode(value)));
    }
  }
}
