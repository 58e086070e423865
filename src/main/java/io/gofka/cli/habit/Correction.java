package io.gofka.cli.habit;

import io.gofka.common.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * What a wrong command line probably means.
 *
 * @param command the command that was meant, or the last command that was understood
 * @param words the corrected line
 * @param problem the first thing that is wrong, as the beginning of a sentence
 * @param hint the end of that sentence; empty if the line has further mistakes
 * @param mayRun whether the words mean the same as the typed words, and their command is harmless
 */
public record Correction(
    CommandLine command,
    List<String> words,
    String problem,
    Optional<String> hint,
    boolean mayRun) {

  /** These commands only read, or add records or a topic. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "gofka (topics( create)?|groups( why| history)?|schemas|transactions|streams|mirror|tiered"
              + "|configs|users|user-groups|acls|quotas|profiles|cluster|brokers|doctor|consume|produce"
              + "|version|(\\S+ )?help|\\S+ (list|describe|show))");

  private static final Pattern MEMBER = Pattern.compile("(?s)(?:-[a-z]*g|--group|--queue).*");

  /** A hint may end up in a log. */
  private static final Pattern SECRET =
      Pattern.compile("(?is).*(secret|password|jaas|token|key=|://.*@).*");

  private static final Pattern OPTION = Pattern.compile("(?s)--?[a-zA-Z][\\w.:-]*(=.*)?");

  /**
   * @param root has all commands; none of them is run
   * @param kafkaOptions translates the options of Kafka's tools that valid lines may have
   * @return empty if the line has no habit of another tool
   */
  public static Optional<Correction> of(
      CommandLine root, List<String> typed, UnaryOperator<List<String>> kafkaOptions) {
    Findings findings = new Findings();
    CommandSearch search = new CommandSearch(root, typed, kafkaOptions, findings);
    search.run();
    CommandLine command = search.command();
    List<String> words = new ArrayList<>(path(command));
    words.addAll(OptionSearch.replaced(command, search.rest(), findings));
    return findings
        .problem()
        .map(
            problem -> {
              Optional<CommandLine> parsed = parsed(root, words);
              boolean mayRun =
                  findings.isSure()
                      && ((isHarmless(parsed.orElse(command))
                              && !hasRiskyOption(command, typed, words))
                          || parsed.filter(CommandLine::isUsageHelpRequested).isPresent());
              boolean isWhole = parsed.isPresent() && words.stream().allMatch(Correction::isShown);
              Optional<String> guess =
                  Optional.of(isWhole ? words : path(command))
                      .filter(it -> !command.equals(root) && (isWhole || !startsWith(typed, it)))
                      .map(
                          it ->
                              "did you mean "
                                  + shellCommand(command, it).inQuotes()
                                  + (it.size() < words.size()
                                      ? " with your options and values?"
                                      : "?"));
              return new Correction(
                  command, words, problem, findings.advice().or(() -> guess), mayRun);
            });
  }

  /** The names that lead to the command. */
  public List<String> commandWords() {
    return path(command);
  }

  static boolean isHarmless(CommandLine command) {
    return HARMLESS.matcher(command.getCommandSpec().qualifiedName()).matches();
  }

  /** A member of a group commits offsets, and --json changes which records produce stores. */
  private static boolean hasRiskyOption(
      CommandLine command, List<String> typed, List<String> words) {
    return switch (command.getCommandName()) {
      case "consume" -> words.stream().anyMatch(word -> MEMBER.matcher(word).matches());
      case "produce" -> words.contains("--json") && !typed.contains("--json");
      default -> false;
    };
  }

  private static List<String> path(CommandLine command) {
    List<String> names = List.of(command.getCommandSpec().qualifiedName().split(" ", -1));
    return names.subList(1, names.size());
  }

  private static boolean startsWith(List<String> words, List<String> first) {
    return words.size() >= first.size() && words.subList(0, first.size()).equals(first);
  }

  /** The command that these words would run. An argument file or a name can choose a subcommand. */
  private static Optional<CommandLine> parsed(CommandLine root, List<String> words) {
    try {
      List<CommandLine> all = root.parseArgs(words.toArray(String[]::new)).asCommandLineList();
      return Optional.of(all.get(all.size() - 1));
    } catch (ParameterException furtherMistake) {
      return Optional.empty();
    }
  }

  private static boolean isShown(String word) {
    return !SECRET.matcher(word).matches()
        && !word.startsWith("@")
        && (!word.startsWith("-") || word.matches("-\\d+") || OPTION.matcher(word).matches());
  }

  private static ShellCommand shellCommand(CommandLine command, List<String> words) {
    ShellCommand line = ShellCommand.of("gofka");
    int at = 0;
    while (at < words.size()) {
      String word = words.get(at++);
      String name = OptionSearch.name(word);
      var option = command.getCommandSpec().optionsMap().get(name);
      if (!OPTION.matcher(word).matches()) {
        line = line.followedBy("%s", word);
      } else if (!name.equals(word)) {
        line = line.followedBy(ShellCommand.option(name, word.substring(name.length() + 1)));
      } else if (option != null && option.arity().max() > 0 && at < words.size()) {
        line = line.followedBy(ShellCommand.option(name, words.get(at++)));
      } else {
        line = line.followedBy(name);
      }
    }
    return line;
  }
}
