package io.gofka.metadata.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.command.AskToStop.Answer;
import org.junit.jupiter.api.Test;

class StopWaitTest {
  private static final long START_MS = 50_000;

  private final StopWait wait = new StopWait();

  private Answer silence(long nowMs) {
    return wait.onFailure("none", nowMs, nowMs);
  }

  @Test
  void withoutAnActiveControllerTheNodeWaitsForALimitedTime() {
    assertEquals(new Answer("no active controller answers: none"), silence(START_MS));
    assertTrue(!silence(START_MS + StopWait.NO_CONTROLLER_MS - 1).mayStop());
    assertTrue(silence(START_MS + StopWait.NO_CONTROLLER_MS).mayStop());
  }

  @Test
  void answerInBetweenBeginsThatTimeAnew() {
    silence(START_MS);
    Answer busy = new Answer("another node is stopping");
    assertEquals(busy, wait.onAnswer(busy));
    assertTrue(!silence(START_MS + StopWait.NO_CONTROLLER_MS).mayStop());
  }
}
