package io.gofka.coordinator.share.partition;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** One thread's timers and clock, for tests that decide when time passes. */
final class VirtualTime implements Loop {
  static final long FIRST_TIMESTAMP_MS = 1_000_000_000;

  /** A loop without a timer would never let the time pass. */
  private static final int MAX_ACTIONS_AT_ONCE = 100_000;

  private record Timer(long atMs, long id, Runnable action) {}

  /** How long a worker takes. */
  IntSupplier workMs = () -> 0;

  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::atMs).thenComparingLong(Timer::id));
  private long nowMs;
  private long nextId;

  @Override
  public long after(long delayMs, Runnable action) {
    timers.add(new Timer(nowMs + Math.max(1, delayMs), nextId, action));
    return nextId++;
  }

  @Override
  public void cancel(long timer) {
    timers.removeIf(one -> one.id() == timer);
  }

  @Override
  public void soon(Runnable action) {
    timers.add(new Timer(nowMs, nextId++, action));
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public long timestampMs() {
    return FIRST_TIMESTAMP_MS + nowMs;
  }

  void pass(long durationMs) {
    long untilMs = nowMs + durationMs;
    int atOnce = 0;
    while (!timers.isEmpty() && timers.peek().atMs() <= untilMs) {
      Timer next = timers.poll();
      atOnce = next.atMs() == nowMs ? atOnce + 1 : 0;
      assertTrue(atOnce < MAX_ACTIONS_AT_ONCE, "a busy loop");
      nowMs = next.atMs();
      next.action().run();
    }
    nowMs = untilMs;
  }

  @Override
  public <T> void work(Pool pool, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    Runnable action =
        () -> {
          T result;
          try {
            result = work.call();
          } catch (Exception bug) {
            throw new AssertionError(bug);
          }
          done.accept(result);
        };
    timers.add(new Timer(nowMs + workMs.getAsInt(), nextId++, action));
  }

  @Override
  public <Q, R> void ask(
      Address<Q, R> address, Q message, Consumer<R> answered, Consumer<Throwable> failed) {
    throw new UnsupportedOperationException("ShareWorld is the bus");
  }

  @Override
  public <T> void announce(Announcement<T> announcement, T event) {
    throw new UnsupportedOperationException("ShareWorld is the bus");
  }
}
