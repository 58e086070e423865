package io.gofka.dashboard.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FollowedNodeTest {
  private static final long START_MS = 10_000;
  private static final long AT_MS = 1_000_000;

  private final FollowedNode node = new FollowedNode(START_MS);

  private void whole(long number, JsonObject report, long nowMs) {
    assertTrue(node.asks(nowMs));
    node.onReport(number, true, report, nowMs, AT_MS + nowMs);
  }

  private void change(long number, JsonObject change, long nowMs) {
    assertTrue(node.asks(nowMs));
    node.onReport(number, false, change, nowMs, AT_MS + nowMs);
  }

  private static JsonObject report(int x, int y) {
    return new JsonObject().put("a", new JsonObject().put("x", x).put("y", y));
  }

  @Test
  void changeIsAppliedToTheReportBefore() {
    whole(1, report(1, 1), START_MS);
    change(2, new JsonObject().put("a", new JsonObject().put("y", 2)), START_MS + 250);
    assertEquals(report(1, 2), node.report().json());
    assertEquals(2, node.known());
    assertEquals(AT_MS + START_MS + 250, node.heardAtMs());
  }

  @Test
  void onlyOneReportIsAskedForAtATime() {
    assertTrue(node.asks(START_MS));
    assertFalse(node.asks(START_MS + 10_000));
  }

  @Test
  void nodeIsLostAfterTwoSecondsWithoutNewsAndKeepsItsLastReport() {
    whole(1, report(1, 1), START_MS);
    assertEquals(Optional.empty(), node.lost(START_MS + 1_999));
    assertEquals(
        Optional.of(new NoReport(NoReport.Kind.LATE, "it doesn't answer")),
        node.lost(START_MS + 2_000));
    assertEquals(report(1, 1), node.report().json());
    assertEquals(AT_MS + START_MS, node.heardAtMs());
  }

  @Test
  void nodeIsNotLostWhileItsFirstReportIsOnTheWay() {
    assertEquals(Optional.empty(), node.lost(START_MS + 1_999));
    assertTrue(node.lost(START_MS + 2_000).isPresent());
    assertEquals(0, node.heardAtMs());
  }

  @Test
  void endedProcessIsLostAtOnceAndItsSuccessorComesBackByItself() {
    whole(1, report(1, 1), START_MS);
    assertTrue(node.asks(START_MS + 1));
    node.onFailure(
        NoReport.of(new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "its process has ended")),
        START_MS + 1);
    assertEquals(
        Optional.of(new NoReport(NoReport.Kind.GONE, "its process has ended")),
        node.lost(START_MS + 1));

    assertFalse(node.asks(START_MS + 250));
    assertEquals(0, node.known());
    whole(1, report(5, 5), START_MS + 251);
    assertEquals(Optional.empty(), node.lost(START_MS + 252));
    assertEquals(report(5, 5), node.report().json());
  }

  @Test
  void brokenConnectionIsNoLossWhenReportsGoOnInTime() {
    whole(1, report(1, 1), START_MS);
    assertTrue(node.asks(START_MS + 1));
    node.onFailure(
        NoReport.of(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "the connection broke")),
        START_MS + 1);
    assertEquals(Optional.empty(), node.lost(START_MS + 1_000));
    assertEquals(
        Optional.of(new NoReport(NoReport.Kind.LATE, "the connection broke")),
        node.lost(START_MS + 2_000));
  }

  @Test
  void triesGoOnForEverAtLeastOnceASecond() {
    long nowMs = START_MS;
    for (int i = 0; i < 100; i++) {
      assertTrue(node.asks(nowMs));
      node.onFailure(
          NoReport.of(new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "its process has ended")),
          nowMs);
      nowMs += 1_000;
    }
  }

  @Test
  void missingReportMakesTheNextOneWhole() {
    whole(1, report(1, 1), START_MS);
    change(3, new JsonObject().put("a", new JsonObject().put("y", 3)), START_MS + 250);
    assertEquals(report(1, 1), node.report().json());
    assertEquals(0, node.known());
    whole(4, report(1, 3), START_MS + 500);
    assertEquals(report(1, 3), node.report().json());
  }

  @Test
  void repeatedChangeIsNotAppliedTwice() {
    whole(2, report(1, 1), START_MS);
    change(2, new JsonObject().putNull("a"), START_MS + 250);
    assertEquals(report(1, 1), node.report().json());
    assertEquals(0, node.known());
  }
}
