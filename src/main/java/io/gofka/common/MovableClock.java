package io.gofka.common;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * A clock that a test moves on, to see what a node does after hours or days. Only its date moves:
 * durations are measured as ever, so that nothing under way is disturbed. Who waits for a time that
 * a user wants to skip is told of each move.
 */
public final class MovableClock implements Clock, ClockMoves {
  /** The clock has been moved on. */
  public record Moved(long byMs) {}

  /** Total of all moves, by the time that the clock showed before each. */
  private volatile TreeMap<Long, Long> moves = new TreeMap<>();

  private final List<Function<Moved, CompletionStage<Void>>> listeners =
      new CopyOnWriteArrayList<>();

  private final long aheadMs;

  /** Starts at the system's date. */
  public MovableClock() {
    aheadMs = 0;
  }

  /** Starts at another date, such as that of stored data. */
  public MovableClock(long timestampMs) {
    aheadMs = timestampMs - SYSTEM.timestampMs();
  }

  @Override
  public long nowMs() {
    return SYSTEM.nowMs();
  }

  @Override
  public long timestampMs() {
    return SYSTEM.timestampMs() + aheadMs + totalMs();
  }

  private long totalMs() {
    Map.Entry<Long, Long> last = moves.lastEntry();
    return last == null ? 0 : last.getValue();
  }

  @Override
  public long totalMs(long timestampMs) {
    Map.Entry<Long, Long> before = moves.lowerEntry(timestampMs);
    return before == null ? 0 : before.getValue();
  }

  @Override
  public ClockMoves moves() {
    return this;
  }

  /**
   * Moves the date on; completes when all who wait for something have looked whether it is due.
   *
   * @throws IllegalArgumentException when the duration is negative
   */
  public CompletionStage<Void> advance(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("A clock can't be moved back, not by " + duration);
    }
    synchronized (this) {
      TreeMap<Long, Long> more = new TreeMap<>(moves);
      more.put(timestampMs(), Math.addExact(totalMs(), duration.toMillis()));
      moves = more;
    }
    List<CompletableFuture<Void>> told = new ArrayList<>();
    for (Function<Moved, CompletionStage<Void>> listener : listeners) {
      told.add(listener.apply(new Moved(duration.toMillis())).toCompletableFuture());
    }
    return CompletableFuture.allOf(told.toArray(new CompletableFuture<?>[0]));
  }

  /**
   * Calls {@code listener} after each move; {@link #advance} waits for what it returns.
   *
   * @return ends that
   */
  public Runnable onMoved(Function<Moved, CompletionStage<Void>> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }
}
