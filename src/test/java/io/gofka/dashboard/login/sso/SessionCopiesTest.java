package io.gofka.dashboard.login.sso;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.dashboard.login.Session;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SessionCopiesTest {
  private static final Principal ALICE = new Principal("User", "alice");

  private final TestClock clock = new TestClock();
  private final List<Promise<Optional<SessionFacts>>> questions = new ArrayList<>();

  private final SessionCopies copies =
      new SessionCopies(
          new Owners() {
            @Override
            public Future<Optional<SessionFacts>> ask(String owner, String key) {
              questions.add(Promise.promise());
              return last().future();
            }

            @Override
            public Future<?> end(String owner, String key) {
              return Future.succeededFuture();
            }
          },
          clock);

  private Promise<Optional<SessionFacts>> last() {
    return questions.get(questions.size() - 1);
  }

  private void confirm(Principal principal) {
    var page = new PageAddress("https://gofka.example", "/kafka");
    var facts = Optional.of(new SessionFacts(principal, "csrf", page));
    last().complete(SessionFacts.read(SessionFacts.write(facts)));
  }

  private Future<Void> request() {
    return copies.update("owner", "key");
  }

  private Session known() {
    request();
    confirm(ALICE);
    return copies.use("key").orElseThrow();
  }

  @Test
  void openPageLearnsOfNewGroupsAndOfTheEnd() {
    Session session = known();
    clock.nowMs += SessionCopies.ASK_INTERVAL_MS;
    copies.use("key");
    Principal moved = ALICE.withTokenGroups(Set.of("shipping"));
    confirm(moved);
    assertSame(session, copies.use("key").orElseThrow());
    assertEquals(moved, session.principal());

    clock.nowMs += SessionCopies.ASK_INTERVAL_MS;
    copies.use("key");
    last().complete(Optional.empty());
    assertEquals(Optional.empty(), copies.use("key"));
  }

  @Test
  void lastAnswerOfASilentOwnerCountsOnlyDuringTheLease() {
    known();
    Future<Void> first = request();
    assertFalse(first.isComplete());
    last().fail("timeout");
    assertTrue(first.succeeded());
    assertTrue(request().succeeded(), "later requests don't wait");

    clock.nowMs = SessionCopies.LEASE_MS - 1;
    assertTrue(copies.use("key").isPresent());
    clock.nowMs++;
    assertEquals(Optional.empty(), copies.use("key"));

    confirm(ALICE);
    assertTrue(copies.use("key").isPresent());
    assertFalse(request().isComplete());
  }

  @Test
  void newSessionWaitsForAnOwnerThatWasSilent() {
    request();
    last().fail("timeout");
    assertFalse(copies.update("owner", "new key").isComplete());
  }

  @Test
  void lateAnswerDoesNotUndoALogout() {
    known();
    request();
    copies.end("owner", "key");
    confirm(ALICE);
    assertEquals(Optional.empty(), copies.use("key"));
  }

  @Test
  void guessedCookiesCauseBoundedCallsAndDoNotDelayKnownSessions() {
    known();
    questions.clear();
    for (int guess = 0; guess < 2 * SessionCopies.MAX_OPEN_QUESTIONS; guess++) {
      copies.update("owner", "guess " + guess);
    }
    assertEquals(SessionCopies.MAX_OPEN_QUESTIONS, questions.size());
    request();
    request();
    assertEquals(SessionCopies.MAX_OPEN_QUESTIONS + 1, questions.size());
  }
}
