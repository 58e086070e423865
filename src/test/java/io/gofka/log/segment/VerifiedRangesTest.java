package io.gofka.log.segment;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class VerifiedRangesTest {
  private final VerifiedRanges verified = new VerifiedRanges();

  @Test
  void adjacentRangesCoverTogetherInAnyOrder() {
    verified.add(200, 300, 0);
    verified.add(100, 200, 0);
    verified.add(301, 400, 0);
    assertTrue(verified.cover(150, 300, 0));
    assertFalse(verified.cover(150, 302, 0));
    assertFalse(verified.cover(99, 150, 0));
  }

  @Test
  void verificationExpires() {
    verified.add(0, 100, 0);
    assertTrue(verified.cover(0, 100, VerifiedRanges.VALID_MS - 1));
    assertFalse(verified.cover(0, 100, VerifiedRanges.VALID_MS));
  }

  @Test
  void removalLeavesWhatTheReaderNeedsNext() {
    verified.add(0, 100, 0);
    verified.remove(0, 40);
    assertFalse(verified.cover(39, 41, 0));
    assertTrue(verified.cover(40, 100, 0));
  }

  @Test
  void oldestRangeMakesRoom() {
    for (int i = 0; i <= VerifiedRanges.MAX_RANGES; i++) {
      verified.add(i * 1_000, i * 1_000 + 100, 0);
    }
    int newest = VerifiedRanges.MAX_RANGES * 1_000;
    assertFalse(verified.cover(0, 100, 0));
    assertTrue(verified.cover(1_000, 1_100, 0));
    assertTrue(verified.cover(newest, newest + 100, 0));
  }
}
