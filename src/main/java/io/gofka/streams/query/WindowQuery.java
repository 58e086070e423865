package io.gofka.streams.query;

import io.gofka.streams.Window;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.SliceTree;
import io.gofka.streams.operator.Times;
import io.gofka.streams.operator.WindowShape;
import io.gofka.streams.operator.WindowState;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The windows of a key that overlap a range. Commits may come between its reads. So slices are read
 * first, of which a window that is open afterwards has lost none; and open windows before closed
 * ones, so that one which closes in between isn't missed.
 */
record WindowQuery<K, A>(
    Ranges ranges, WindowState<K, ?, A> state, Datum<K> key, long fromMs, long toMs) {
  Multi<Window<K, A>> windows() {
    return ranges
        .reader()
        .repeating(ranges.ofKey(key, this::windowsIn))
        .onItem()
        .transformToMulti(windows -> Multi.createFrom().iterable(windows));
  }

  private Uni<List<Window<K, A>>> windowsIn(int partition) {
    long sizeMs = state.shape().sizeMs();
    long lastEndMs =
        state.shape().type() == WindowShape.Type.SESSION ? Times.FOREVER_MS : toMs + sizeMs;
    Uni<List<TimedEntry>> slices =
        state.shape().type() == WindowShape.Type.SLIDING
            ? read(partition, EntryKind.SLICE, fromMs - sizeMs, lastEndMs)
            : Uni.createFrom().item(List.of());
    return slices.chain(
        parts ->
            read(partition, EntryKind.OPEN_WINDOW, fromMs, lastEndMs)
                .chain(
                    open ->
                        read(partition, EntryKind.CLOSED_WINDOW, fromMs, lastEndMs)
                            .map(closed -> combine(open, parts, closed))));
  }

  private Uni<List<TimedEntry>> read(int partition, EntryKind kind, long firstMs, long lastMs) {
    return ranges
        .in(partition, TimedKey.between(kind, key.bytes(), firstMs, lastMs))
        .map(entries -> entries.stream().map(TimedEntry::of).toList());
  }

  private List<Window<K, A>> combine(
      List<TimedEntry> open, List<TimedEntry> slices, List<TimedEntry> closed) {
    NavigableMap<Long, TimedEntry> byTime = new TreeMap<>();
    slices.forEach(slice -> byTime.put(slice.key().timeMs(), slice));
    var tree =
        new SliceTree<>(
            state, (any, firstMs, lastMs) -> byTime.subMap(firstMs, true, lastMs, true).values());
    SortedMap<Long, Window<K, A>> byEnd = new TreeMap<>();
    for (TimedEntry entry :
        Stream.concat(open.stream(), closed.stream())
            .filter(each -> each.key().number() < toMs)
            .toList()) {
      TimedKey window = entry.key();
      boolean isSliced =
          state.shape().type() == WindowShape.Type.SLIDING
              && window.kind() == EntryKind.OPEN_WINDOW;
      if (isSliced && !byTime.containsKey(window.timeMs())) {
        continue; // It has been opened since the slices were read.
      }
      A value = isSliced ? tree.valueOf(window) : state.aggregator().decode(entry.value());
      if (value != null) {
        byEnd.put(window.timeMs(), state.window(key.value(), window, value));
      }
    }
    return List.copyOf(byEnd.values());
  }
}
