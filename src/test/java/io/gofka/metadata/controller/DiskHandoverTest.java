package io.gofka.metadata.controller;

import static io.gofka.metadata.controller.DiskHandover.DELAY_MS;
import static io.gofka.metadata.controller.DiskHandover.PAUSE_MS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.DiskHealth;
import org.junit.jupiter.api.Test;

class DiskHandoverTest {
  private final DiskHandover handover = new DiskHandover();
  private long nowMs = 1_000_000;

  private void commitIn(long durationMs) {
    handover.onCommitted(nowMs, nowMs + durationMs);
    nowMs += durationMs;
  }

  private boolean handsOverAfter(long waitMs) {
    nowMs += waitMs;
    return handover.onTick(nowMs);
  }

  @Test
  void stalledControllerHandsOverWhenOtherVotersHaveCommittedQuickly() {
    handover.onDisk(DiskHealth.HUNG);
    assertFalse(handsOverAfter(PAUSE_MS));
    commitIn(5);
    assertFalse(handsOverAfter(DELAY_MS - 1));
    assertTrue(handsOverAfter(1));
  }

  @Test
  void controllerStaysWhenAllDisksCrawl() {
    handover.onDisk(DiskHealth.CRAWLING);
    commitIn(4_000);
    assertFalse(handsOverAfter(DELAY_MS));
  }

  @Test
  void controllerStaysWhenItsDiskIsNotOrNoLongerStalled() {
    handover.onDisk(DiskHealth.SLOW);
    commitIn(5);
    assertFalse(handsOverAfter(DELAY_MS));
    handover.onDisk(DiskHealth.HUNG);
    commitIn(5);
    handover.onDisk(DiskHealth.RECOVERING);
    assertFalse(handsOverAfter(DELAY_MS));
  }

  @Test
  void nextAttemptComesAMinuteLater() {
    handover.onDisk(DiskHealth.HUNG);
    commitIn(5);
    assertTrue(handsOverAfter(DELAY_MS));
    commitIn(5);
    assertFalse(handsOverAfter(PAUSE_MS));
    commitIn(5);
    assertTrue(handsOverAfter(DELAY_MS));
  }
}
