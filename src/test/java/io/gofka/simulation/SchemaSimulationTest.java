package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.SchemaSimulation.Result;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Whole clusters with their schema registries: see {@link SchemaWorkload}. */
@ExtendWith(QuietLogs.class)
class SchemaSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 8, 20);

  @Test
  void idNeverMeansTwoSchemasAndEveryBrokerSeesWhatIsAcknowledged() {

    List<Result> results = SeedResult.checkAll(SEEDS, SchemaSimulation::run);

    int numChecks = results.stream().mapToInt(Result::numChecks).sum();
    System.out.printf("Schema simulation: %d seeds, %d checks%n", SEEDS.count(), numChecks);
    if (SEEDS.isFullSample()) {
      assertTrue(numChecks > 30 * SEEDS.count(), "hardly anything was checked");
    }
  }

  @Test
  @InCi
  void sameSeedIsTheSameRun() {
    Result plain = SchemaSimulation.run(1, false);
    Result traced = SchemaSimulation.run(1, true);
    assertEquals(plain.hash(), traced.hash());
    assertEquals(plain.numChecks(), traced.numChecks());
    assertEquals(plain.violation(), traced.violation());
  }

  @Test
  @InLongRuns
  void changeThatIsAppendedAtAnyOffsetIsFound() {
    String finding = new MutantHunt(Hunter.SCHEMAS).find(SchemaMutants.all().get(0));

    assertTrue(finding.startsWith("an id never means two schemas"), finding);
  }
}
