package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.observe.Span;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.Times;
import io.gofka.streams.operator.Update;
import io.gofka.streams.topology.Source;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/** One partition that a task reads: the records that wait, its offset, and its time. */
final class Input<K, V> {
  /** A timestamp that is further ahead of the wall clock is logged. */
  private static final long NOTICED_AHEAD_MS = 60_000;

  private final TopicPartition partition;
  private final Source<K, V> source;
  private final Stage stage;
  private final TaskContext task;
  private final boolean needsTime;
  private final boolean keepsTime;
  private final boolean isOrderedForJoin;
  private final int knownSenders;
  private final Deque<StoredRecord> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private Head head;

  private long offset;
  private long lastStableOffset = Long.MAX_VALUE;
  private long fetchedOffset;
  private boolean hasFetchFailed;
  private long askedAtMs = Long.MIN_VALUE;

  /** The records below this offset were known to exist at {@link #seenAtMs}. */
  private long seenEndOffset;

  private long seenAtMs;

  /** By its records and its silence alone. This time is committed. */
  private long timeMs;

  private boolean byClock;
  private final Silence silence;
  private final PartitionBounds bounds;
  private boolean knowsBounds;

  /** The time within the bounds, which the operators get. */
  private long boundedMs;

  private long completeMs = Times.NONE;

  /**
   * The offset of the record that has raised the time; negative until that happens in this task.
   */
  private long raisedAtOffset = -1;

  private int slowestSender = -1;

  /** Of a repartition topic: the last mark of each sender. */
  private Envelope.SenderTime[] senders = {};

  /** To show in place of the time, where no marks come. */
  private long highestTimestampMs = Times.NONE;

  private long processed;

  Input(
      TopicPartition partition,
      Source<K, V> source,
      Stage stage,
      InputOffset start,
      TaskContext task) {
    this.partition = partition;
    this.source = source;
    this.stage = stage;
    this.task = task;
    this.needsTime = task.layout().topology().needsTime(stage.node);
    this.keepsTime = task.setup.keepsTime(stage.node);
    this.isOrderedForJoin = task.layout().topology().joins().isAwaitedByAny(stage.node);
    this.knownSenders = source.isInternal() ? task.layout().senders(source) : 0;
    this.offset = start.offset();
    this.fetchedOffset = start.offset();
    this.timeMs = start.timeMs();
    this.byClock = start.byClock();
    this.silence = new Silence(partition, start, task);
    this.bounds = new PartitionBounds(partition, task.layout().topology().time());
    this.boundedMs = timeMs;
    stage.source = this;
    stage.onSourceTime(timeMs, byClock, completeMs);
  }

  void onBounds(InputBounds known) {
    if (source.isInternal() || !keepsTime) {
      return;
    }
    bounds.onBounds(followsWriters() ? known : new InputBounds(Map.of(), known.check()));
    if (!knowsBounds) {
      knowsBounds = true;
      boundedMs = Times.NONE; // The committed time may be ahead of the writers.
      stage.onSourceTime(boundedMs, false, completeMs);
    }
    passTimeOn();
  }

  /** The time of a writer says nothing about timestamps that come from the values. */
  private boolean followsWriters() {
    return keepsTime && !source.isInternal() && source.timestamp().isEmpty();
  }

  void tellHeaders() {
    bounds.tell(task.effects);
  }

  /**
   * @param mayIdle whether its silence counts also if it has had no record itself
   */
  void onFetched(Fetched answer, boolean mayIdle) {
    for (StoredRecord record : answer.records()) {
      waiting.addLast(record);
      waitingBytes += Fetched.sizeOf(record);
    }
    fetchedOffset = answer.position();
    hasFetchFailed = false;
    askedAtMs = answer.asked().nowMs();
    lastStableOffset = answer.lastStableOffset();
    if (waiting.isEmpty()) {
      offset = fetchedOffset;
    }
    boolean isAtEnd = waiting.isEmpty() && fetchedOffset >= answer.highWatermark();
    if (isAtEnd && keepsTime && !source.isInternal()) {
      boolean hasRecords = needsTime ? mayIdle : task.lastRecordMs != Times.FOREVER_MS;
      raiseTime(silence.onAtEnd(answer.asked(), hasRecords || timeMs != Times.NONE), true);
    } else {
      silence.onRecords();
    }
    passTimeOn();
  }

  void onFetchFailed() {
    hasFetchFailed = true;
    silence.onFetchFailed();
  }

  /** Whether the time of a quiet partition has gone on far enough to be committed. */
  boolean hasClockMoved(InputOffset sealed) {
    return !source.isInternal() && silence.isCommitDue(sealed, offset(), needsTime);
  }

  Optional<TimeWait> timeWait() {
    if (boundedMs < timeMs) {
      return waiting.isEmpty() ? bounds.explain(timeMs) : Optional.empty();
    }
    return slowestSender >= 0 && (byClock || timeMs == Times.NONE)
        ? Optional.of(TimeWait.forSender(partition, slowestSender))
        : silence.explain(timeMs);
  }

  /** The input record that the time comes from; {@code null} if none is known. */
  Origin raisedBy() {
    if (slowestSender >= 0) {
      return senders[slowestSender].raisedBy();
    }
    return raisedAtOffset < 0 || boundedMs != timeMs
        ? null
        : new Origin(partition.topic(), partition.partition(), raisedAtOffset);
  }

  /** Names that record, or else where it is. */
  String timeOrigin() {
    if (boundedMs != Times.NONE && boundedMs == completeMs) {
      return "gofka streams complete or completeUntil(…), which no grace delays";
    }
    if (boundedMs < timeMs) {
      return "an application that writes " + partition.topic();
    }
    Origin known = raisedBy();
    if (known != null) {
      return "the record of %s-%s at offset %s"
          .formatted(known.topic(), known.partition(), known.offset());
    }

    if (source.isInternal()) {
      return "a record%s before %s"
          .formatted(
              slowestSender < 0 ? "" : " in partition " + slowestSender + " of the input",
              source.name());
    }
    return "a record of %s before offset %s".formatted(partition, offset);
  }

  private boolean raiseTime(long toMs, boolean fromClock) {
    if (toMs <= timeMs) {
      return false;
    }
    timeMs = toMs;
    byClock = fromClock;
    return true;
  }

  /** Returns whether the operators get a later time. */
  private boolean passTimeOn() {
    bounds.onPosition(position());
    return passTimeOn(bounds.completeMs());
  }

  private boolean passTimeOn(long completeUntilMs) {
    boolean isIdle = byClock && task.setup.idleAfterMs().isPresent();
    long toMs = Math.max(isIdle ? timeMs : bounds.cap(timeMs), completeUntilMs);
    if (toMs <= boundedMs && completeUntilMs <= completeMs) {
      return false;
    }
    boundedMs = Math.max(boundedMs, toMs);
    completeMs = Math.max(completeMs, completeUntilMs);
    stage.onSourceTime(boundedMs, byClock && boundedMs == timeMs, completeMs);
    return true;
  }

  /** Whether none waits, but there may be committed records that haven't been fetched yet. */
  boolean isAwaited() {
    return waiting.isEmpty()
        && (fetchedOffset < lastStableOffset || (hasFetchFailed && isOrderedForJoin));
  }

  /** Whether a fetch that hangs may hide records that a join must take before {@code next}. */
  boolean mayHideEarlierThan(Input<?, ?>.Head next) {
    return isOrderedForJoin
        && !source.isInternal()
        && waiting.isEmpty()
        && askedAtMs < next.existedAtMs - Lane.LIVE_MS;
  }

  /**
   * The next record; {@code null} when none waits. It is decoded again for each try: a codec may
   * work by then, and the clock has moved.
   */
  Head head(StepRunner steps) {
    if (head == null ? !waiting.isEmpty() : head.hasRun && !steps.isWaiting(stage)) {
      head =
          head == null
              ? new Head(waiting.peekFirst(), this::removeFirstUnread)
              : new Head(head.record, head.onDone);
    }
    return head;
  }

  /** Makes a record that has waited in state the next record. */
  Head headOf(StoredRecord record, Runnable onDone) {
    head = new Head(record, onDone);
    return head;
  }

  boolean hasHead() {
    return head != null;
  }

  /** {@code null} when no fetched record is left. */
  StoredRecord firstUnread() {
    return waiting.peekFirst();
  }

  void removeFirstUnread() {
    StoredRecord record = waiting.removeFirst();
    waitingBytes -= Fetched.sizeOf(record);
    offset = waiting.isEmpty() ? fetchedOffset : record.offset() + 1;
  }

  /** No unread record is below this offset. */
  long position() {
    return waiting.isEmpty() ? fetchedOffset : waiting.peekFirst().offset();
  }

  /** Where the partition ended at the last fetch. */
  Backlog.Report lastFetch() {
    return new Backlog.Report(askedAtMs, knownEndOffset());
  }

  long knownEndOffset() {
    return Math.max(fetchedOffset, lastStableOffset);
  }

  InputOffset offset() {
    return new InputOffset(offset, timeMs, byClock);
  }

  long lag() {
    return lastStableOffset == Long.MAX_VALUE ? 0 : Math.max(0, lastStableOffset - offset);
  }

  boolean needsTime() {
    return needsTime;
  }

  long shownTimeMs() {
    return source.isInternal() && !needsTime ? highestTimestampMs : boundedMs;
  }

  long completeMs() {
    return completeMs;
  }

  long waitingBytes() {
    return waitingBytes;
  }

  long processed() {
    return processed;
  }

  /** Writer and reader may differ in their versions, or in the partitions that they know of. */
  private void onMark(Envelope.Mark mark) {
    int count = Math.max(mark.senders(), knownSenders);
    int before = senders.length;
    if (count != before) {
      senders = Arrays.copyOf(senders, count);
      Arrays.fill(
          senders, Math.min(before, count), count, new Envelope.SenderTime(0, timeMs, byClock));
    }
    for (Envelope.SenderTime time : mark.times()) {
      Envelope.SenderTime known = senders[time.sender()];
      if (time.timeMs() > known.timeMs() || time.completeMs() > known.completeMs()) {
        senders[time.sender()] = time;
      }
    }
    Envelope.SenderTime least =
        Collections.min(
            Arrays.asList(senders), Comparator.comparingLong(Envelope.SenderTime::timeMs));
    slowestSender = Arrays.asList(senders).indexOf(least);
    raiseTime(least.timeMs(), least.byClock());
    passTimeOn(
        Arrays.stream(senders).mapToLong(Envelope.SenderTime::completeMs).min().orElseThrow());
  }

  /**
   * The first record that waits, decoded. One that can't be is chosen first, and fails as a step.
   */
  final class Head implements Step {
    private final StoredRecord record;
    private final Envelope envelope;
    private final Runnable onDone;
    private final long existedAtMs;
    private long timestampMs = Times.NONE;
    private Element<K, ?> element;
    private Throwable unreadable;
    private boolean hasRun;

    /** {@code null} without one, and once it has counted. */
    private TimeHeader header;

    Head(StoredRecord fetched, Runnable onDone) {
      boolean hasHeader = TimeHeader.isOn(fetched);
      this.header = hasHeader && followsWriters() ? TimeHeader.of(fetched) : null;
      this.record = hasHeader ? TimeHeader.removeFrom(fetched) : fetched;
      this.onDone = onDone;
      if (record.offset() >= seenEndOffset) {
        seenEndOffset = knownEndOffset();
        seenAtMs = task.now().nowMs();
      }
      this.existedAtMs = seenAtMs;
      this.envelope = source.isInternal() ? Envelope.of(record) : null;
      try {
        if (!(envelope instanceof Envelope.Mark)) {
          decode(
              envelope instanceof Envelope.Data data
                  ? data
                  : new Envelope.Data(record.timestampMs(), null, record.value()));
        }
      } catch (Throwable failure) { // The step throws it, and so the policy applies.
        unreadable = failure;
      }
    }

    private void decode(Envelope.Data data) {
      StoredRecord read =
          source.isInternal() ? record : PlacedCodec.withIdsInData(record, source.topic());
      Codec<K> keyCodec = source.topic().key();
      Datum<K> key =
          source.isInternal()
              ? Datum.storedKey(record.key(), keyCodec)
              : Datum.inputKey(read.key(), keyCodec, read.headers());
      Datum<V> after =
          source.isInternal()
              ? Datum.received(data.after(), source.topic().value(), record.headers())
              : Datum.inputValue(read.value(), source.topic().value(), read.headers());
      V value = Datum.valueOf(after);
      long atMs =
          source.timestamp().isEmpty()
              ? data.timestampMs()
              : value == null ? Times.NONE : timestampOf(value);
      if (!source.isInternal() && (value != null || source.timestamp().isEmpty())) {
        check(atMs);
      }
      timestampMs = atMs;
      if (stage.node.takesUpdates()) {
        element =
            new Element<>(
                key,
                new Update<>(Datum.stored(data.before(), source.topic().value()), after),
                atMs,
                read.headers());
      } else if (value != null) {
        element = new Element<>(key, value, atMs, read.headers());
      }
    }

    private long timestampOf(V value) {
      Instant timestamp = source.timestamp().orElseThrow().apply(value);
      return timestamp == null ? Times.NONE : Times.of(timestamp);
    }

    private boolean isTooFarAhead(long atMs) {
      return atMs > task.now().timestampMs() + task.layout().topology().time().maxAheadMs();
    }

    private void check(long atMs) {
      if (atMs < 0) {
        throw new GofkaException.BadData("the record has no timestamp, or one before 1970", null);
      }
      if (needsTime && isTooFarAhead(atMs)) {
        throw new GofkaException.BadData(
            "the timestamp %s is more than %s ahead of the wall clock, %s: one of the two is wrong. If neither is, raise app.maxTimeAhead(…)"
                .formatted(
                    Instant.ofEpochMilli(atMs),
                    Times.text(task.layout().topology().time().maxAheadMs()),
                    Instant.ofEpochMilli(task.now().timestampMs())),
            null);
      }
    }

    /** Whether it is to be processed before the head of another input. */
    boolean isBefore(Input<?, ?>.Head other) {
      boolean isLookup = kind() == Source.Kind.LOOKUP_TABLE;
      if (isLookup != (other.kind() == Source.Kind.LOOKUP_TABLE)) {
        return isLookup;
      }
      return timestampMs == other.timestampMs
          ? kind().compareTo(other.kind()) < 0
          : timestampMs < other.timestampMs;
    }

    long timestampMs() {
      return timestampMs;
    }

    boolean isMark() {
      return envelope instanceof Envelope.Mark;
    }

    Datum<?> key() {
      return element == null ? null : element.key();
    }

    private Source.Kind kind() {
      return source.kind();
    }

    /** Time rises before the record is passed on. Returns whether something may be due by that. */
    boolean raisesTime() {
      if (source.isInternal()) {
        return false;
      }
      if (header != null) {
        bounds.onHeader(header, record.offset());
        header = null;
      }
      // A time that counts nowhere is committed, too, and a later version with windows begins
      // there.
      if ((needsTime || !isTooFarAhead(timestampMs))
          && raiseTime(timestampMs, false)
          && needsTime) {
        onRaised();
      }
      return passTimeOn() && needsTime;
    }

    private void onRaised() {
      raisedAtOffset = record.offset();
      if (timestampMs > task.now().timestampMs() + NOTICED_AHEAD_MS) {
        task.warn(
            TaskEffect.Subject.AHEAD,
            null,
            () ->
                "The timestamp %s of the record of %s at offset %s is ahead of the wall clock, and can make the records behind it late. To refuse such records, lower app.maxTimeAhead(…)"
                    .formatted(Instant.ofEpochMilli(timestampMs), partition, record.offset()));
      }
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
    public Span beginSpan() {
      return envelope instanceof Envelope.Mark
          ? Span.NONE
          : task.setup.tracer().process(task.layout().topology().name(), record);
    }

    @Override
    public void run() throws Throwable {
      hasRun = true;
      if (unreadable != null) {
        throw unreadable;
      }
      if (element != null) {
        stage.accept(0, element);
      } else if (!(envelope instanceof Envelope.Mark)) {
        stage.countSkipped();
      }
    }

    @Override
    public void finish() {
      head = null;
      onDone.run();
      highestTimestampMs = Math.max(highestTimestampMs, timestampMs);
      if (envelope instanceof Envelope.Mark mark) {
        onMark(mark);
      } else {
        processed++;
        passTimeOn();
      }
    }

    @Override
    public Origin input() {
      return envelope instanceof Envelope.Data data
          ? data.origin()
          : new Origin(record.topic(), record.partition(), record.offset());
    }

    /** Without the envelope, if it has one value. */
    @Override
    public StoredRecord origin() {
      return envelope instanceof Envelope.Data data && data.before() == null
          ? new StoredRecord(
              record.topic(),
              record.partition(),
              record.offset(),
              data.timestampMs(),
              record.key(),
              data.after(),
              record.headers())
          : record;
    }
  }
}
