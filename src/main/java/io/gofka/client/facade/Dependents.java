package io.gofka.client.facade;

import io.gofka.client.connection.ClientLoop;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What runs on a client without being part of it. It is closed with the consumers, so it can still
 * commit. May be used from any thread.
 */
public final class Dependents {
  /** Those whose work this thread does. */
  private static final ThreadLocal<Dependents> WORKING = new ThreadLocal<>();

  private final ClientLoop loop;

  /** Only on the client's event loop. */
  private final Set<Supplier<Future<?>>> running = new HashSet<>();

  private volatile boolean isClosed;

  Dependents(ClientLoop loop) {
    this.loop = loop;
  }

  /**
   * @throws IllegalStateException when the client is closed, or being closed
   */
  public void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the client is closed");
    }
  }

  /**
   * @param close called on the client's event loop; at once if the client is being closed
   * @param ended completes when there is nothing to close any more
   */
  public void add(Runnable close, Future<?> ended) {
    Supplier<Future<?>> closing =
        () -> {
          close.run();
          return ended;
        };
    loop.deliver(
        loop.context(),
        () -> {
          running.add(closing);
          ended.onComplete(any -> loop.deliver(loop.context(), () -> running.remove(closing)));
          if (isClosed) {
            close.run();
          }
        });
  }

  /** Runs work for which closing waits. If it closes the client, that call doesn't wait. */
  public void work(Runnable work) {
    WORKING.set(this);
    try {
      work.run();
    } finally {
      WORKING.remove();
    }
  }

  /** Whether this thread is in {@link #work}. */
  public boolean isWorking() {
    return WORKING.get() == this;
  }

  /** On the client's event loop. A dependent that has failed reports that itself. */
  Future<Void> close() {
    isClosed = true;
    return Future.join(List.copyOf(running).stream().map(Supplier::get).toList())
        .otherwiseEmpty()
        .mapEmpty();
  }
}
