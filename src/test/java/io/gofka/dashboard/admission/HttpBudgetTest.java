package io.gofka.dashboard.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.call.Refused;
import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HttpBudgetTest {
  private static final long LIMIT_BYTES = 16 << 20;

  private final HttpBudget budget = new HttpBudget(LIMIT_BYTES);

  private long takeAll(String user) {
    Claim claim = new Claim(budget, user);
    long bytes = 0;
    while (claim.trySet(bytes + 1_024)) {
      bytes += 1_024;
    }
    return bytes;
  }

  @Test
  void eachGreedyUserLeavesRoomForTheNextUser() {
    assertEquals(LIMIT_BYTES / 2, takeAll("ann"));
    assertEquals(LIMIT_BYTES / 4, takeAll("bob"));
    assertEquals(LIMIT_BYTES / 8, takeAll("eve"));
    assertFalse(budget.hasRoom("ann", 1));
  }

  @Test
  void claimThatIsHandedOverOutlivesItsRequest() {
    Claim ofRequest = new Claim(budget, "ann");
    ofRequest.grow(1_000);
    Claim ofRecords = ofRequest.handOver();

    ofRequest.release();
    assertEquals(1_000, budget.usedBytes());
    ofRecords.release();
    assertEquals(0, budget.usedBytes());
  }

  @ParameterizedTest
  @EnumSource
  void largestBodyFitsIntoASmallBudgetBesideAnOpenPageAndAGreedyUser(RequestKind kind) {
    takeAll("eve");
    budget.add("ann", 256 << 10);

    assertTrue(budget.hasRoom("ann", kind.bytesFor(kind.maxBodyBytes(), budget)));
  }

  @Test
  void textWithManyCommasCostsMoreButFits() {
    Buffer body = Buffer.buffer("[\"\\\"" + "0,".repeat(300_000) + "\"]");

    long bytes = RequestKind.CALL.bytesFor(body, budget);
    assertTrue(bytes > RequestKind.CALL.bytesFor(body.length(), budget));
    assertTrue(budget.hasRoom("ann", bytes));
  }

  @Test
  void bodyWhoseValuesCanNeverFitIsTooLargeUnlessItIsNotParsed() {
    Buffer body = Buffer.buffer("[" + "{},".repeat(300_000) + "{}]");

    Refused refused = assertThrows(Refused.class, () -> RequestKind.CALL.bytesFor(body, budget));
    assertEquals(Refused.Kind.TOO_LARGE, refused.kind());
    assertTrue(budget.hasRoom("ann", RequestKind.RECORDS.bytesFor(body, budget)));
  }
}
