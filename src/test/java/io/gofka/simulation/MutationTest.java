package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The simulation would find bugs: each of the mutants is found within {@link MutationProof#SEEDS}
 * seeds. Since that takes minutes, only the long run hunts for them.
 */
@ExtendWith(QuietLogs.class)
class MutationTest {

  @Test
  void everyMutantStillFitsTheCode() {
    List<Mutant> mutants = MutationProof.all();
    assertTrue(mutants.size() >= 30, mutants.size() + " mutants");
    mutants.forEach(Mutant::source);
    assertEquals(mutants.size(), mutants.stream().map(Mutant::bug).distinct().count());
  }

  @Test
  @InLongRuns
  void mutantsAreFound() {
    List<MutationProof.Outcome> outcomes = MutationProof.hunt(MutationProof.all());
    outcomes.forEach(System.out::println);
    List<String> missed =
        outcomes.stream().filter(o -> !o.found()).map(o -> o.mutant().bug()).toList();
    assertEquals(List.of(), missed);
  }
}
