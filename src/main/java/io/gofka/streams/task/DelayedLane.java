package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Fields;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.state.StoredQueue;
import io.gofka.streams.topology.JoinPlan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The records for one input of an operator. They wait in a stored queue while their source runs
 * ahead.
 *
 * <p>An item has the {@link Place} (2 × 8 bytes), the source's time before the record (8), and then
 * the subclass's content.
 */
abstract class DelayedLane extends Lane {
  private record Item(long number, Place place, long timeMs, ByteBuffer content) {}

  /** A {@code mapAsync} between the origins and this lane. */
  private record CallsBefore(CallQueue queue, Backlog.Progress progress) {
    /** See {@link Lane#doneAtMs}. */
    long doneAtMs(long addedAtMs) {
      return progress.onCheck(
          queue.finishedCount(), new Backlog.Report(addedAtMs, queue.addedCount()));
    }
  }

  final String name;

  /** Of the queue in state. It differs while the lane continues a queue from before its codec. */
  final String storedName;

  final JoinPlan.Delayed way;
  final List<Lane> origins = new ArrayList<>();
  final Stage stage;
  final TaskContext task;
  final String changelog;
  final StoredQueue queue;
  private final long openedAtNumber;
  private final long openedAtMs;
  private final Backlog.Progress progress = new Backlog.Progress();
  private final List<CallsBefore> callsBefore = new ArrayList<>();
  private Item first;

  DelayedLane(JoinPlan.Delayed way, Stage stage, Stage keeper, TaskContext task) {
    JoinPlan plan = task.layout().topology().joins();
    this.name = plan.nameOf(way);
    this.way = way;
    this.stage = stage;
    this.task = task;
    this.changelog = keeper.node.state().orElseThrow().changelog();
    String former = plan.nameWithoutCodecs(way);
    this.storedName = StoredQueue.names(keeper.state(changelog)).contains(former) ? former : name;
    this.queue = new StoredQueue(keeper.state(changelog), task.journal, storedName);
    this.openedAtNumber = queue.nextNumber();
    this.openedAtMs = task.now().nowMs();
  }

  /** Upstream first. */
  void addCaller(Stage caller) {
    callsBefore.add(new CallsBefore(caller.calls, new Backlog.Progress()));
  }

  /**
   * Returns false if the record can't wait, and has to reach the operator at once.
   *
   * @param timeMs the time of the source before the record
   */
  abstract boolean add(Element<?, ?> record, long timeMs);

  /** Called before the operator gets a record on another input. */
  void catchUpWith(Element<?, ?> record, boolean isGivenUp) {}

  /** The first change of a row that the operator hasn't seen, or {@code null}. */
  Element<?, ?> firstUnseen(TableView<?, ?, ?> view, Datum<?> key) {
    return null;
  }

  /** Returns the item's number. */
  final long enqueue(Element<?, ?> record, long timeMs, byte[] content) {
    Place place = task.placeOf(record.timestampMs());
    return queue.add(
        new Fields.Writer()
            .number(place.orderMs())
            .number(place.sinceMs())
            .number(timeMs)
            .rest(content)
            .done());
  }

  private Item read(long number) {
    ByteBuffer in = queue.get(number);
    return new Item(number, new Place(in.getLong(), in.getLong()), in.getLong(), in);
  }

  final ByteBuffer contentOf(long number) {
    return read(number).content();
  }

  final Place placeOf(long number) {
    return read(number).place();
  }

  /** Only between steps, and if an item waits. */
  final ByteBuffer firstContent() {
    return first().content().duplicate();
  }

  private Item first() {
    if (first == null || first.number() != queue.firstNumber()) {
      first = read(queue.firstNumber());
    }
    return first;
  }

  /** The operator's time must not pass this time, or the records would be late behind it. */
  final long timeLimitMs() {
    return queue.isEmpty() || way.input().isLookup() ? Long.MAX_VALUE : first().timeMs();
  }

  @Override
  Step look() {
    next = queue.isEmpty() ? null : first().place();
    if (next != null && queue.firstNumber() < openedAtNumber) {
      next = new Place(next.orderMs(), openedAtMs);
    }
    return null;
  }

  @Override
  long storedRecords() {
    return queue.size();
  }

  @Override
  boolean hasBacklog() {
    return !queue.isEmpty();
  }

  /** A record in an open call has left its origin, and has not reached this lane yet. */
  @Override
  boolean mayGetEarlier(Lane waiting) {
    if (next != null) {
      return false;
    }
    for (CallsBefore before : callsBefore) {
      if (!before.queue().isEmpty()) {
        return true;
      }
    }
    for (Lane origin : origins) {
      if (origin.holdsBack(waiting)) {
        return true;
      }
    }
    return false;
  }

  InputOffset.Waiting waiting() {
    return new InputOffset.Waiting(name, queue.firstNumber(), queue.nextNumber());
  }

  @Override
  long doneAtMs() {
    long addedAtMs = origins.stream().mapToLong(Lane::doneAtMs).min().orElse(Long.MIN_VALUE);
    for (CallsBefore before : callsBefore) {
      addedAtMs = before.doneAtMs(addedAtMs);
    }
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

  /** The step that hands the first item to the operator. */
  abstract class Release implements Step {
    private final long itemNumber = queue.firstNumber();

    @Override
    public Stage stage() {
      return stage;
    }

    @Override
    public Object identity() {
      return List.of(name, itemNumber);
    }

    @Override
    public void giveUp() {
      queue.removeFirst();
    }
  }
}
