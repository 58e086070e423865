package io.gofka.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;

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
 * @param outcomes by the word of a situation, {@code usually} or {@code local}
 */
public record Step(String line, Map<String, String> outcomes) {
  private static final String USUALLY = "usually";
  private static final String LOCAL = "local";

  public boolean isCommand() {
    return line.equals("gofka") || line.startsWith("gofka ");
  }

  /** The command's name without its arguments, such as {@code gofka topics create}. */
  public String commandIn(CommandLine root) {
    CommandLine command = root;
    for (String word : Stream.of(line.split(" ", -1)).skip(1).toList()) {
      if (!command.getSubcommands().containsKey(word)) {
        break;
      }
      command = command.getSubcommands().get(word);
    }
    return command.getCommandSpec().qualifiedName();
  }

  /**
   * @param route such as {@code GET /topics/{topic}}
   */
  public boolean requests(String route) {
    return line.matches(route.replaceAll("\\{\\w+}", "[^/? ]+") + "([? ].*)?");
  }

  /** Whether the step uses no running cluster, and isn't run. */
  public boolean isLocal() {
    return outcomes.containsKey(LOCAL);
  }

  /** The outcome for the first of these words that has an outcome, or else the usual outcome. */
  public Optional<String> outcome(String... words) {
    return Stream.concat(Stream.of(words), Stream.of(USUALLY))
        .filter(outcomes::containsKey)
        .findFirst()
        .map(outcomes::get);
  }

  /** Whether an answer, which begins with the exit code or status, is the expected outcome. */
  public boolean accepts(String answer, String... words) {
    String[] expected = outcome(words).orElseThrow().split(" ", 2);
    String text = answer.replaceAll("\\s+", " ") + " ";
    int at = text.startsWith(expected[0] + " ") ? 0 : -1;
    for (String part :
        expected.length == 1 ? new String[0] : expected[1].split(" \\.\\.\\. ", -1)) {
      at = at < 0 ? at : text.indexOf(part, at);
    }
    return at >= 0;
  }

  /**
   * @param words of all situations
   */
  public static List<List<Step>> paragraphs(Stream<Path> files, Set<String> words) {
    return files
        .flatMap(file -> Stream.of(read(file).split("\\R\\R+", -1)))
        .map(paragraph -> parse(paragraph, words))
        .filter(steps -> !steps.isEmpty())
        .toList();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<Step> parse(String paragraph, Set<String> words) {
    List<Step> steps = new ArrayList<>();
    for (String line : paragraph.lines().filter(each -> !each.startsWith("#")).toList()) {
      if (!line.startsWith(" ")) {
        steps.add(new Step(line, new HashMap<>()));
        continue;
      }
      String[] parts = line.strip().split(": ", 2);
      for (String word : parts[0].split(", ", -1)) {
        if (!word.equals(USUALLY) && !word.equals(LOCAL) && !words.contains(word)) {
          throw new AssertionError("There is no situation '" + word + "': " + line);
        }
        steps.get(steps.size() - 1).outcomes.put(word, parts[1]);
      }
    }
    return steps;
  }
}
