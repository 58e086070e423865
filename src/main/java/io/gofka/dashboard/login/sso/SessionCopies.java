package io.gofka.dashboard.login.sso;

import io.gofka.common.Clock;
import io.gofka.dashboard.login.Session;
import io.gofka.dashboard.login.Sessions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What this node knows of the sessions that other nodes own. Each request asks the owner, and an
 * open page asks at intervals. While the owner doesn't answer, its last answer counts for a time.
 */
final class SessionCopies {
  static final long ASK_INTERVAL_MS = 1_000;
  static final long LEASE_MS = 30_000;
  static final long RETRY_MS = 5_000;

  /** Anybody can send cookies, and each unknown cookie causes a call. */
  static final int MAX_OPEN_QUESTIONS = 200;

  private static final int MAX_UNANSWERED = 1_000;

  private static final class Copy {
    final String owner;
    final Session session;
    final PageAddress page;
    long confirmedMs;

    Copy(String owner, Session session, PageAddress page) {
      this.owner = owner;
      this.session = session;
      this.page = page;
    }
  }

  /** The end of a session that its owner has not confirmed yet. */
  private static final class End {
    final String owner;
    final String key;
    final Ending ending;
    final long begunMs;
    long retryAtMs;

    End(String owner, String key, Ending ending, long begunMs) {
      this.owner = owner;
      this.key = key;
      this.ending = ending;
      this.begunMs = begunMs;
    }
  }

  private final Owners owners;
  private final Clock clock;
  private final Sessions sessions = Sessions.withoutPasswords();
  private final Map<String, Copy> byKey = new HashMap<>();
  private final Map<String, Future<Void>> questions = new HashMap<>();

  /** The keys whose last question got no answer, oldest first. Their requests don't wait again. */
  private final Set<String> unanswered = new LinkedHashSet<>();

  /** By key, oldest first. */
  private final Map<String, End> ends = new LinkedHashMap<>();

  SessionCopies(Owners owners, Clock clock) {
    this.owners = owners;
    this.clock = clock;
  }

  /** Completes when the owner has answered or failed to answer. Never fails. */
  Future<Void> update(String owner, String key) {
    Future<Void> answered = ask(owner, key);
    return unanswered.contains(key) ? Future.succeededFuture() : answered;
  }

  private Future<Void> ask(String owner, String key) {
    if (ends.containsKey(key)) {
      return Future.succeededFuture();
    }
    if (questions.containsKey(key)) {
      return questions.get(key);
    }
    if (questions.size() >= MAX_OPEN_QUESTIONS && !byKey.containsKey(key)) {
      return Future.succeededFuture();
    }
    Promise<Void> updated = Promise.promise();
    questions.put(key, updated.future());
    owners
        .ask(owner, key)
        .onComplete(
            answer -> {
              if (answer.succeeded()) {
                unanswered.remove(key);
              } else {
                noteUnanswered(key);
              }
              // A logout at this node has withdrawn the question.
              if (questions.remove(key, updated.future()) && answer.succeeded()) {
                answer.result().ifPresentOrElse(facts -> keep(owner, key, facts), () -> drop(key));
              }
              updated.complete();
            });
    return updated.future();
  }

  private void noteUnanswered(String key) {
    unanswered.add(key);
    if (unanswered.size() > MAX_UNANSWERED) {
      unanswered.remove(unanswered.iterator().next());
    }
  }

  private void keep(String owner, String key, SessionFacts facts) {
    long nowMs = clock.nowMs();
    Copy copy = byKey.get(key);
    if (copy == null || !sessions.lasts(copy.session, nowMs)) {
      Session session = new Session(key, facts.principal(), facts.csrfToken(), nowMs);
      sessions.add(session, nowMs);
      byKey.values().removeIf(old -> !sessions.lasts(old.session, nowMs));
      copy = new Copy(owner, session, facts.page());
      byKey.put(key, copy);
    }
    copy.session.renew(facts.principal());
    copy.confirmedMs = nowMs;
  }

  private void drop(String key) {
    Optional.ofNullable(byKey.remove(key)).ifPresent(copy -> sessions.end(copy.session));
  }

  /** The session with this key, as far as the owner has confirmed it. */
  Optional<Session> use(String key) {
    Copy copy = byKey.get(key);
    if (copy == null) {
      return Optional.empty();
    }
    if (clock.nowMs() - copy.confirmedMs >= ASK_INTERVAL_MS) {
      var _ = ask(copy.owner, key);
    }
    return sessions
        .use(key, clock.nowMs())
        .filter(found -> clock.nowMs() - copy.confirmedMs < LEASE_MS);
  }

  Optional<PageAddress> pageOf(String key) {
    return Optional.ofNullable(byKey.get(key)).map(copy -> copy.page);
  }

  /** Ends the session here at once. Fails if the owner doesn't confirm the first call. */
  Future<?> end(String owner, String key, Ending ending) {
    questions.remove(key);
    drop(key);
    End end = new End(owner, key, ending, clock.nowMs());
    ends.put(key, end);
    if (ends.size() > MAX_UNANSWERED) {
      ends.remove(ends.keySet().iterator().next());
    }
    return tellOwner(end);
  }

  /** Repeats unconfirmed ends, because an open page at the owner would keep its session alive. */
  void onTick() {
    long nowMs = clock.nowMs();
    ends.values().removeIf(end -> nowMs - end.begunMs >= Sessions.LIFETIME_MS);
    for (End end : List.copyOf(ends.values())) {
      if (nowMs >= end.retryAtMs) {
        var _ = tellOwner(end);
      }
    }
  }

  private Future<?> tellOwner(End end) {
    end.retryAtMs = Long.MAX_VALUE;
    return owners
        .end(end.owner, end.key, end.ending)
        .onSuccess(confirmed -> ends.remove(end.key, end))
        .onFailure(cause -> end.retryAtMs = clock.nowMs() + RETRY_MS);
  }
}
