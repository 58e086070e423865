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
  void joinedRangeExpiresWithItsOlderPart() {
    verified.add(0, 100, 0);
    verified.add(100, 200, VerifiedRanges.JOINED_MS - 1);
    assertFalse(verified.cover(0, 1, VerifiedRanges.VALID_MS));
  }

  @Test
  void rangesOfAFastReaderAllCountUntilTheyExpire() {
    int ranges = (int) VerifiedRanges.VALID_MS;
    for (int i = 0; i < ranges; i++) {
      verified.add(i * 100, (i + 1) * 100, i);
    }
    assertTrue(verified.cover(0, ranges * 100, ranges - 1));
  }

  @Test
  void newVerificationEndsTheEarlierVerificationOfItsBytesOnly() {
    verified.add(0, 100, 0);
    verified.begin(40, 60, 0);
    assertTrue(verified.cover(0, 40, 0));
    assertFalse(verified.cover(40, 41, 0));
    assertFalse(verified.cover(59, 60, 0));
    assertTrue(verified.cover(60, 100, 0));
  }

  @Test
  void verificationRunsUntilItEndsOrExpires() {
    Verification running = verified.begin(40, 60, 0);
    assertTrue(verified.isRunning(59, 100, 0));
    assertFalse(verified.isRunning(60, 100, 0));
    assertFalse(verified.isRunning(40, 60, VerifiedRanges.VALID_MS));
    verified.end(running);
    assertFalse(verified.isRunning(40, 60, 0));
  }

  @Test
  void verificationEndsNoOtherVerificationOfTheSameBytes() {
    Verification overtaken = verified.begin(40, 60, 0);
    verified.invalidate(0, 100);
    Verification second = verified.begin(40, 60, 0);
    Verification third = verified.begin(40, 60, 0);
    assertFalse(verified.end(overtaken));
    assertTrue(verified.end(second));
    assertTrue(verified.end(third));
  }

  @Test
  void resultLeavesOutTheBytesOfARunningVerification() {
    verified.begin(40, 60, 0);
    verified.add(0, 100, 0);
    assertTrue(verified.cover(0, 40, 0));
    assertFalse(verified.cover(40, 41, 0));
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
