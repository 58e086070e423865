package io.gofka.client.registry;

import io.gofka.client.value.CodecWaits;
import io.gofka.common.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A codec's readers or writers, each made once for all threads. A failure is kept for a moment, so
 * that the records behind it don't all wait again.
 */
final class Answers<K, V> {
  static final int MAX_KEPT = 1_000;
  static final long FAILURE_MS = 1_000;

  private final Function<K, CompletableFuture<V>> ask;
  private final Clock clock;
  private final Map<K, Answer<V>> answers = new ConcurrentHashMap<>();

  private static final class Answer<V> {
    CompletableFuture<V> future;

    /** The failure of the attempt before; null for the first. */
    CompletableFuture<V> before;

    volatile long staleAtMs = Long.MAX_VALUE;
  }

  /**
   * @param ask does not block
   */
  Answers(Function<K, CompletableFuture<V>> ask, Clock clock) {
    this.ask = ask;
    this.clock = clock;
  }

  CompletableFuture<V> get(K key) {
    return answer(key).future;
  }

  /** A thread that can't wait for a new attempt gets the failure of the last one. */
  V await(K key) {
    Answer<V> answer = answer(key);
    boolean takesLast = answer.before != null && !answer.future.isDone() && !CodecWaits.mayBlock();
    return CodecWaits.await(takesLast ? answer.before : answer.future);
  }

  private Answer<V> answer(K key) {
    Answer<V> known = answers.get(key);
    if (known != null && !isStale(known)) {
      return known;
    }
    if (answers.size() >= MAX_KEPT) {
      answers.values().removeIf(old -> old.future.isCompletedExceptionally());
      answers.values().removeIf(old -> old.future.isDone() && answers.size() > MAX_KEPT / 2);
    }
    return answers.compute(key, (any, old) -> old == null || isStale(old) ? begin(key, old) : old);
  }

  private boolean isStale(Answer<V> answer) {
    return answer.future.isCompletedExceptionally() && clock.nowMs() >= answer.staleAtMs;
  }

  private Answer<V> begin(K key, Answer<V> failed) {
    Answer<V> answer = new Answer<>();
    answer.before = failed == null ? null : failed.future;
    answer.future =
        ask.apply(key)
            .whenComplete((any, failure) -> answer.staleAtMs = clock.nowMs() + FAILURE_MS);
    return answer;
  }
}
