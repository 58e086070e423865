package io.gofka.streams.operator;

import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import java.util.ArrayList;
import java.util.List;

/** Sessions. A record forms one with the open sessions that are at most a gap away from it. */
final class SessionWindows<K, V, A> extends Windowing<K, V, A> {
  SessionWindows(OperatorContext context, WindowState<K, V, A> windows) {
    super(context, windows);
  }

  @Override
  boolean add(byte[] key, Element<K, V> record) {
    long gapMs = shape.sizeMs();
    long startMs = record.timestampMs();
    long lastMs = record.timestampMs();
    List<TimedEntry> near = new ArrayList<>(2);
    for (TimedEntry session :
        state.scan(
            TimedKey.between(
                EntryKind.OPEN_WINDOW, key, record.timestampMs() - gapMs, Times.FOREVER_MS))) {
      if (session.key().number() > record.timestampMs() + gapMs) {
        break;
      }
      near.add(session);
      startMs = Math.min(startMs, session.key().number());
      lastMs = Math.max(lastMs, session.key().timeMs());
    }
    if (lastMs + gapMs < context.timeMs()) {
      return false;
    }
    near.forEach(session -> state.delete(session.key()));
    A value = aggregator.plus(windows.merged(near), record.value());
    if (value != null) {
      TimedKey session = TimedKey.of(EntryKind.OPEN_WINDOW, key, lastMs, startMs);
      state.put(session, aggregator.encode(value), true);
      onUpdated(record, session, value);
    }
    return true;
  }

  @Override
  public List<Expiry> expiries() {
    return List.of(new Expiry(EntryKind.OPEN_WINDOW, shape.sizeMs(), this::close), endOfKeep());
  }

  /** A session has the timestamp of its last record, and closes a gap later. */
  @Override
  public long timePassedOn(long timeMs) {
    return Times.minus(timeMs, shape.sizeMs());
  }
}
