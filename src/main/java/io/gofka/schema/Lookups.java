package io.gofka.schema;

import io.gofka.common.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Answers of a registry, with one lookup at a time for each key. The answers that were used last
 * stay. Failures are kept apart, so that many of them displace no answer. Thread-safe.
 */
final class Lookups<K, V> {
  static final long FOREVER = Long.MAX_VALUE;
  static final long REFUSAL_MS = 5_000;
  static final long TEMPORARY_FAILURE_MS = 500;
  static final int MAX_FAILURES = 1_000;
  static final int MAX_PENDING = 1_000;

  private record Kept<V>(Future<V> outcome, long atMs, long weight) {}

  private final Clock clock;
  private final long keepMs;
  private final long maxWeight;
  private final ToLongFunction<V> weigh;
  private final Map<K, Kept<V>> answers = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<K, Kept<V>> failures = new LinkedHashMap<>();
  private final Map<K, Future<V>> pending = new HashMap<>();
  private long weight;

  Lookups(Clock clock, long keepMs, long maxWeight, ToLongFunction<V> weigh) {
    this.clock = clock;
    this.keepMs = keepMs;
    this.maxWeight = maxWeight;
    this.weigh = weigh;
  }

  synchronized Optional<V> known(K key) {
    Kept<V> kept = answers.get(key);
    return kept == null || (keepMs != FOREVER && clock.nowMs() - kept.atMs >= keepMs)
        ? Optional.empty()
        : Optional.of(kept.outcome.result());
  }

  /** Completes on any thread. */
  Future<V> get(K key, Supplier<Future<V>> lookup) {
    Promise<V> answer = Promise.promise();
    synchronized (this) {
      Future<V> remembered = remembered(key);
      if (remembered != null) {
        return remembered;
      }
      if (pending.size() >= MAX_PENDING) {
        return Future.failedFuture(
            new RegistryException(
                RegistryException.TIMED_OUT,
                "The schema registry has yet to answer " + MAX_PENDING + " lookups."));
      }
      pending.put(key, answer.future());
    }
    Future.succeededFuture()
        .compose(start -> lookup.get())
        .andThen(done -> keep(key, done.result(), done.cause()))
        .onComplete(answer);
    return answer.future();
  }

  private Future<V> remembered(K key) {
    if (known(key).isPresent()) {
      return answers.get(key).outcome;
    }
    Kept<V> failed = failures.get(key);
    if (failed != null) {
      boolean lasting = failed.outcome.cause() instanceof RegistryException e && !e.isTemporary();
      if (clock.nowMs() - failed.atMs < (lasting ? REFUSAL_MS : TEMPORARY_FAILURE_MS)) {
        return failed.outcome;
      }
    }
    return pending.get(key);
  }

  private synchronized void keep(K key, V answer, Throwable failure) {
    pending.remove(key);
    failures.remove(key);
    if (failure != null) {
      failures.put(key, new Kept<>(Future.failedFuture(failure), clock.nowMs(), 0));
      if (failures.size() > MAX_FAILURES) {
        failures.remove(failures.keySet().iterator().next());
      }
      return;
    }
    Kept<V> kept =
        new Kept<>(Future.succeededFuture(answer), clock.nowMs(), weigh.applyAsLong(answer));
    Kept<V> replaced = answers.put(key, kept);
    weight += kept.weight - (replaced == null ? 0 : replaced.weight);
    for (Iterator<Kept<V>> oldest = answers.values().iterator();
        weight > maxWeight && answers.size() > 1; ) {
      weight -= oldest.next().weight;
      oldest.remove();
    }
  }
}
