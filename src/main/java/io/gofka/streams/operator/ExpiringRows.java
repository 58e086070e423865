package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.util.List;

/**
 * Gives the rows that another operator stores a time to live. Each row has a timer without a name.
 * Its time is the latest timestamp of the key, so a changed time to live applies to all rows.
 */
public final class ExpiringRows<K, V, R> implements Operator<K, V> {
  private final OperatorContext context;
  private final TableView<K, R, R> table;
  private final Operator<K, V> storing;
  private final TimedState state;
  private final StoredTable<K, R> rows;
  private final long timeToLiveMs;

  public ExpiringRows(OperatorContext context, TableView<K, R, R> table, Operator<K, V> storing) {
    this.context = context;
    this.table = table;
    this.storing = storing;
    this.state = context.timedState();
    this.rows = new StoredTable<>(context, table, 0);
    this.timeToLiveMs = table.timeToLiveMs().orElseThrow();
  }

  /** Whether the row of a record's key is too old at the record's timestamp. */
  static <K> boolean hasExpired(
      OperatorContext context, TableView<K, ?, ?> table, Element<K, ?> record) {
    var unseen = context.firstUnseen(table, record.key());
    if (unseen != null
        && unseen.value().after() == null
        && unseen.timestampMs() <= record.timestampMs()) {
      return true; // The timer is gone, and the deletion waits behind later changes of other rows.
    }
    TimedKey timer = timerOf(context, table, record.key());
    return timer != null
        && timer.timeMs() + table.timeToLiveMs().orElseThrow() <= record.timestampMs();
  }

  private static <K> TimedKey timerOf(
      OperatorContext context, TableView<K, ?, ?> table, Datum<K> key) {
    byte[] bytes = key.bytes(table.keyCodec());
    byte[] latest =
        context.state(table.changelog()).get(TimedKey.of(EntryKind.TIMER_NAME, bytes).bytes());
    return latest == null
        ? null
        : TimedKey.of(EntryKind.TIMER, bytes, Codec.int64().decode(latest));
  }

  @Override
  public void onRecord(Element<K, V> record) {
    record.requireKey();
    long latestMs = record.timestampMs();
    TimedKey old = timerOf(context, table, record.key());
    if (old != null) {
      cancel(old);
      if (old.timeMs() + timeToLiveMs <= latestMs) {
        deleteRow(old); // A grace or a slow partition holds time back.
      }
      latestMs = Math.max(latestMs, old.timeMs());
    }
    TimedKey timer = TimedKey.of(EntryKind.TIMER, record.key().bytes(table.keyCodec()), latestMs);
    state.put(timer, new byte[0], true);
    state.put(timer.as(EntryKind.TIMER_NAME), Codec.int64().encode(latestMs), true);
    storing.onRecord(record);
    if (state.get(timer.as(EntryKind.STATE)) == null) {
      cancel(timer);
    }
  }

  @Override
  public List<Expiry> expiries() {
    return List.of(new Expiry(EntryKind.TIMER, timeToLiveMs - 1, this::expire));
  }

  private void expire(TimedEntry timer) {
    context.ifGivenUp(() -> expire(timer));
    state.delete(timer.key().as(EntryKind.TIMER_NAME));
    deleteRow(timer.key());
  }

  private void cancel(TimedKey timer) {
    state.delete(timer);
    state.delete(timer.as(EntryKind.TIMER_NAME));
  }

  private void deleteRow(TimedKey timer) {
    Datum<K> key = Datum.storedKey(timer.key(), table.keyCodec());
    long timestampMs = Math.max(timer.timeMs() + timeToLiveMs, context.timeMs());
    rows.row(key).store(null, Element.byTime(key, null, timestampMs));
  }
}
