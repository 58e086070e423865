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
import io.gofka.streams.state.StoredQueue;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import io.gofka.streams.topology.DescribedTable;
import io.gofka.streams.topology.JoinPlan;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A table as one operator sees it, while the table itself runs ahead. The changes wait in a stored
 * queue, and the operator reads the rows as they were before these changes.
 *
 * <p>An item of the queue is a {@link Change}. A change that is passed to the operator also has an
 * {@link EntryKind#HELD} entry under its key, timestamp and number. A key with changes has an
 * {@link EntryKind#STATE} entry with the numbers of its first and last change. With a change's
 * number as the rest, that entry has the number of the key's next change.
 */
final class DelayedTable<K, V> extends Lane {
  private static final long NO_CHANGE = -1;

  /**
   * @param timeMs the time of the table before the change
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Change(
      Place place,
      long timeMs,
      long timestampMs,
      byte[] key,
      byte[] before,
      byte[] after,
      List<Header> headers) {
    byte[] encode() {
      return new Fields.Writer()
          .number(place.orderMs())
          .number(place.sinceMs())
          .number(timeMs)
          .number(timestampMs)
          .bytes(key)
          .bytes(before)
          .bytes(after)
          .headers(headers)
          .done();
    }

    static Change read(ByteBuffer in) {
      return new Change(
          new Place(in.getLong(), in.getLong()),
          in.getLong(),
          in.getLong(),
          Fields.bytes(in),
          Fields.bytes(in),
          Fields.bytes(in),
          Fields.headers(in));
    }
  }

  /** The numbers of the first and the last change of a key that the operator hasn't seen. */
  private record Unseen(long first, long last) {}

  final String name;
  final JoinPlan.Delayed way;
  final List<Lane> origins = new ArrayList<>();
  private final DescribedTable<K, V> table;
  private final Stage stage;
  private final TaskContext task;
  private final String changelog;
  private final TimedState state;
  private final StoredQueue queue;
  private final long openedAtNumber;
  private final long openedAtMs;
  private final Backlog.Progress progress = new Backlog.Progress();
  private Change first;
  private long firstNumber = NO_CHANGE;

  DelayedTable(
      JoinPlan.Delayed way,
      DescribedTable<K, V> table,
      Stage stage,
      Stage keeper,
      TaskContext task) {
    this.name = task.layout().topology().joins().nameOf(way);
    this.way = way;
    this.table = table;
    this.stage = stage;
    this.task = task;
    this.changelog = keeper.node.state().orElseThrow().changelog();
    this.state = keeper.timedState();
    this.queue = new StoredQueue(keeper.state(changelog), task.journal, name);
    this.openedAtNumber = queue.nextNumber();
    this.openedAtMs = task.now().nowMs();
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

  void add(Element<?, ?> record, long timeMs) {
    Update<?> update = (Update<?>) record.value();
    byte[] key = bytesOf(record.key());
    var change =
        new Change(
            task.placeOf(record.timestampMs()),
            timeMs,
            record.timestampMs(),
            key,
            Datum.bytesOf(update.before()),
            Datum.bytesOf(update.after()),
            record.headers());
    long number = queue.add(change.encode());
    Unseen unseen = unseen(key);
    if (unseen != null) {
      state.put(successorOf(key, unseen.last()), new Fields.Writer().number(number).done(), true);
    }
    setUnseen(key, unseen == null ? number : unseen.first(), number, unseen == null);
    if (!way.input().isLookup()) {
      state.put(byTime(change, number), new byte[0], true);
    }
  }

  /** The first change of a row that the operator hasn't seen, or {@code null}. */
  Update<V> firstUnseen(TableView<?, ?, ?> view, Datum<?> key) {
    Unseen unseen = queue.isEmpty() || !view.equals(table.view()) ? null : unseen(bytesOf(key));
    return unseen == null ? null : updateOf(Change.read(queue.get(unseen.first())));
  }

  private Update<V> updateOf(Change change) {
    return new Update<>(
        Datum.stored(change.before(), table.codec()), Datum.stored(change.after(), table.codec()));
  }

  /**
   * Before the operator gets a record on its other input. If timestamps are out of order, the
   * change that has caused the record may still wait behind a later change, and must go first.
   */
  void catchUpWith(Element<?, ?> record, boolean isGivenUp) {
    if (queue.isEmpty() || way.input().isLookup()) {
      return;
    }
    byte[] key = bytesOf(record.key());
    long last = NO_CHANGE;
    for (TimedEntry entry :
        state.scan(
            TimedKey.between(EntryKind.HELD, withName(key), Times.NONE, record.timestampMs()))) {
      last = Math.max(last, entry.key().number());
    }
    for (Unseen unseen = unseen(key);
        unseen != null && unseen.first() <= last;
        unseen = unseen(key)) {
      show(Change.read(queue.get(unseen.first())), unseen.first(), isGivenUp);
    }
  }

  private void show(Change change, long number, boolean isGivenUp) {
    if (markSeen(change, number) && !way.input().isLookup()) {
      var record =
          new Element<>(
              Datum.stored(change.key(), table.view().keyCodec()),
              updateOf(change),
              change.timestampMs(),
              change.headers());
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

  /** Only between steps, and if a change waits. */
  private Change first() {
    if (firstNumber != queue.firstNumber()) {
      firstNumber = queue.firstNumber();
      first = Change.read(queue.get(firstNumber));
    }
    return first;
  }

  /** The operator's time must not pass this time, or the changes would be late behind it. */
  long timeLimitMs() {
    return queue.isEmpty() || way.input().isLookup() ? Long.MAX_VALUE : first().timeMs();
  }

  @Override
  Step look() {
    next = queue.isEmpty() ? null : first().place();
    if (next != null && firstNumber < openedAtNumber) {
      next = new Place(next.orderMs(), openedAtMs);
    }
    return null;
  }

  @Override
  Datum<?> key() {
    return Datum.stored(first().key(), table.view().keyCodec());
  }

  @Override
  long storedRecords() {
    return queue.size();
  }

  @Override
  boolean hasBacklog() {
    return !queue.isEmpty();
  }

  @Override
  boolean mayGetEarlier(Lane waiting) {
    return next == null && origins.stream().anyMatch(origin -> origin.holdsBack(waiting));
  }

  InputOffset.Waiting waiting() {
    return new InputOffset.Waiting(name, queue.firstNumber(), queue.nextNumber());
  }

  @Override
  long doneAtMs() {
    long addedAtMs = origins.stream().mapToLong(Lane::doneAtMs).min().orElse(Long.MIN_VALUE);
    return progress.onCheck(queue.firstNumber(), new Backlog.Report(addedAtMs, queue.nextNumber()));
  }

  @Override
  Step readOn(Lane waiting) {
    return origins.stream()
        .map(origin -> origin.readOn(waiting))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  @Override
  Step choose() {
    Change change = first();
    long number = firstNumber;
    return new Step() {
      @Override
      public Stage stage() {
        return stage;
      }

      @Override
      public Object identity() {
        return List.of(name, number);
      }

      @Override
      public void run() {
        stage.ifGivenUp(() -> show(change, number, false), () -> show(change, number, true));
        show(change, number, false);
        queue.removeFirst();
      }

      @Override
      public void giveUp() {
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
