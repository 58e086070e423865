package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.simulation.ReplicationSimulation.Result;
import io.gofka.support.Amount;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Whole clusters among faults: see {@link ReplicationSimulation}. A seed that fails is printed with
 * the command that repeats it.
 */
@ExtendWith(QuietLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicationSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 24, 110);
  private static final int SEEDS_RUN_TWICE = Amount.rounds(4, 8);

  @Test
  @Order(1)
  void noSeedBreaksAPromiseAndAllReplicasAreEqualAfterHealing() {
    List<Result> results = SeedResult.checkAll(SEEDS, ReplicationSimulation::run);
    long acknowledged = results.stream().mapToLong(Result::acknowledged).sum();
    long read = results.stream().mapToLong(Result::read).sum();
    long commits = results.stream().mapToLong(Result::commits).sum();
    long toldWithoutController = results.stream().mapToLong(Result::toldWithoutController).sum();
    System.out.printf(
        "Replication simulation: %,d seeds, %,.1f virtual hours, %,d events, %,d batches"
            + " acknowledged, %,d read, %,d offsets committed%n",
        SEEDS.count(),
        results.stream().mapToLong(Result::virtualMicros).sum() / 3.6e9,
        results.stream().mapToLong(Result::events).sum(),
        acknowledged,
        read,
        commits);
    if (SEEDS.isFullSample()) {
      assertTrue(acknowledged > 200L * SEEDS.count(), "hardly anything was written");
      assertTrue(read > 200L * SEEDS.count(), "hardly anything was read");
      assertTrue(commits > 50L * SEEDS.count(), "hardly any offset was committed");
      assertTrue(toldWithoutController > SEEDS.count() / 5, "groups need the controllers");
    }
  }

  @Test
  @InCi
  void seedsThatFailedOnceDoSoNoMore() {
    SeedResult.checkAll(
        Seeds.kept("first-batch-seeds.txt"), ReplicationSimulation::runWithShortLivedProducers);
  }

  @Test
  @InCi
  void noBatchOvertakesItsProducersFirstBatch() {
    SeedResult.checkAll(Seeds.of(1, 4, 30), ReplicationSimulation::runWithShortLivedProducers);
  }

  @Test
  void rareSequencesOfFaultsBreakNoPromise() {
    int sequences = FaultSequence.count();
    SeedResult.checkAll(Seeds.of(sequences, 3 * sequences, 30), FaultSequence::run);
  }

  @Test
  @Order(2)
  @InLongRuns
  void sameSeedIsTheSameRun() {
    LongStream.range(0, SEEDS_RUN_TWICE)
        .parallel()
        .forEach(
            seed ->
                assertEquals(
                    ReplicationSimulation.run(seed, false).hash(),
                    ReplicationSimulation.run(seed, seed % 20 == 0).hash(),
                    () -> "seed " + seed));
  }
}
