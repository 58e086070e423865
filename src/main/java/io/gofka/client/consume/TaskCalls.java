package io.gofka.client.consume;

import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.Task;
import io.gofka.client.observe.ConsumerObserver;
import io.gofka.client.observe.Observation;
import io.gofka.client.observe.Span;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Clock;
import java.util.List;
import java.util.Optional;

/**
 * The calls of a handler that a task consists of. Ends early when they take long, so that their
 * acknowledgements don't wait for each other. Used by one thread at a time.
 */
final class TaskCalls<T> {
  private static final long MAX_MS = 10;

  private final Task task;
  private final Items<T> items;
  private final long endMs = Clock.SYSTEM.nowMs() + MAX_MS;
  private final ConsumerObserver observer;
  private Observation call = Observation.NONE;
  private int done;

  TaskCalls(Task task, Items<T> items, ConsumerObserver observer) {
    this.observer = observer;
    this.task = task;
    this.items = items;
  }

  boolean hasNext() {
    return done < task.size()
        && !task.isInterrupted()
        && (done == 0 || Clock.SYSTEM.nowMs() < endMs);
  }

  /** For the next call. */
  T next() {
    List<StoredRecord> records =
        task.kind() == Kind.LIST ? task.stored() : List.of(task.stored(done));
    call = observer.process(records);
    return items.of(records);
  }

  /** Of the call that {@link #next} has begun. */
  Span span() {
    return call.span();
  }

  /** The call has succeeded. */
  void onDone() {
    call.end(null);
    done = task.kind() == Kind.LIST ? task.size() : done + 1;
  }

  Outcome over() {
    return new Outcome(task, done, Optional.empty());
  }

  Outcome failed(Throwable failure) {
    call.end(failure instanceof CallFailure ? failure.getCause() : failure);
    return new Outcome(task, done, Optional.of(failure));
  }
}
