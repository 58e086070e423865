package io.gofka.simulation.balancing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.Hunter;
import io.gofka.simulation.MutantHunt;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** See {@link BalancingSimulation}. */
class BalancingSimulationTest {
  private static final Seeds SEEDS = Seeds.of(5, 120, 20);

  @Test
  void clusterComesToRestAndNoMoveDoesHarm() {
    Map<String, Integer> reached = new TreeMap<>();
    for (Map<String, Integer> ofSeed : SEEDS.inParallel(BalancingSimulation::run)) {
      ofSeed.forEach((situation, times) -> reached.merge(situation, times, Integer::sum));
    }

    System.out.println("Balancing simulation: " + SEEDS.count() + " seeds, " + reached);
    if (SEEDS.isFullSample()) {
      assertEquals(Set.copyOf(BalancingSimulation.situations()), reached.keySet());
    }
  }

  @Test
  @InCi
  void someDeliberateBugsAreFound() {
    BalancingMutants.all().subList(0, 2).forEach(new MutantHunt(Hunter.BALANCING)::find);
  }
}
