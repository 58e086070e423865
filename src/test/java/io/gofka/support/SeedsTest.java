package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
    for (String name : List.of(Seeds.SEED, Seeds.COUNT, Seeds.FROM)) {
      Optional.ofNullable(System.clearProperty(name))
          .ifPresent(value -> givenOptions.setProperty(name, value));
    }
  }

  @AfterEach
  void restoreOptions() {
    List.of(Seeds.SEED, Seeds.COUNT, Seeds.FROM).forEach(System::clearProperty);
    System.getProperties().putAll(givenOptions);
  }

  private static List<Long> list(Seeds seeds) {
    return seeds.inParallel(seed -> seed);
  }

  @Test
  void withoutOptionsTheTestChoosesItsSeeds() {
    assertEquals(List.of(0L, 1L), list(Seeds.of(2, 2, 2)));
    assertEquals(List.of(1L, 2L), list(Seeds.of(2, 2, 2).from(1)));
    assertEquals(TestRun.CURRENT != TestRun.QUICK, Seeds.of(1, 2, 3).isFullSample());
    assertEquals(TestRun.CURRENT != TestRun.LONG, Seeds.singleOrNewInLongRuns(5) == 5);
  }

  @Test
  void optionsSetTheNumberAndTheFirstSeed() {
    System.setProperty(Seeds.COUNT, "2");
    System.setProperty(Seeds.FROM, "40");
    assertEquals(List.of(40L, 41L), list(Seeds.of(1, 5, 9).from(1)));
    assertEquals(List.of(7L), list(Seeds.exactly(LongStream.of(7))));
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
