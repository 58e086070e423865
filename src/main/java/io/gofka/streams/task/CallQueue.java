package io.gofka.streams.task;

import io.gofka.client.consume.order.NextStep;
import io.gofka.client.observe.Span;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.state.Bytes;
import io.smallrye.mutiny.Uni;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The records of one task in one {@code mapAsync}. The calls of a key run one after the other, and
 * only the first record goes on, with the time at which it came.
 */
final class CallQueue {
  private static final int RECORDS_PER_CALL = 4;
  private static final long STUCK_AFTER_MS = 60_000;

  private final Stage stage;
  private final TaskContext task;
  private final Deque<Entry> queue = new ArrayDeque<>();

  /** Those that the current step has added. No call is made before it has succeeded. */
  private final Deque<Entry> added = new ArrayDeque<>();

  /** Of each key, the last one that has no result yet. */
  private final Map<Bytes, Entry> lastOfKey = new HashMap<>();

  private final List<Entry> pausing = new ArrayList<>();

  private long finishedCount;

  /** The streams that get its results, and may hold a record before its call. */
  final List<DelayedStream<?, ?>> delayedBehind = new ArrayList<>(0);

  CallQueue(Stage stage, TaskContext task) {
    this.stage = stage;
    this.task = task;
  }

  void add(Element<?, ?> record, Supplier<Uni<?>> call) {
    for (int i = 0; i < delayedBehind.size(); i++) {
      delayedBehind.get(i).beforeCall(record);
    }
    Entry entry = new Entry(record, call);
    queue.addLast(entry);
    added.addLast(entry);
    task.journal.onUndo(
        () -> {
          queue.removeLast();
          added.removeLast();
        });
  }

  /** Between steps: asks for the calls that may be made. */
  void startCalls() {
    for (Entry entry = added.poll(); entry != null; entry = added.poll()) {
      Entry before = entry.key == null ? null : lastOfKey.put(entry.key, entry);
      if (before == null) {
        entry.start();
      } else {
        before.nextOfKey = entry;
      }
    }
    if (!pausing.isEmpty()) {
      List<Entry> due =
          pausing.stream().filter(entry -> entry.againAtMs <= task.now().nowMs()).toList();
      pausing.removeIf(entry -> entry.againAtMs <= task.now().nowMs());
      due.forEach(Entry::start);
    }
  }

  long wakeAtMs() {
    return pausing.stream().mapToLong(entry -> entry.againAtMs).min().orElse(Long.MAX_VALUE);
  }

  long pausesUntilMs() {
    return pausing.stream().mapToLong(entry -> entry.againAtMs).max().orElse(Long.MIN_VALUE);
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** The number of records that have left the queue. */
  long finishedCount() {
    return finishedCount;
  }

  /** The number of records that have entered the queue. */
  long addedCount() {
    return finishedCount + queue.size();
  }

  /** Whether a record with this key may be in the queue. */
  boolean mayHave(Datum<?> key) {
    try {
      Bytes bytes = key == null ? null : new Bytes(key.bytes());
      return bytes != null && queue.stream().anyMatch(entry -> bytes.equals(entry.key));
    } catch (RuntimeException unencodable) { // The record's own step reports it.
      return true;
    }
  }

  boolean isFull() {
    return queue.size() >= (long) RECORDS_PER_CALL * stage.node.concurrency();
  }

  long timePassedOn(long timeMs) {
    return queue.isEmpty() ? timeMs : queue.peekFirst().timeMs;
  }

  /** The first record, if its call has succeeded or is given up; else {@code null}. */
  Step firstIfEnded() {
    Entry first = queue.peekFirst();
    return first != null && first.hasEnded ? first : null;
  }

  Optional<String> problem(long nowMs) {
    Entry first = queue.peekFirst();
    if (first == null || first.hasEnded) {
      return Optional.empty();
    }
    if (first.failure != null) {
      return Optional.of(StepRunner.problem(stage, first, first.failure));
    }
    return nowMs - first.startedAtMs < STUCK_AFTER_MS
        ? Optional.empty()
        : Optional.of(
            "%s has had no answer for %s for a minute"
                .formatted(stage.node, StepRunner.place(first)));
  }

  final class Entry implements Step {
    private final Element<?, ?> record;
    private final Supplier<Uni<?>> call;
    private final Bytes key;
    private final StoredRecord origin = task.step.origin();
    private final Origin input = task.step.input();
    private final Span span = task.span;
    private final long timeMs = stage.timeMs();
    private final Tries tries = new Tries();
    private Entry nextOfKey;
    private long startedAtMs = task.now().nowMs();
    private long againAtMs;
    private boolean hasEnded;
    private Object result;
    private Throwable failure;
    private Optional<Failure> givenUp = Optional.empty();

    private Entry(Element<?, ?> record, Supplier<Uni<?>> call) {
      this.record = record;
      this.call = call;
      this.key = record.key() == null ? null : new Bytes(record.key().bytes());
    }

    /** May be {@code null}. */
    Datum<?> key() {
      return record.key();
    }

    private void start() {
      startedAtMs = task.now().nowMs();
      task.effects.add(new TaskEffect.Call(stage.node, this));
    }

    /** On any thread. A function that returns {@code null} drops the record. */
    Uni<?> call() {
      return span.inChild(
          "mapAsync",
          child -> Objects.<Uni<?>>requireNonNullElse(call.get(), Uni.createFrom().nullItem()));
    }

    void onAnswer(Object answer, Throwable cause) {
      result = answer;
      failure = cause;
      if (cause == null) {
        hasEnded = true;
        releaseKey();
        return;
      }
      NextStep next = tries.onFailure(task.setup, cause);
      if (next != NextStep.TRY_AGAIN) {
        hasEnded = true;
        givenUp = Optional.of(new Failure(cause, next));
        return;
      }
      againAtMs = task.now().nowMs() + tries.pauseMs(task.setup, cause);
      pausing.add(this);
      task.warn(
          TaskEffect.Subject.TRIED_AGAIN,
          cause,
          () -> StepRunner.triedAgain(task.id, StepRunner.problem(stage, this, cause), cause));
    }

    private void releaseKey() {
      if (nextOfKey != null) {
        nextOfKey.start();
      } else if (key != null) {
        lastOfKey.remove(key);
      }
    }

    @Override
    public Stage stage() {
      return stage;
    }

    @Override
    public Object identity() {
      return this;
    }

    @Override
    public Optional<Failure> failedCall() {
      return givenUp;
    }

    @Override
    public Span beginSpan() {
      return span.child("mapAsync result");
    }

    @Override
    public void run() {
      stage.emitIfAny(record, result);
    }

    @Override
    public void finish() {
      queue.removeFirst();
      finishedCount++;
      if (givenUp.isPresent()) { // Not earlier: after stop(), no later call of the key is made.
        releaseKey();
      }
    }

    @Override
    public Origin input() {
      return input;
    }

    @Override
    public StoredRecord origin() {
      return origin;
    }
  }
}
