package io.gofka.dashboard.registry;

import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SubjectVersion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds out whether a schema of a subject that a caller sees refers to a version, directly or not.
 * It asks one question at a time, so that it can't crowd out other callers.
 */
final class ReferrerSearch {
  static final int MAX_QUESTIONS = 1_000;

  private final Context loop;
  private final Registry registry;
  private final Predicate<String> sees;
  private final Deque<SubjectVersion> versions = new ArrayDeque<>();
  private final Deque<Integer> ids = new ArrayDeque<>();
  private final Set<Integer> seen = new HashSet<>();
  private final Promise<Boolean> found = Promise.promise();
  private int questions;

  /**
   * @param loop on which {@code sees} is asked
   */
  ReferrerSearch(Context loop, Registry registry, Predicate<String> sees) {
    this.loop = loop;
    this.registry = registry;
    this.sees = sees;
  }

  /** Also true when the caller sees one of these itself. To be called once, on the loop. */
  Future<Boolean> reaches(List<SubjectVersion> used) {
    onUses(used);
    return found.future();
  }

  private void onUses(List<SubjectVersion> uses) {
    if (uses.stream().anyMatch(use -> sees.test(use.subject()))) {
      found.complete(true);
    } else {
      uses.stream().limit(MAX_QUESTIONS - (long) versions.size()).forEach(versions::add);
      next();
    }
  }

  private void next() {
    if (++questions > MAX_QUESTIONS || (ids.isEmpty() && versions.isEmpty())) {
      found.complete(false);
    } else if (!ids.isEmpty()) {
      then(registry.usesOf(ids.remove(), true), this::onUses);
    } else {
      SubjectVersion used = versions.remove();
      then(
          registry.referencedBy(used.subject(), used.version()),
          referrers -> {
            referrers.stream().limit(MAX_QUESTIONS).filter(seen::add).forEach(ids::add);
            next();
          });
    }
  }

  /** A refusal is an empty answer: the caller must not learn whether a version exists. */
  private <T> void then(Future<List<T>> answer, Consumer<List<T>> action) {
    answer.onComplete(
        result -> {
          if (result.succeeded()
              || (result.cause() instanceof RegistryException e && !e.isTemporary())) {
            loop.runOnContext(now -> action.accept(result.otherwise(List.of()).result()));
          } else {
            found.fail(result.cause());
          }
        });
  }
}
