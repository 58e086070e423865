package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;

/**
 * The cores of leading and following, and the controllers' rules of who leads, under everything
 * that a network and processes do.
 */
class ReplicationSafetyTest {
  private static final Seeds SEEDS = Seeds.of(1, 150, 20);
  private static final int STEPS = 3_000;

  @Test
  void whatIsCommittedStaysWhateverHappens() {
    long committed = 0;
    long elections = 0;
    long joins = 0;
    for (long seed : SEEDS) {
      ReplicationWorld world = new ReplicationWorld(seed);
      try {
        world.run(STEPS);
        world.healAndSettle();
      } catch (RuntimeException | AssertionError found) {
        throw new AssertionError("seed " + seed + "\n" + world.story(), found);
      }
      committed += world.committed();
      elections += world.leaderEpoch();
      joins += world.joins();
    }
    if (SEEDS.isFullSample()) { // The runs must have come to where things can go wrong.
      assertTrue(
          committed > 20L * SEEDS.count(),
          "committed " + committed + ", elections " + elections + ", joins " + joins);
      assertTrue(elections > 5L * SEEDS.count(), "elections " + elections);
      assertTrue(joins > 2L * SEEDS.count(), "joins " + joins);
    }
  }

  @Test
  void equalSeedsAreEqualRuns() {
    ReplicationWorld one = new ReplicationWorld(7);
    ReplicationWorld other = new ReplicationWorld(7);
    one.run(STEPS);
    other.run(STEPS);
    assertEquals(one.story(), other.story());
  }
}
