package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.operator.Fields;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.StoredQueue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The records of a repartition topic: each sender's in their own order, and the senders merged by
 * timestamp. To reach the next record of a sender that is behind, the records before it move to
 * stored queues. A mark waits until the records before it have gone.
 *
 * <p>A record without a {@link SenderStamp} could be from any sender, so it overtakes no record and
 * no record overtakes it.
 *
 * <p>A queue is named by its sender's number. An item has the {@link Place} (2 × 8 bytes), offset
 * (8) and timestamp (8), and then key, value and headers as {@link Fields}.
 */
final class MergingLane extends InputLane {
  /** In {@link InputOffset#waiting} while a queue has items. */
  static final String WAITING = "records";

  private static final int MARKS = -1;

  /** The sender may be stuck, and then no stamp comes however far the lane reads. */
  private static final int MAX_STORED_FOR_RELAYS = 10_000;

  private record Held(Place place, StoredRecord record) {}

  final List<StampRelay> relays = new ArrayList<>(0);

  private final BatchedState state;
  private final Stage stage;
  private final long openedAtOffset;
  private final long openedAtMs;
  private final Map<Integer, SenderQueue> queues = new HashMap<>();
  private final SenderQueue marks;

  /** The senders' queues that have items. */
  private final List<SenderQueue> filled = new ArrayList<>();

  /** Where the next record is; {@code null} for the first unread record. */
  private SenderQueue nextQueue;

  private boolean isBeforeUnstamped;

  MergingLane(Input<?, ?> input, Stage stage, TaskContext task, StepRunner steps) {
    super(input, stage.node, task, steps);
    this.stage = stage;
    this.state = stage.state(stage.node.state().orElseThrow().changelog());
    this.openedAtOffset = input.position();
    this.openedAtMs = task.now().nowMs();
    this.marks = new SenderQueue(MARKS);
    StoredQueue.names(state).stream()
        .filter(name -> name.matches("\\d+"))
        .forEach(name -> filled.add(queueOf(Integer.parseInt(name))));
  }

  private SenderQueue queueOf(int sender) {
    return queues.computeIfAbsent(sender, SenderQueue::new);
  }

  @Override
  boolean isChosen() {
    return input.hasHead();
  }

  @Override
  long storedRecords() {
    return filled.stream().mapToLong(queue -> queue.stored.size()).sum();
  }

  boolean isHolding() {
    return !filled.isEmpty() || marks.first != null;
  }

  /** Only while it {@link #isHolding}. The items' numbers are their offsets. */
  InputOffset.Waiting waiting() {
    long leastOffset = marks.position();
    for (SenderQueue queue : filled) {
      leastOffset = Math.min(leastOffset, queue.position());
    }
    return new InputOffset.Waiting(WAITING, leastOffset, input.position());
  }

  @Override
  boolean hasBacklog() {
    return isHolding() || super.hasBacklog();
  }

  @Override
  Step look() {
    if (input.hasHead()) {
      return input.head(steps).isMark()
          ? input.head(steps)
          : null; // The record has been chosen, and stays the next until it is done.
    }
    next = null;
    nextQueue = null;
    long leastOffset = Long.MAX_VALUE;
    for (SenderQueue queue : filled) {
      leastOffset = Math.min(leastOffset, queue.first.record().offset());
      if (next == null || queue.first.place().orderMs() < next.orderMs()) {
        next = queue.first.place();
        nextQueue = queue;
      }
    }
    if (marks.first != null && marks.first.record().offset() < leastOffset) {
      return marks.step();
    }
    isBeforeUnstamped = false;
    return input.firstUnread() == null ? null : lookAt(input.firstUnread());
  }

  private Step lookAt(StoredRecord unread) {
    SenderStamp stamp = SenderStamp.of(unread);
    boolean isMark = Envelope.isMark(unread);
    if (stamp != null) {
      SenderQueue queue = queueOf(stamp.sender());
      queue.lastMs = stamp.orderMs();
      if (isMark) {
        relays.forEach(relay -> relay.onStamp(this, stamp, task.now()));
      }
      if (!isMark && queue.first == null && (next == null || stamp.orderMs() < next.orderMs())) {
        next = Place.of(stamp.orderMs(), firstSeen());
        nextQueue = null;
      }
    } else if (!isMark) {
      isBeforeUnstamped = true;
      if (next == null) {
        next = Place.of(((Envelope.Data) Envelope.of(unread)).timestampMs(), firstSeen());
      }
    }
    return isMark && (stamp != null || filled.isEmpty()) ? input.head(steps) : null;
  }

  @Override
  Step choose() {
    return input.hasHead() || nextQueue == null ? input.head(steps) : nextQueue.step();
  }

  @Override
  boolean mayGetEarlierFrom(int sender, Lane waiting) {
    SenderQueue queue = queueOf(sender);
    return !isBeforeUnstamped
        && queue.first == null
        && isBefore(queue.lastMs, waiting)
        && super.mayGetEarlierFrom(sender, waiting);
  }

  @Override
  long doneAtMs(int sender) {
    return senders.caughtUpAtMs(sender, queueOf(sender).position());
  }

  @Override
  boolean holdsBack(Lane waiting, long writtenByMs) {
    for (int sender = 0; sender < senders.count(); sender++) {
      SenderQueue queue = queueOf(sender);
      long orderMs = queue.first == null ? queue.lastMs : queue.first.place().orderMs();
      if ((isBeforeUnstamped || isBefore(orderMs, waiting)) && doneAtMs(sender) < writtenByMs) {
        return true;
      }
    }
    return false;
  }

  /** The first record of each sender may overtake. */
  @Override
  boolean lookForOvertaker(long nowMs) {
    Place earliest = next;
    for (SenderQueue queue : filled) {
      next = queue.first.place();
      if (super.lookForOvertaker(nowMs)) {
        nextQueue = queue;
        return true;
      }
    }
    next = earliest;
    return nextQueue == null && super.lookForOvertaker(nowMs);
  }

  @Override
  Step readOn(Lane waiting) {
    if (input.firstUnread() == null || input.hasHead()) {
      return null;
    }
    for (int sender = 0; sender < senders.count(); sender++) {
      // A sender that holds a record, too, writes stamps although its offsets stand still.
      if (mayGetEarlierFrom(sender, waiting)
          && (!task.held.isEmpty()
              || (!relays.isEmpty() && storedRecords() < MAX_STORED_FOR_RELAYS)
              || senders.mayHaveWritten(sender, input.position()))) {
        return new Hold(input.firstUnread());
      }
    }
    return null;
  }

  private final class SenderQueue {
    private final StoredQueue stored;

    /** {@code null} when it is empty. */
    Held first;

    /** From the sender's last stamp. */
    long lastMs = Times.NONE;

    SenderQueue(int sender) {
      stored = new StoredQueue(state, task.journal, String.valueOf(sender));
      first = readFirst();
    }

    /** Its records below this offset have been processed. */
    long position() {
      return first == null ? input.position() : first.record().offset();
    }

    Step step() {
      return input.headOf(first.record(), this::removeFirst);
    }

    private void removeFirst() {
      stored.removeFirst();
      task.journal.keepStep();
      first = readFirst();
      if (first == null) {
        filled.remove(this);
      }
    }

    void add(Place place, StoredRecord record) {
      stored.add(
          new Fields.Writer()
              .number(place.orderMs())
              .number(place.sinceMs())
              .number(record.offset())
              .number(record.timestampMs())
              .bytes(record.key())
              .bytes(record.value())
              .headers(record.headers())
              .done());
      if (first == null) {
        first = new Held(place, record);
        if (this != marks) {
          filled.add(this);
        }
      }
    }

    private Held readFirst() {
      if (stored.isEmpty()) {
        return null;
      }
      ByteBuffer in = stored.get(stored.firstNumber());
      var place = new Place(in.getLong(), in.getLong());
      var record =
          new StoredRecord(
              stage.node.source().orElseThrow().topicName(),
              task.id.partition(),
              in.getLong(),
              in.getLong(),
              Fields.bytes(in),
              Fields.bytes(in),
              Fields.headers(in));
      // A former owner's monotonic clock means nothing here.
      return new Held(
          record.offset() < openedAtOffset ? new Place(place.orderMs(), openedAtMs) : place,
          record);
    }
  }

  /** Moves the first unread record to its queue. */
  private final class Hold implements Step {
    private final StoredRecord record;

    Hold(StoredRecord record) {
      this.record = record;
    }

    @Override
    public Stage stage() {
      return stage;
    }

    @Override
    public Object identity() {
      return record.offset();
    }

    @Override
    public void run() {
      SenderStamp stamp = SenderStamp.of(record);
      if (stamp == null) {
        marks.add(new Place(Times.NONE, 0), record);
      } else {
        queueOf(stamp.sender()).add(Place.of(stamp.orderMs(), firstSeen()), record);
      }
    }

    @Override
    public void finish() {
      input.removeFirstUnread();
    }

    @Override
    public StoredRecord origin() {
      return record;
    }
  }
}
