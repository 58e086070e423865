package io.gofka.simulation;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.QuietRecovery;
import io.gofka.support.InLongRuns;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulations find deliberate bugs. The options are in docs/testing.md. Hunts run tests with
 * {@link QuietRecovery} at the same time, so only this class can restore the level of their logger.
 */
@ExtendWith({QuietLogs.class, QuietRecovery.class})
class MutationTest {
  private static final Pattern CHOSEN = Pattern.compile(System.getProperty("gofka.mutants", ""));

  private final List<Mutant> mutants =
      Stream.of(Hunter.values()).flatMap(hunter -> hunter.mutants().stream()).toList();

  @Test
  void everyMutantStillFitsTheCode() {
    assertTrue(mutants.size() >= 30, mutants.size() + " mutants");
    mutants.forEach(Mutant::source);
    assertEquals(mutants.size(), mutants.stream().map(Mutant::bug).distinct().count());
  }

  @Test
  void everyMutantHasAStoredSeed() {
    Set<String> stored = MutantSeeds.read().keySet();
    if (!Boolean.getBoolean("gofka.rewrite")) {
      assertEquals(
          List.of(),
          mutants.stream().map(Mutant::bug).filter(bug -> !stored.contains(bug)).toList(),
          "store their seeds: see \"Mutants\" in docs/testing.md");
    }
  }

  @ParameterizedTest
  @MethodSource("hunters")
  @InLongRuns
  void mutantsAreFound(Hunter hunter) {
    var hunt = new MutantHunt(hunter);
    assertAll(chosenMutants(hunter).parallelStream().map(mutant -> () -> hunt.find(mutant)));
  }

  static List<Hunter> hunters() {
    List<Hunter> hunters =
        Stream.of(Hunter.values()).filter(hunter -> !chosenMutants(hunter).isEmpty()).toList();
    assertFalse(hunters.isEmpty(), "gofka.mutants matches no simulation and no bug: " + CHOSEN);
    return hunters;
  }

  private static List<Mutant> chosenMutants(Hunter hunter) {
    return hunter.mutants().stream()
        .filter(mutant -> CHOSEN.matcher(hunter + " " + mutant.bug()).find())
        .toList();
  }
}
