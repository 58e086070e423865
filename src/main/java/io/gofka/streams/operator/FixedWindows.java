package io.gofka.streams.operator;

import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedKey;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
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
      ZoneId zone = shape.zone().get();
      LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(timestampMs), zone);
      return add(key, record, startOf(day, zone), startOf(day.plusDays(1), zone));
    }
    boolean isAdded = false;
    long firstMs =
        (Math.floorDiv(timestampMs - shape.sizeMs(), shape.everyMs()) + 1) * shape.everyMs();
    for (long startMs = firstMs; startMs <= timestampMs; startMs += shape.everyMs()) {
      isAdded |= add(key, record, startMs, startMs + shape.sizeMs());
    }
    return isAdded;
  }

  private static long startOf(LocalDate day, ZoneId zone) {
    return day.atStartOfDay(zone).toInstant().toEpochMilli();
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
