package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedsTest {
  private final Properties givenOptions = new Properties();

  @BeforeEach
  void clearOptions() {
    for (String name : List.of(Seeds.SEED, Seeds.COUNT, Seeds.FROM, Seeds.MINUTES)) {
      Optional.ofNullable(System.clearProperty(name))
          .ifPresent(value -> givenOptions.setProperty(name, value));
    }
    System.setProperty(Seeds.MINUTES, "0");
  }

  @AfterEach
  void restoreOptions() {
    List.of(Seeds.SEED, Seeds.COUNT, Seeds.FROM, Seeds.MINUTES).forEach(System::clearProperty);
    System.getProperties().putAll(givenOptions);
  }

  private static List<Long> list(Seeds seeds) {
    return seeds.inParallel(seed -> seed);
  }

  @Test
  void withoutOptionsTheTestChoosesItsSeeds() {
    assertEquals(List.of(0L, 1L), list(Seeds.of(2, 2, 2)));
    assertEquals(List.of(1L, 2L), list(Seeds.of(2, 2, 2).from(1)));
    assertEquals(Amount.includesAllTests(), Seeds.of(1, 2, 3).isFullSample());
    assertEquals(Amount.includesAllTests() ? 9 : Amount.of(2, 3, 9), Seeds.of(2, 9, 3).count());
    assertEquals(TestRun.CURRENT != TestRun.LONG, Seeds.singleOrNewInLongRuns(5) == 5);
  }

  @Test
  void optionsSetTheNumberAndTheFirstSeed() {
    System.setProperty(Seeds.COUNT, "2");
    System.setProperty(Seeds.FROM, "40");
    assertEquals(List.of(40L, 41L), list(Seeds.of(1, 5, 9).from(1)));
    assertEquals(List.of(7L), list(Seeds.exactly(LongStream.of(7))));
  }

  /** The seeds of a loop in which each seed takes a second. */
  private static List<Long> atOnePerSecond(Seeds seeds) {
    List<Long> taken = new ArrayList<>();
    seeds.stream(() -> taken.size() * 1_000_000_000L)
        .iterator()
        .forEachRemaining((long seed) -> taken.add(seed));
    return taken;
  }

  private static void multiplyBudgetBy(int factor) {
    System.setProperty(Seeds.MINUTES, String.valueOf(factor * Seeds.DEFAULT_MINUTES));
  }

  @Test
  void newSeedsFollowTheFixedSeedsUntilTheShareIsSpent() {
    multiplyBudgetBy(1);
    List<Long> taken = atOnePerSecond(Seeds.of(2, 2, 3));
    long first = taken.get(2);
    assertEquals(List.of(0L, 1L, first, first + 1, first + 2), taken);
    assertTrue(first >= Seeds.MIN_NEW_SEED, taken::toString);
    assertNotEquals(taken, atOnePerSecond(Seeds.of(2, 2, 3)));
  }

  @Test
  void sharesAndRoundsGrowWithTheBudget() {
    assertEquals(2, Amount.rounds(2, 3));
    multiplyBudgetBy(10);
    assertEquals(30, Amount.rounds(2, 3));
    assertEquals(2 + 30, atOnePerSecond(Seeds.of(2, 2, 3)).size());
  }

  @Test
  void loopsDivideTheirShareAndAnUndeclaredLoopFails() {
    multiplyBudgetBy(1);
    Seeds seeds = Seeds.of(1, 1, 6).sharedBy(2);
    assertEquals(1 + 3, atOnePerSecond(seeds).size());
    assertEquals(1 + 3, atOnePerSecond(seeds).size());
    assertThrows(IllegalStateException.class, () -> atOnePerSecond(seeds));
  }

  @ParameterizedTest
  @ValueSource(strings = {Seeds.SEED, Seeds.COUNT})
  void chosenSeedsAreNotFollowedByNewSeeds(String option) {
    multiplyBudgetBy(1);
    System.setProperty(option, "1");
    assertEquals(1, atOnePerSecond(Seeds.of(2, 2, 3)).size());
  }

  @Test
  void parallelFailureOfANewSeedBelongsToThatSeed() {
    multiplyBudgetBy(1);
    Seeds seeds = Seeds.of(1, 1, 1);
    assertThrows(
        AssertionError.class, () -> seeds.inParallel(seed -> List.of("fixed").get((int) seed)));
    assertFalse(seeds.isFixed(Seeds.current().orElseThrow()));
  }

  @Test
  void sharesAddUpToTheBudget() throws IOException {
    Pattern share = Pattern.compile("Seeds\\.of\\([^,]+,[^,]+,\\s*([^)]+)\\)");
    int seconds = 0;
    for (Path file : sourcesWith(share.pattern(), Set.of())) {
      seconds +=
          share
              .matcher(Files.readString(file))
              .results()
              .mapToInt(found -> Integer.parseInt(found.group(1).replace("_", "")))
              .sum();
    }
    assertEquals(60 * Seeds.DEFAULT_MINUTES, seconds, "take a new share from other tests' shares");
  }

  @Test
  void repeatedSeedReplacesAllOthers() {
    System.setProperty(Seeds.SEED, "-13");
    assertEquals(List.of(-13L), list(Seeds.of(3, 5, 9).from(1)));
    assertEquals(List.of(-13L), list(Seeds.kept("raft-seeds.txt")));
    assertEquals(-13, Seeds.singleOrNewInLongRuns(1));
    assertFalse(Seeds.of(1, 1, 1).isFullSample());
  }

  @ParameterizedTest
  @ValueSource(strings = {"many", "0"})
  void wrongNumberOfSeedsIsRefusedByName(String count) {
    System.setProperty(Seeds.COUNT, count);
    String message =
        assertThrows(IllegalArgumentException.class, () -> Seeds.of(1, 1, 1)).getMessage();
    assertTrue(message.startsWith("gofka.sim.seeds must be"), message);
  }

  @Test
  void failureBelongsToASeedOnlyWithinTheLoop() {
    for (long seed : Seeds.of(3, 3, 3)) {
      assertEquals(OptionalLong.of(seed), Seeds.current());
    }
    assertEquals(OptionalLong.empty(), Seeds.current());
  }

  @Test
  void parallelFailureBelongsToTheLowestFailedSeed() {
    Seeds seeds = Seeds.of(9, 9, 9).from(1);
    var failure =
        assertThrows(AssertionError.class, () -> seeds.inParallel(seed -> 1 / (seed % 4)));
    assertTrue(failure.getMessage().startsWith("2 of 9 seeds failed"), failure::getMessage);
    assertEquals(OptionalLong.of(4), Seeds.current());
  }

  @Test
  void commandNamesTheTestTheRunAndTheSeed() {
    var options = new Properties();
    assertEquals(
        "./mvnw -B test -Dtest=LogTest#reads -Dgofka.sim.seed=7",
        RepeatCommand.command("LogTest", "reads", 7, options));
    options.setProperty("gofka.ci", "true");
    options.setProperty("gofka.long", "true");
    assertEquals(
        "./mvnw -B verify -Dit.test=LogIT#reads -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false"
            + " -Pci -Dgofka.long=true -Dgofka.sim.seed=7",
        RepeatCommand.command("LogIT", "reads", 7, options));
  }

  @Test
  void noOtherClassHasAPropertyForSeedsOrTheirNumber() throws IOException {
    assertEquals(
        List.of(),
        sourcesWith(
            "\"gofka\\.(sim(?!\\.(steps|trace|shrink\\.minutes)\")|[\\w.]*\\b(seeds?|rounds)\")",
            Set.of()),
        "take seeds from Seeds, and other amounts from Amount");
  }

  @Test
  void noTestDrawsUnseededNumbers() throws IOException {
    Set<String> choosingFreeAddresses = Set.of("Ports.java", "NetworkNamespaces.java");
    assertEquals(
        List.of(),
        sourcesWith(
            "Random(?<!SecureRandom)(\\(\\)|\\(System\\.|\\.current\\()", choosingFreeAddresses),
        "take a seed from Seeds");
  }

  private static List<Path> sourcesWith(String regex, Set<String> exempt) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String name = file.getFileName().toString();
        boolean isExempt = exempt.contains(name) || name.matches("Seeds(Test)?\\.java");
        if (!isExempt && pattern.matcher(Files.readString(file)).find()) {
          found.add(file);
        }
      }
    }
    return found;
  }
}
