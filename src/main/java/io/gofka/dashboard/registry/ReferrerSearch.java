package io.gofka.dashboard.registry;

import io.gofka.schema.Reference;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
  private List<SubjectVersion> first = List.of();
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
    first = used;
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
    if (++questions > MAX_QUESTIONS) {
      found.complete(false);
    } else if (ids.isEmpty() && versions.isEmpty()) {
      then(registry.all("", true, false), all -> found.complete(reachesAmong(all)));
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

  /** Records keep the id of a softly deleted schema, which {@code referencedBy} leaves out. */
  private boolean reachesAmong(List<Version> all) {
    Map<SubjectVersion, List<SubjectVersion>> referrers = new HashMap<>();
    for (Version version : all) {
      for (Reference each : version.schema().references()) {
        referrers
            .computeIfAbsent(
                new SubjectVersion(each.subject(), each.version()), target -> new ArrayList<>())
            .add(new SubjectVersion(version.subject(), version.version()));
      }
    }
    Set<SubjectVersion> reached = new HashSet<>(first);
    Deque<SubjectVersion> open = new ArrayDeque<>(first);
    while (!open.isEmpty()) {
      referrers.getOrDefault(open.remove(), List.of()).stream()
          .filter(reached::add)
          .forEach(open::add);
    }
    return reached.stream().anyMatch(use -> sees.test(use.subject()));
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
