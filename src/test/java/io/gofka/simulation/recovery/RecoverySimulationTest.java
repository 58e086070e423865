package io.gofka.simulation.recovery;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.QuietLogs;
import io.gofka.support.Seeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** See {@link RecoverySimulation}. */
@ExtendWith(QuietLogs.class)
class RecoverySimulationTest {
  private static final Seeds SEEDS = Seeds.of(5, 150, 60);

  @Test
  void nothingAcknowledgedIsLostAndNoNumberIsGivenTwice() {
    Map<String, Integer> reached = new TreeMap<>();
    SEEDS
        .inParallel(RecoverySimulation::run)
        .forEach(
            ofSeed ->
                ofSeed.forEach(
                    (situation, times) -> reached.merge(situation, times, Integer::sum)));

    System.out.println("Recovery simulation: " + SEEDS.count() + " seeds, " + reached);
    if (SEEDS.isFullSample()) {
      for (String situation :
          List.of(
              "records",
              "killed",
              "backup",
              "rolled back",
              "lost folders",
              "SET_ASIDE",
              "from log",
              "from copy",
              "from export",
              "UNKNOWN_TOPICS",
              "REPLACED_TOPICS",
              "GROWN_TOPICS",
              "CHANGED_REPLICAS",
              "DIVERGED_LOGS",
              "RECORDS_AT_RISK")) {
        assertTrue(reached.getOrDefault(situation, 0) > 0, "no seed has reached: " + situation);
      }
    }
  }
}
