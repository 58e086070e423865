package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.SchemaSimulation.Result;
import io.gofka.support.Amount;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whole clusters with their schema registries: see {@link SchemaWorkload}. */
@ExtendWith(QuietLogs.class)
class SchemaSimulationTest {
  private static final int SEEDS = Amount.of("gofka.sim.seeds", 8, 1_000);

  @Test
  void idNeverMeansTwoSchemasAndEveryBrokerSeesWhatIsAcknowledged() {
    long from = Long.getLong("gofka.sim.from", 0);

    List<Result> results =
        LongStream.range(from, from + SEEDS)
            .parallel()
            .mapToObj(seed -> SchemaSimulation.run(seed, false))
            .toList();

    assertEquals(
        List.of(),
        results.stream().map(Result::finding).filter(found -> !found.isEmpty()).toList());
    int numChecks = results.stream().mapToInt(Result::numChecks).sum();
    System.out.printf("Schema simulation: %d seeds, %d checks%n", SEEDS, numChecks);
    assertTrue(numChecks > 30 * SEEDS, "hardly anything was checked");
  }

  @Test
  void sameSeedIsTheSameRun() {
    assertEquals(SchemaSimulation.run(1, false), SchemaSimulation.run(1, true));
  }

  @Test
  void changeThatIsAppendedAtAnyOffsetIsFound() {
    String finding = MutationProof.hunt(SchemaMutants.all().get(0)).finding();

    assertTrue(finding.startsWith("seed"), finding);
  }

  /** Replay: a failure has the trace of what happened last. */
  @Test
  @EnabledIfSystemProperty(named = "gofka.sim.seed", matches = "-?[0-9]+")
  void seedFromTheCommandLine() {
    assertEquals("", SchemaSimulation.run(Long.getLong("gofka.sim.seed"), true).finding());
  }
}
