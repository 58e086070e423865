package io.gofka.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The file with the seed that last found each mutant. */
final class MutantSeeds {
  private static final Path FILE = Path.of("src/test/resources/simulation/mutant-seeds.txt");

  private MutantSeeds() {}

  /** The seeds by {@link Mutant#bug}. */
  static synchronized Map<String, Long> read() {
    Map<String, Long> seeds = new HashMap<>();
    try {
      Files.readAllLines(FILE).stream()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .forEach(fields -> seeds.put(fields[1], Long.valueOf(fields[0])));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return seeds;
  }

  /** Also drops the seeds of mutants that no longer exist. */
  static synchronized void store(Mutant found, long seed) {
    Map<String, Long> seeds = read();
    seeds.put(found.bug(), seed);
    List<String> lines = new ArrayList<>();
    lines.add("# The seed that last found each mutant. MutationTest writes this file.");
    for (Hunter hunter : Hunter.values()) {
      lines.add("# " + hunter);
      hunter.mutants().stream()
          .map(Mutant::bug)
          .filter(seeds::containsKey)
          .forEach(bug -> lines.add(seeds.get(bug) + " " + bug));
    }
    try {
      Files.writeString(FILE, String.join("\n", lines) + "\n");
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
