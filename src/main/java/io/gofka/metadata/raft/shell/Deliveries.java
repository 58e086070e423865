package io.gofka.metadata.raft.shell;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Calls the listener of a log, in order. Each turn of the event loop delivers one event, so that
 * others on the loop aren't delayed; the first event is delivered at once when no other is waiting.
 *
 * <p>Confined to one thread. An event may add further ones, or drop all that are waiting.
 */
final class Deliveries {
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Executor nextTurn;
  private final Consumer<Throwable> onBug;
  private boolean delivering;

  /**
   * @param nextTurn runs a task in the next turn of the event loop
   * @param onBug gets the exceptions that events throw
   */
  Deliveries(Executor nextTurn, Consumer<Throwable> onBug) {
    this.nextTurn = nextTurn;
    this.onBug = onBug;
  }

  void add(Runnable event) {
    addAll(List.of(event));
  }

  void addAll(List<Runnable> events) {
    waiting.addAll(events);
    if (!delivering) {
      deliverNext();
    }
  }

  /** Drops all waiting events. */
  void forget() {
    waiting.clear();
  }

  private void deliverNext() {
    delivering = true;
    Runnable next = waiting.poll();
    try {
      if (next != null) { // They may have been dropped.
        next.run();
      }
    } catch (RuntimeException | Error bug) {
      onBug.accept(bug);
    }
    delivering = !waiting.isEmpty();
    if (delivering) {
      nextTurn.execute(this::deliverNext);
    }
  }
}
