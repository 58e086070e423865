package io.gofka.log.segment;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RecentBytesTest {
  private final RecentBytes recent = new RecentBytes();

  @Test
  void onlyTheEndOfABurstIsRecent() {
    recent.onAppend(0, 0);
    recent.onAppend(RecentBytes.MAX_BYTES + 100, 1);
    assertFalse(recent.covers(99, 1));
    assertTrue(recent.covers(100, 1));
  }

  @Test
  void appendAfterAPauseDoesNotMakeOlderBytesRecent() {
    recent.onAppend(0, 0);
    recent.onAppend(100, RecentBytes.WINDOW_MS);
    assertFalse(recent.covers(0, RecentBytes.WINDOW_MS));
    assertTrue(recent.covers(100, RecentBytes.WINDOW_MS));
  }

  @Test
  void noByteIsRecentForLongerThanHalfAMinute() {
    for (int pauseMs : new int[] {100, 7_000, 14_000}) {
      var bytes = new RecentBytes();
      for (int appendMs = 0; appendMs < 100_000; appendMs += pauseMs) {
        bytes.onAppend(appendMs, appendMs); // A byte's position is the time of its write.
        for (int nowMs = appendMs; nowMs < appendMs + RecentBytes.WINDOW_MS; nowMs += 100) {
          assertTrue(bytes.covers(appendMs, nowMs));
          assertFalse(bytes.covers(nowMs - 30_000, nowMs), "at " + nowMs);
        }
      }
    }
  }
}
