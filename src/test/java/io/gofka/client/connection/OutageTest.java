package io.gofka.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutageTest {
  private static final String REFUSED = "broker-1:9092: connection refused";
  private static final Optional<String> WARNING =
      Optional.of("No broker can be reached; trying again. Last problem: " + REFUSED);

  private final Outage outage = new Outage();

  @Test
  void outageIsLoggedAfterSomeSecondsThenOnceAMinute() {
    assertEquals(Optional.empty(), outage.onFailed(REFUSED, 0));
    assertEquals(Optional.empty(), outage.onFailed(REFUSED, Outage.PATIENCE_MS - 1));
    assertEquals(WARNING, outage.onFailed(REFUSED, Outage.PATIENCE_MS));
    long nextMs = Outage.PATIENCE_MS + Outage.PAUSE_MS;
    assertEquals(Optional.empty(), outage.onFailed(REFUSED, nextMs - 1));
    assertEquals(WARNING, outage.onFailed(REFUSED, nextMs));
  }

  @Test
  void endIsLoggedOnceWhenTheOutageWas() {
    outage.onFailed(REFUSED, 0);
    outage.onFailed(REFUSED, Outage.PATIENCE_MS);
    assertTrue(outage.onAnswered().isPresent());
    assertEquals(Optional.empty(), outage.onAnswered());
  }

  @Test
  void afterBeingTurnedAwayOnlyAnAnswerEndsTheOutage() {
    outage.onTurnedAway(REFUSED, 0);
    outage.onOpened();
    assertEquals(WARNING, outage.onTurnedAway(REFUSED, Outage.PATIENCE_MS));
    assertEquals(Optional.empty(), outage.onOpened());
    assertTrue(outage.onAnswered().isPresent());
    outage.onFailed(REFUSED, 0);
    outage.onFailed(REFUSED, Outage.PATIENCE_MS);
    assertTrue(outage.onOpened().isPresent());
  }

  @Test
  void shortRestartIsNotLogged() {
    outage.onFailed(REFUSED, 0);
    assertEquals(Optional.empty(), outage.onAnswered());
    assertEquals(Optional.empty(), outage.onFailed(REFUSED, Outage.PATIENCE_MS));
  }
}
