package io.gofka.streams.operator;

import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Each timestamp of a key ends a window. The state has one aggregate for each timestamp, a slice;
 * an open window has no value of its own, but is merged from its slices.
 *
 * <p>A record behind the time ends no window. If no open window covers it, its slice gets an {@link
 * EntryKind#HELD} entry. A later window over the slice deletes that entry. Otherwise the slice
 * begins a window, so that the record still counts.
 */
final class SlidingWindows<K, V, A> extends Windowing<K, V, A> {
  private final SliceTree<A> tree;

  /** No uncovered slice is later, which spares most windows a scan. */
  private long lastUncoveredMs;

  SlidingWindows(OperatorContext context, WindowState<K, V, A> windows) {
    super(context, windows);
    this.lastUncoveredMs = state.storedTimeMs().orElse(Times.NONE);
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
      if (timestampMs + shape.sizeMs() < context.timeMs()) {
        return false;
      }
      TimedKey uncovered = TimedKey.of(EntryKind.HELD, key, timestampMs);
      state.put(uncovered, new byte[0], state.get(uncovered) == null);
      lastUncoveredMs = Math.max(lastUncoveredMs, timestampMs);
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
        new Expiry(EntryKind.OPEN_WINDOW, 0, window -> mergeAndClose(window.key())),
        new Expiry(EntryKind.HELD, shape.sizeMs(), slice -> closeWindowFrom(slice.key())),
        new Expiry(EntryKind.SLICE, shape.sizeMs(), slice -> tree.onChanged(slice.key())),
        endOfKeep());
  }

  private void closeWindowFrom(TimedKey slice) {
    if (state.get(slice.as(EntryKind.SLICE)) == null) {
      return; // Only in stored state whose slice release 0.2.0 has deleted.
    }
    TimedKey window =
        TimedKey.of(
            EntryKind.OPEN_WINDOW, slice.key(), slice.timeMs() + shape.sizeMs(), slice.timeMs());
    Datum<K> key = Datum.storedKey(slice.key(), windows.keyCodec());
    onUpdated(Element.byTime(key, null, window.timeMs()), window, tree.valueOf(window));
    mergeAndClose(window);
  }

  private void mergeAndClose(TimedKey window) {
    if (window.number() <= lastUncoveredMs) {
      List<TimedKey> covered = new ArrayList<>();
      state
          .scan(TimedKey.between(EntryKind.HELD, window.key(), window.number(), window.timeMs()))
          .forEach(slice -> covered.add(slice.key()));
      covered.forEach(state::delete);
    }
    A value = shape.keepMs() > 0 || context.isUsed(RESULTS) ? tree.valueOf(window) : null;
    if (value != null) {
      close(new TimedEntry(window, aggregator.encode(value)));
    }
  }
}
