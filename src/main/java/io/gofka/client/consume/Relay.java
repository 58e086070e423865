package io.gofka.client.consume;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Passes items to a context: all that come while it is busy arrive together, so that they cost one
 * change of the thread. May be used from any thread.
 */
final class Relay<T> {
  private final Executor context;
  private final Consumer<List<T>> receiver;
  private List<T> waiting = new ArrayList<>();

  Relay(Executor context, Consumer<List<T>> receiver) {
    this.context = context;
    this.receiver = receiver;
  }

  void pass(T item) {
    boolean first;
    synchronized (this) {
      first = waiting.isEmpty();
      waiting.add(item);
    }
    if (first) {
      context.execute(() -> receiver.accept(takeAll()));
    }
  }

  private synchronized List<T> takeAll() {
    List<T> all = waiting;
    waiting = new ArrayList<>();
    return all;
  }
}
