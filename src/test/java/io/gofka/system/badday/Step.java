package io.gofka.system.badday;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A command line or an HTTP request, with what it must answer in each situation.
 *
 * <pre>
 * gofka topics lone
 *   usually: 0 lone: 2 partitions, 4 offsets
 *   offline, frozen: 0 at least 2 offsets ... lone-1
 * DELETE /topics/page-deleted
 *   usually: 200
 * gofka version
 *   local: It uses no cluster.
 * </pre>
 *
 * <p>An outcome is the exit code or the HTTP status, and texts that the output has in this order.
 * White space counts as one space. A request may have a JSON body behind its path. The steps of one
 * paragraph run one after the other, and paragraphs run side by side.
 *
 * @param outcomes by the word of a {@link Situation}, {@code usually} or {@code local}
 */
record Step(String line, Map<String, String> outcomes) {
  static final Path FOLDER = Path.of("src/test/resources/io/gofka/system/badday");
  static final String COMMANDS = "commands.txt";
  static final String ROUTES = "routes.txt";

  /** Its steps damage the cluster further, so they run last. */
  static final String FAULTS = "faults.txt";

  private static final String USUALLY = "usually";
  private static final String LOCAL = "local";

  boolean isCommand() {
    return line.equals("gofka") || line.startsWith("gofka ");
  }

  /** Whether the step uses no running cluster, and isn't run. */
  boolean isLocal() {
    return outcomes.containsKey(LOCAL);
  }

  Optional<String> outcome(Situation situation) {
    return Optional.ofNullable(outcomes.getOrDefault(situation.word(), outcomes.get(USUALLY)));
  }

  /** Whether an answer, which begins with the exit code or status, is the expected outcome. */
  boolean accepts(Situation situation, String answer) {
    String[] expected = outcome(situation).orElseThrow().split(" ", 2);
    String text = answer.replaceAll("\\s+", " ") + " ";
    int at = text.startsWith(expected[0] + " ") ? 0 : -1;
    for (String part :
        expected.length == 1 ? new String[0] : expected[1].split(" \\.\\.\\. ", -1)) {
      at = at < 0 ? at : text.indexOf(part, at);
    }
    return at >= 0;
  }

  static List<Step> all() {
    return paragraphs(COMMANDS, ROUTES, FAULTS).stream().flatMap(List::stream).toList();
  }

  static List<List<Step>> paragraphs(String... files) {
    return Stream.of(files)
        .flatMap(file -> Stream.of(read(file).split("\\R\\R+", -1)))
        .map(Step::parse)
        .filter(steps -> !steps.isEmpty())
        .toList();
  }

  private static String read(String file) {
    try {
      return Files.readString(FOLDER.resolve(file), UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<Step> parse(String paragraph) {
    List<Step> steps = new ArrayList<>();
    for (String line : paragraph.lines().filter(each -> !each.startsWith("#")).toList()) {
      if (!line.startsWith(" ")) {
        steps.add(new Step(line, new HashMap<>()));
        continue;
      }
      String[] parts = line.strip().split(": ", 2);
      for (String word : parts[0].split(", ", -1)) {
        if (!word.equals(USUALLY)
            && !word.equals(LOCAL)
            && Arrays.stream(Situation.values()).noneMatch(each -> each.word().equals(word))) {
          throw new AssertionError("There is no situation '" + word + "': " + line);
        }
        steps.get(steps.size() - 1).outcomes.put(word, parts[1]);
      }
    }
    return steps;
  }
}
