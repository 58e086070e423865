package io.gofka.dashboard.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.vertx.core.Future;
import org.junit.jupiter.api.Test;

class ClientAnswersTest {
  private static Throwable failure(Throwable cause) {
    return new ClientAnswers(caller -> Future.failedFuture(cause))
        .change(null, "Nothing was deleted.", kafka -> kafka.admin().topics())
        .cause();
  }

  private static String answer(Throwable cause) {
    Refused refused = (Refused) failure(cause);
    return refused.kind().status() + " " + refused.code() + " " + refused.getMessage();
  }

  @Test
  void unknownOutcomeIsNotReportedAsUndone() {
    String text = " Nobody knows whether this was done. Too late. Look before you repeat it.";
    assertEquals(
        "504 NO_ANSWER" + text, answer(new GofkaException.Unavailable("too late", null, true)));
    assertEquals(
        "504 NO_ANSWER" + text,
        answer(new ClientException(ClientException.Kind.TIMED_OUT, "too late")));
    assertEquals(
        "504 REQUEST_TIMED_OUT" + text,
        answer(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "too late")));
  }

  @Test
  void questionWithoutAnAnswerHasChangedNothing() {
    var late = new GofkaException.Unavailable("too late", null, true);
    Refused refused =
        (Refused)
            new ClientAnswers(caller -> Future.failedFuture(late))
                .ask(null, "It can't be shown.", kafka -> kafka.admin().topics())
                .cause();
    assertEquals(
        "503 UNAVAILABLE It can't be shown. Too late.",
        refused.kind().status() + " " + refused.code() + " " + refused.getMessage());
  }

  @Test
  void unavailableClusterIsNoConflict() {
    assertEquals(
        "503 UNAVAILABLE Nothing was deleted. No broker.",
        answer(new GofkaException.Unavailable("no broker", null, false)));
  }

  @Test
  void refusalKeepsKafkasErrorCode() {
    assertEquals(
        "409 NON_EMPTY_GROUP Nothing was deleted. It has members.",
        answer(new GofkaException.Refused("it has members", "NON_EMPTY_GROUP")));
    assertEquals(
        "403 GROUP_AUTHORIZATION_FAILED Nothing was deleted. Denied.",
        answer(new ApiException(ErrorCode.GROUP_AUTHORIZATION_FAILED, "denied")));
  }

  @Test
  void missingOrInvalidSubjectOfACommandIsAConflict() {
    assertEquals(
        "409 GROUP_ID_NOT_FOUND Nothing was deleted. No group.",
        answer(new GofkaException.Refused("no group", "GROUP_ID_NOT_FOUND")));
    assertEquals(
        "409 INVALID_CONFIG Nothing was deleted. Too low.",
        answer(new ApiException(ErrorCode.INVALID_CONFIG, "too low")));
    assertEquals(
        "409 CONFLICT Nothing was deleted. No name.",
        answer(new IllegalArgumentException("no name")));
  }

  @Test
  void bugStaysAsItIsForTheLog() {
    Throwable bug = new IllegalStateException();
    assertSame(bug, failure(bug));
  }
}
