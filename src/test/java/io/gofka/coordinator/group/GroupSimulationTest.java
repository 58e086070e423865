package io.gofka.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import org.junit.jupiter.api.Test;

class GroupSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 75, 15);

  @Test
  void groupKeepsItsPromisesWhateverFails() {
    int generations = 0;
    int acknowledged = 0;
    int refused = 0;
    for (long seed : SEEDS) {
      GroupSimulation.Outcome outcome = new GroupSimulation(seed).run();
      generations += outcome.generations();
      acknowledged += outcome.acknowledgedCommits();
      refused += outcome.refusedCommits();
    }
    if (SEEDS.isFullSample()) {
      // A world in which nothing happens keeps every promise.
      assertTrue(generations > 5 * SEEDS.count(), generations + " generations");
      assertTrue(acknowledged > 100 * SEEDS.count(), acknowledged + " commits");
      assertTrue(refused > SEEDS.count(), refused + " refused commits");
    }
  }
}
