package io.gofka.protocol.record.compression;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A pool of idle helpers of one kind, such as native contexts: creating a helper costs more than
 * inflating a small batch with it. Any thread.
 */
final class IdlePool<T> {
  /** More are used at the same time only with more processors than that. */
  private static final int MAX_IDLE = 8;

  private final ArrayBlockingQueue<T> helpers = new ArrayBlockingQueue<>(MAX_IDLE);
  private final Supplier<T> maker;
  private final Consumer<T> destroyer;

  IdlePool(Supplier<T> maker, Consumer<T> destroyer) {
    this.maker = maker;
    this.destroyer = destroyer;
  }

  /** A helper for the exclusive use of the caller, until it is given back. */
  T take() {
    T idle = helpers.poll();
    return idle == null ? maker.get() : idle;
  }

  void giveBack(T helper) {
    if (!helpers.offer(helper)) {
      destroyer.accept(helper);
    }
  }
}
