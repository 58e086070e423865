package io.gofka.broker.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LatenciesTest {
  private final Latencies latencies = new Latencies();

  private void add(int requests, double ms) {
    for (int i = 0; i < requests; i++) {
      latencies.add((long) (ms * 1e6));
    }
  }

  @Test
  void shareOfTheRequestsIsAnsweredWithinThatTime() {
    add(98, 0.5);
    add(2, 40);
    assertEquals(0.5, latencies.withinMs(0.5), 0.5 / 8);
    assertEquals(0.5, latencies.withinMs(0.98), 0.5 / 8);
    assertEquals(40, latencies.withinMs(0.99), 40.0 / 8);
  }

  @Test
  void everyTimeIsRightToAnEighth() {
    for (double ms = 0.009; ms < 100_000; ms *= 1.07) {
      Latencies one = new Latencies();
      one.add((long) (ms * 1e6));
      double shown = one.withinMs(0.5);
      assertTrue(shown >= ms * 0.999 && shown <= ms * 1.126, ms + " is shown as " + shown);
    }
  }

  @Test
  void extremeTimesAreCounted() {
    latencies.add(-1); // The clock of another processor may be behind.
    latencies.add(0);
    latencies.add(Long.MAX_VALUE);
    assertEquals(3, latencies.count());
    assertEquals(0.001, latencies.withinMs(0.5));
    assertTrue(latencies.withinMs(1) > 60_000);
    assertEquals(0, new Latencies().withinMs(0.99));
  }

  @Test
  void onlyNewOnesRemainWhenEarlierOnesAreSubtracted() {
    add(1_000, 100);
    Latencies before = latencies.copy();
    add(10, 2);
    Latencies added = latencies.since(before);
    assertEquals(10, added.count());
    assertEquals(2, added.withinMs(1), 0.25);
    assertEquals(20, added.plus(added).count());
  }
}
