package io.gofka.cli.consume;

import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * Hands a stream to a thread that may wait, such as one that writes to a slow pipe. Asks for as
 * many items as fit into some megabytes, judged by the size of the last ones.
 */
final class WaitingReader<T> implements Subscriber<T>, AutoCloseable {
  private static final int BUFFER_BYTES = 4 << 20;
  private static final int FIRST_WINDOW = 16;
  private static final int MAX_WINDOW = 2_000;

  private final ToIntFunction<T> sizeOf;
  private final ConcurrentLinkedQueue<T> items = new ConcurrentLinkedQueue<>();

  /** One for each item, and one for the end, so that a waiting thread wakes up. */
  private final Semaphore signals = new Semaphore(0);

  private volatile Subscription subscription;
  private volatile boolean ended;
  private volatile boolean abandoned;
  private volatile Throwable failure;

  // Only for the thread that reads.
  private int window = FIRST_WINDOW;
  private int requested = FIRST_WINDOW;
  private double averageBytes = (double) BUFFER_BYTES / FIRST_WINDOW;

  WaitingReader(ToIntFunction<T> sizeOf) {
    this.sizeOf = sizeOf;
  }

  @Override
  public void onSubscribe(Subscription upstream) {
    subscription = upstream;
    if (abandoned) {
      upstream.cancel();
    } else {
      upstream.request(FIRST_WINDOW);
    }
  }

  @Override
  public void onNext(T item) {
    items.add(item);
    signals.release();
  }

  @Override
  public void onError(Throwable cause) {
    failure = cause;
    onComplete();
  }

  @Override
  public void onComplete() {
    ended = true;
    signals.release();
  }

  /** Lets the reading thread stop at once. May be called by any other thread. */
  void abandon() {
    abandoned = true;
    signals.release();
  }

  /**
   * The next item; empty when none has come in time, or at the end.
   *
   * @throws RuntimeException what the stream has failed with, after its last item
   */
  Optional<T> next(long waitMs) throws InterruptedException {
    if (!signals.tryAcquire(waitMs, TimeUnit.MILLISECONDS) || abandoned) {
      return Optional.empty();
    }
    T item = items.poll();
    if (item == null) {
      signals.release(); // It was the signal of the end, which stays.
      if (failure instanceof RuntimeException known) {
        throw known;
      }
      if (failure != null) {
        throw new IllegalStateException(failure);
      }
      return Optional.empty();
    }
    request(item);
    return Optional.of(item);
  }

  boolean isAbandoned() {
    return abandoned;
  }

  /** Whether nothing more comes from {@link #next}. */
  boolean isAtEnd() {
    return abandoned || (ended && failure == null && items.isEmpty());
  }

  private void request(T taken) {
    averageBytes += (sizeOf.applyAsInt(taken) - averageBytes) / FIRST_WINDOW;
    window = (int) Math.max(1, Math.min(MAX_WINDOW, BUFFER_BYTES / Math.max(1, averageBytes)));
    requested--;
    if (requested <= window / 2) {
      subscription.request(window - requested);
      requested = window;
    }
  }

  /** Cancels the stream. */
  @Override
  public void close() {
    abandoned = true;
    if (subscription != null) {
      subscription.cancel();
    }
  }
}
