package io.gofka.chaos.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LatenciesTest {
  private final Latencies latencies = new Latencies();

  @Test
  void oneOfAHundredMayBeSlower() {
    assertEquals(0, latencies.p99(5_000));
    for (int i = 0; i < 1_000; i++) {
      latencies.add(5, 5_000);
    }
    latencies.add(900, 5_000);
    assertEquals(5, latencies.p99(5_100));
    for (int i = 0; i < 20; i++) {
      latencies.add(900, 5_200);
    }
    assertTrue(latencies.p99(5_300) > 800);
    assertTrue(latencies.p99(6_200) > 800, "The last second counts, too.");
    assertEquals(0, latencies.p99(9_000));
  }
}
