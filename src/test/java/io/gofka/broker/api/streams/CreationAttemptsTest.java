package io.gofka.broker.api.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CreationAttemptsTest {
  private final CreationAttempts attempts = new CreationAttempts();

  @Test
  void nextAttemptBeginsOnlyAPauseAfterTheLastOneHasEnded() {
    assertTrue(attempts.isDue("t", 0));
    attempts.onBegun("t");
    assertFalse(attempts.isDue("t", 60_000));
    attempts.onEnded("t", Optional.empty(), 60_000);
    assertFalse(attempts.isDue("t", 60_000 + CreationAttempts.PAUSE_MS - 1));
    assertTrue(attempts.isDue("t", 60_000 + CreationAttempts.PAUSE_MS));
  }

  @Test
  void failureIsKnownUntilAnAttemptSucceeds() {
    attempts.onEnded("t", Optional.of("too few brokers"), 0);
    attempts.onBegun("t");
    assertEquals(Optional.of("too few brokers"), attempts.failure("t"));
    attempts.onEnded("t", Optional.empty(), 0);
    assertEquals(Optional.empty(), attempts.failure("t"));
  }

  @Test
  void oldestAttemptIsForgottenAboveTheLimit() {
    IntStream.rangeClosed(0, CreationAttempts.MAX_TOPICS).forEach(i -> attempts.onBegun("t" + i));
    assertTrue(attempts.isDue("t0", 0));
    assertFalse(attempts.isDue("t1", 0));
  }
}
