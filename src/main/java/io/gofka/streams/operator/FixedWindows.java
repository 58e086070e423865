package io.gofka.streams.operator;

import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedKey;
import java.util.List;

/** Windows whose limits don't depend on records: tumbling, hopping and daily ones. */
final class FixedWindows<K, V, A> extends Windowing<K, V, A> {
  FixedWindows(OperatorContext context, WindowState<K, V, A> windows) {
    super(context, windows);
  }

  @Override
  boolean add(byte[] key, Element<K, V> record) {
    long timestampMs = record.timestampMs();
    if (shape.zone().isPresent()) {
      return add(key, record, shape.startOfDay(timestampMs, 0), shape.startOfDay(timestampMs, 1));
    }
    boolean isAdded = false;
    long firstMs = shape.firstStartMs(timestampMs);
    for (long startMs = firstMs; startMs <= timestampMs; startMs += shape.everyMs()) {
      isAdded |= add(key, record, startMs, startMs + shape.sizeMs());
    }
    if (isAdded && firstMs + shape.sizeMs() <= context.timeMs()) {
      context.countLate(record); // The results of its earlier windows lack it.
    }
    return isAdded;
  }

  private boolean add(byte[] key, Element<K, V> record, long startMs, long endMs) {
    if (endMs <= context.timeMs()) {
      return false;
    }
    TimedKey window = TimedKey.of(EntryKind.OPEN_WINDOW, key, endMs - 1, startMs);
    onUpdated(record, window, addTo(window, record.value()));
    return true;
  }

  @Override
  public List<Expiry> expiries() {
    return List.of(new Expiry(EntryKind.OPEN_WINDOW, 0, this::close), endOfKeep());
  }
}
