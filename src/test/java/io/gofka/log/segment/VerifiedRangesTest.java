package io.gofka.log.segment;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VerifiedRangesTest {
  private final VerifiedRanges verified = new VerifiedRanges();

  @ParameterizedTest
  @ValueSource(ints = {0, 1_500, 100_000})
  void newRangeIsKeptThoughItIsTheSmallest(int position) {
    for (int i = 1; i <= VerifiedRanges.MAX_RANGES; i++) {
      verified.add(i * 1_000, i * 1_000 + (i == 5 ? 50 : 100));
    }
    verified.add(position, position + 10);
    assertTrue(verified.cover(position, position + 10));
    assertFalse(verified.cover(5_000, 5_050));
    assertTrue(verified.cover(1_000, 1_100));
  }
}
