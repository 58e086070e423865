package io.gofka.metadata.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LastAdviceTest {
  private final LastAdvice advice = new LastAdvice();

  @Test
  void hookAndSignalTogetherWaitNoLongerThanTheHookWasTold() {
    advice.onAnswered(240_000, 100_000);
    assertEquals(139_000, advice.timeLeftMs(101_000));
    advice.onAnswered(240_000, 240_000);
    assertEquals(0, advice.timeLeftMs(240_500));
  }

  @Test
  void anotherCallerDoesNotShortenTheWait() {
    advice.onAnswered(240_000, 0);
    advice.onAnswered(1_000, 100);
    assertEquals(239_800, advice.timeLeftMs(200));
  }
}
