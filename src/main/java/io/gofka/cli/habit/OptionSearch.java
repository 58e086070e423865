package io.gofka.cli.habit;

import io.gofka.cli.habit.HabitTable.Kind;
import io.gofka.cli.habit.HabitTable.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Replaces the options that a command doesn't have by its own options or parameters. */
final class OptionSearch {
  private final CommandLine command;
  private final Findings findings;
  private final List<String> result = new ArrayList<>();

  private OptionSearch(CommandLine command, Findings findings) {
    this.command = command;
    this.findings = findings;
  }

  /** An option that no row fits stays as it is. */
  static List<String> replaced(CommandLine command, List<String> words, Findings findings) {
    OptionSearch search = new OptionSearch(command, findings);
    int at = 0;
    while (at < words.size() && !words.get(at).equals("--")) {
      at += search.take(words.subList(at, words.size()));
    }
    if (!words.contains("--follow") && (words.contains("-e") || words.contains("--end"))) {
      search.result.remove("--follow"); // As kcat's -e ends what its -o begins.
    }
    search.result.addAll(words.subList(at, words.size()));
    return search.result;
  }

  static String name(String option) {
    return option.replaceFirst("(?s)=.*", "");
  }

  static String unknown(String option) {
    return "Unknown option: '" + name(option) + "'";
  }

  /** Returns how many words it has used. */
  private int take(List<String> words) {
    String word = words.get(0);
    OptionSpec own = command.getCommandSpec().optionsMap().get(name(word));
    Optional<String> value = words.stream().skip(1).findFirst().filter(any -> !word.contains("="));
    if (own != null && own.arity().max() > 0 && value.isPresent()) {
      result.addAll(words.subList(0, 2));
      return 2;
    }
    for (Row row : word.startsWith("-") ? HabitTable.OPTIONS : List.<Row>of()) {
      // An own flag counts as a habit only with a value, as kcat's -f does.
      boolean mayFit = own == null || (row.kind() == Kind.SAME && !word.startsWith("--"));
      if (own == null && (replace(row, word) || replace(row, name(word), word))) {
        return 1;
      }
      if (mayFit && value.isPresent() && replace(row, word + "=" + value.get())) {
        return 2;
      }
    }
    result.add(word);
    return 1;
  }

  /** Advice on an option holds for any value. */
  private boolean replace(Row row, String name, String word) {
    return row.kind() == Kind.ADVICE && !name.equals(word) && replace(row, name);
  }

  private boolean replace(Row row, String habit) {
    Matcher found = row.habit().matcher(habit);
    if (!found.matches()) {
      return false;
    }
    Optional<List<String>> choice =
        row.kind() == Kind.ADVICE
            ? Optional.of(List.of())
            : Arrays.stream(row.text().split(" \\| ", -1))
                .flatMap(it -> fitting(it).stream())
                .findFirst();
    choice.ifPresent(
        words -> {
          findings.add(unknown(habit), row.kind(), row.text());
          words.forEach(it -> result.add(it.equals("$1") ? found.group(1) : it));
        });
    return choice.isPresent();
  }

  /** Leaving an option out could make a command delete more than was meant. */
  private Optional<List<String>> fitting(String choice) {
    List<String> words = List.of(choice.split(" ", -1));
    var spec = command.getCommandSpec();
    if (spec.optionsMap().containsKey(words.get(0))) {
      return Optional.of(words);
    }
    return Optional.of(words.subList(1, words.size()))
        .filter(it -> !it.isEmpty() || Correction.isHarmless(command))
        .filter(
            any ->
                spec.positionalParameters().stream()
                    .anyMatch(it -> it.paramLabel().equals(words.get(0))));
  }
}
