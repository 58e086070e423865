package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.TestRun;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The simulation would find bugs: each of the mutants is found within {@link MutationProof#SEEDS}
 * seeds. Since that takes minutes, CI hunts for a sample, and the long run for all.
 */
@ExtendWith(QuietLogs.class)
class MutationTest {
  private static final int SAMPLE = 1;

  @Test
  void everyMutantStillFitsTheCode() {
    List<Mutant> mutants = MutationProof.all();
    assertTrue(mutants.size() >= 30, mutants.size() + " mutants");
    mutants.forEach(Mutant::source);
    assertEquals(mutants.size(), mutants.stream().map(Mutant::bug).distinct().count());
  }

  @Test
  @InCi
  void mutantsAreFound() {
    boolean all = TestRun.CURRENT == TestRun.LONG;
    List<Mutant> hunted =
        all
            ? MutationProof.all()
            : Stream.of(
                    ReplicationMutants.COMMITTING,
                    CompactionMutants.all(),
                    FormationMutants.all(),
                    MirrorMutants.all(),
                    TierMutants.all())
                .flatMap(mutants -> mutants.stream().limit(SAMPLE))
                .toList();
    List<MutationProof.Outcome> outcomes = MutationProof.hunt(hunted);
    outcomes.forEach(System.out::println);
    List<String> missed =
        outcomes.stream().filter(o -> !o.found()).map(o -> o.mutant().bug()).toList();
    assertEquals(List.of(), missed);
  }
}
