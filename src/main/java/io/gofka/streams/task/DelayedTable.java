package io.gofka.streams.task;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Fields;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.operator.Times;
import io.gofka.streams.operator.Update;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import io.gofka.streams.topology.DescribedTable;
import io.gofka.streams.topology.JoinPlan;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A table as one operator sees it, while the table itself runs ahead. The changes wait in a stored
 * queue, and the operator reads the rows as they were before these changes.
 *
 * <p>The content of an item is a {@link Change}. A change that is passed to the operator also has
 * an {@link EntryKind#HELD} entry under its key, timestamp and number. A key with changes has an
 * {@link EntryKind#STATE} entry with the numbers of its first and last change. With a change's
 * number as the rest, that entry has the number of the key's next change.
 */
final class DelayedTable<K, V> extends DelayedLane {
  private static final long NO_CHANGE = -1;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Change(
      long timestampMs, byte[] key, byte[] before, byte[] after, List<Header> headers) {
    byte[] encode() {
      return new Fields.Writer()
          .number(timestampMs)
          .bytes(key)
          .bytes(before)
          .bytes(after)
          .headers(headers)
          .done();
    }

    static Change read(ByteBuffer in) {
      return new Change(
          in.getLong(), Fields.bytes(in), Fields.bytes(in), Fields.bytes(in), Fields.headers(in));
    }
  }

  /** The numbers of the first and the last change of a key that the operator hasn't seen. */
  private record Unseen(long first, long last) {}

  private final DescribedTable<K, V> table;
  private final TimedState state;

  DelayedTable(
      JoinPlan.Delayed way,
      DescribedTable<K, V> table,
      Stage stage,
      Stage keeper,
      TaskContext task) {
    super(way, stage, keeper, task);
    this.table = table;
    this.state = keeper.timedState();
  }

  @SuppressWarnings("unchecked") // The description has checked the types.
  private byte[] bytesOf(Datum<?> key) {
    return ((Datum<K>) key).bytes(table.view().keyCodec());
  }

  private byte[] withName(byte[] key) {
    return new Fields.Writer().bytes(name.getBytes(StandardCharsets.UTF_8)).rest(key).done();
  }

  private TimedKey byTime(Change change, long number) {
    return TimedKey.of(EntryKind.HELD, withName(change.key()), change.timestampMs(), number);
  }

  private TimedKey successorOf(byte[] key, long number) {
    return TimedKey.of(EntryKind.STATE, withName(key), new Fields.Writer().number(number).done());
  }

  /** {@code null} when the operator has seen all changes of the key. */
  private Unseen unseen(byte[] key) {
    byte[] stored = state.get(TimedKey.of(EntryKind.STATE, withName(key)));
    return stored == null
        ? null
        : new Unseen(
            ByteBuffer.wrap(stored).getLong(), ByteBuffer.wrap(stored).getLong(Long.BYTES));
  }

  private void setUnseen(byte[] key, long from, long to, boolean isNew) {
    state.put(
        TimedKey.of(EntryKind.STATE, withName(key)),
        new Fields.Writer().number(from).number(to).done(),
        isNew);
  }

  @Override
  boolean add(Element<?, ?> record, long timeMs) {
    Update<?> update = (Update<?>) record.value();
    byte[] key = bytesOf(record.key());
    var change =
        new Change(
            record.timestampMs(),
            key,
            Datum.bytesOf(update.before()),
            Datum.bytesOf(update.after()),
            record.headers());
    long number = enqueue(record, timeMs, change.encode());
    Unseen unseen = unseen(key);
    if (unseen != null) {
      state.put(successorOf(key, unseen.last()), new Fields.Writer().number(number).done(), true);
    }
    setUnseen(key, unseen == null ? number : unseen.first(), number, unseen == null);
    if (!way.input().isLookup()) {
      state.put(byTime(change, number), new byte[0], true);
    }
    return true;
  }

  @Override
  Element<K, Update<V>> firstUnseen(TableView<?, ?, ?> view, Datum<?> key) {
    Unseen unseen = queue.isEmpty() || !view.equals(table.view()) ? null : unseen(bytesOf(key));
    return unseen == null ? null : recordOf(Change.read(contentOf(unseen.first())));
  }

  private Element<K, Update<V>> recordOf(Change change) {
    return new Element<>(
        Datum.stored(change.key(), table.view().keyCodec()),
        new Update<>(
            Datum.stored(change.before(), table.codec()),
            Datum.stored(change.after(), table.codec())),
        change.timestampMs(),
        change.headers());
  }

  /**
   * If timestamps are out of order, the change that has caused the record may still wait behind a
   * later change, and must go first. A result of a lookup table has its cause in a lookup table,
   * whatever its timestamp.
   */
  @Override
  void catchUpWith(Element<?, ?> record, boolean isGivenUp) {
    if (queue.isEmpty() || way.input().isLookup()) {
      return;
    }
    byte[] key = bytesOf(record.key());
    boolean isOfLookup = task.placeOf(record.timestampMs()).orderMs() == Times.NONE;
    long last = NO_CHANGE;
    for (TimedEntry entry :
        state.scan(
            TimedKey.between(EntryKind.HELD, withName(key), Times.NONE, record.timestampMs()))) {
      if (!isOfLookup || placeOf(entry.key().number()).orderMs() == Times.NONE) {
        last = Math.max(last, entry.key().number());
      }
    }
    for (Unseen unseen = unseen(key);
        unseen != null && unseen.first() <= last;
        unseen = unseen(key)) {
      show(Change.read(contentOf(unseen.first())), unseen.first(), isGivenUp);
    }
  }

  private void show(Change change, long number, boolean isGivenUp) {
    if (markSeen(change, number) && !way.input().isLookup()) {
      var record = recordOf(change);
      if (isGivenUp) {
        stage.dropResults(record);
      } else {
        stage.accept(way.port(), record);
      }
    }
  }

  /** Returns false if the operator has seen the change already. */
  private boolean markSeen(Change change, long number) {
    Unseen unseen = unseen(change.key());
    if (unseen == null || unseen.first() != number) {
      return false;
    }
    if (number == unseen.last()) {
      state.delete(TimedKey.of(EntryKind.STATE, withName(change.key())));
    } else {
      TimedKey successor = successorOf(change.key(), number);
      setUnseen(
          change.key(), ByteBuffer.wrap(state.get(successor)).getLong(), unseen.last(), false);
      state.delete(successor);
    }
    if (!way.input().isLookup()) {
      state.delete(byTime(change, number));
    }
    return true;
  }

  @Override
  Datum<?> key() {
    return Datum.stored(Change.read(firstContent()).key(), table.view().keyCodec());
  }

  @Override
  Step choose() {
    Change change = Change.read(firstContent());
    long number = queue.firstNumber();
    return new Release() {
      @Override
      public void run() {
        stage.ifGivenUp(() -> show(change, number, false), () -> show(change, number, true));
        show(change, number, false);
        queue.removeFirst();
      }

      @Override
      public StoredRecord origin() {
        return new StoredRecord(
            changelog,
            task.id.partition(),
            -1,
            change.timestampMs(),
            change.key(),
            change.after(),
            change.headers());
      }
    };
  }
}
