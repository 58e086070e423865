package io.gofka.broker.validation;

import io.gofka.common.Clock;
import io.gofka.coordinator.schema.SchemaQuery;
import io.gofka.coordinator.schema.SchemaQuery.Match;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * The registry's recent answers. A query without a match is not kept, since a producer may register
 * the schema in the next moment. Only one lookup runs at a time, and waiting queries share the next
 * lookup, so invalid records can't flood the registry. Thread-safe.
 */
final class MatchCache {
  /** Using an older match starts a lookup in the background. */
  static final long REFRESH_MS = 1_000;

  /** An older match is used only while the registry is unavailable. */
  static final long MAX_AGE_MS = 5_000;

  static final int MAX_KEPT = 10_000;
  static final int MAX_WAITING = 10_000;

  private record Kept(Match match, long askedAtMs) {}

  private record Lookup(Set<SchemaQuery> queries, Promise<Map<SchemaQuery, Match>> answer) {
    Lookup() {
      this(new HashSet<>(), Promise.promise());
    }
  }

  private final Function<Set<SchemaQuery>, Future<Map<SchemaQuery, Match>>> registry;
  private final Clock clock;
  private final Map<SchemaQuery, Kept> kept = new LinkedHashMap<>();
  private Lookup next = new Lookup();
  private Optional<Lookup> running = Optional.empty();
  private OptionalLong failedAtMs = OptionalLong.empty();

  /**
   * @param registry answers or fails within less than {@link #MAX_AGE_MS}
   */
  MatchCache(Function<Set<SchemaQuery>, Future<Map<SchemaQuery, Match>>> registry, Clock clock) {
    this.registry = registry;
    this.clock = clock;
  }

  /** Whether the latest lookup has failed, a short time ago. */
  synchronized boolean isRegistryUnavailable() {
    return failedAtMs.isPresent() && clock.nowMs() - failedAtMs.getAsLong() < MAX_AGE_MS;
  }

  /** Empty unless all queries have a match that may be used without waiting. */
  Optional<Map<SchemaQuery, Match>> known(Set<SchemaQuery> queries) {
    Map<SchemaQuery, Match> found = new HashMap<>();
    long nowMs = clock.nowMs();
    boolean isDue = false;
    synchronized (this) {
      for (SchemaQuery query : queries) {
        Kept entry = kept.get(query);
        if (entry == null || (nowMs - entry.askedAtMs >= MAX_AGE_MS && !isRegistryUnavailable())) {
          return Optional.empty();
        }
        isDue |=
            nowMs - entry.askedAtMs >= REFRESH_MS
                && running.filter(lookup -> lookup.queries.contains(query)).isEmpty();
        found.put(query, entry.match);
      }
    }
    if (isDue) {
      lookUp(queries);
    }
    return Optional.of(found);
  }

  /**
   * The answer reflects all that was registered before this call. It may have other queries too.
   */
  Future<Map<SchemaQuery, Match>> lookUp(Set<SchemaQuery> queries) {
    Future<Map<SchemaQuery, Match>> answer;
    synchronized (this) {
      if (next.queries.size() >= MAX_WAITING) {
        return Future.failedFuture("Too many schema ids are waiting for the registry.");
      }
      next.queries.addAll(queries);
      answer = next.answer.future();
    }
    maybeStart();
    return answer;
  }

  private void maybeStart() {
    Lookup lookup;
    synchronized (this) {
      if (running.isPresent() || next.queries.isEmpty()) {
        return;
      }
      lookup = next;
      running = Optional.of(lookup);
      next = new Lookup();
    }
    long askedAtMs = clock.nowMs();
    Future.succeededFuture(lookup.queries)
        .compose(registry)
        .onComplete(
            outcome -> {
              onEnded(lookup, askedAtMs, outcome);
              maybeStart();
              lookup.answer.handle(outcome);
            });
  }

  private synchronized void onEnded(
      Lookup lookup, long askedAtMs, AsyncResult<Map<SchemaQuery, Match>> outcome) {
    running = Optional.empty();
    failedAtMs = outcome.failed() ? OptionalLong.of(clock.nowMs()) : OptionalLong.empty();
    if (outcome.succeeded()) {
      lookup.queries.forEach(kept::remove);
      outcome.result().forEach((query, match) -> kept.put(query, new Kept(match, askedAtMs)));
      while (kept.size() > MAX_KEPT) {
        kept.remove(kept.keySet().iterator().next());
      }
    }
  }
}
