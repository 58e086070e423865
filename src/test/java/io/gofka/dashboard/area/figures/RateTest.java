package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class RateTest {
  private final Rate rate = new Rate();

  @Test
  void growthIsMeasuredOverTheWholeTimeSinceTheLastRate() {
    assertEquals(0, rate.next(5_000, 100), "what was before isn't known");
    assertEquals(0, rate.next(5_300, 999));
    assertEquals(250, rate.next(5_500, 2_100));
    assertEquals(250, rate.next(9_999, 2_999), "a rate holds for about a second");
    assertEquals(0.3, rate.next(5_501, 5_433), "one more in 3333 ms");
  }

  @Test
  void rateIsLeftOutUntilItIsKnown() {
    assertEquals(Optional.empty(), rate.nextIfKnown(5_000, 0));
    assertEquals(Optional.of(0.0), rate.nextIfKnown(5_000, 1_000));
  }

  @Test
  void counterThatBeginsAgainDoesNotCountAsGrowth() {
    rate.next(1_000_000, 0);
    assertEquals(0, rate.next(10, 1_000));
    assertEquals(5, rate.next(15, 2_000));
  }
}
