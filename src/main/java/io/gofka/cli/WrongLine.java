package io.gofka.cli;

import io.gofka.cli.habit.Correction;
import io.gofka.common.ShellCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Answers a command line with a mistake: runs what it surely means, or explains the mistake. */
final class WrongLine {
  /** More columns than any usage line has, so that Picocli doesn't wrap it within a word. */
  private static final int ONE_LINE = 1_000;

  private final Supplier<CommandLine> allCommands;
  private final Terminal err;

  WrongLine(Supplier<CommandLine> allCommands, Terminal err) {
    this.allCommands = allCommands;
    this.err = err;
  }

  /**
   * @param hasBegun whether the command itself has found the mistake
   * @return the exit code
   */
  int answer(ParameterException mistake, List<String> typed, boolean hasBegun) {
    boolean isUnmatched = mistake instanceof UnmatchedArgumentException;
    if (hasBegun && !isUnmatched && !(mistake instanceof MissingName)) {
      return explain(mistake, typed);
    }
    Optional<Correction> correction =
        Correction.of(allCommands.get(), typed, KafkaHabits::translate);
    boolean mayRun = correction.filter(Correction::mayRun).isPresent();
    if (mistake instanceof MissingName missing && !(mayRun && missing.asksForList())) {
      return missing.fail(correction);
    }
    if (mayRun) {
      return run(correction.get().words());
    }
    if (correction.isPresent()) {
      Correction found = correction.get();
      String message = found.problem() + found.hint().map(hint -> "; " + hint).orElse("");
      return print(message, found.command(), typed);
    }
    return isUnmatched && !hasBegun ? run(KafkaHabits.translate(typed)) : explain(mistake, typed);
  }

  /** Picocli would answer {@code topic create --help} with the help of the whole program. */
  int showHelp(List<String> typed) {
    return run(
        Correction.of(allCommands.get(), typed, KafkaHabits::translate)
            .map(
                found -> Stream.concat(found.commandWords().stream(), Stream.of("--help")).toList())
            .orElse(typed));
  }

  /** Runs a line without a further correction. */
  private int run(List<String> words) {
    return allCommands
        .get()
        .setParameterExceptionHandler(
            (mistake, given) ->
                mistake instanceof MissingName missing
                    ? missing.fail(Optional.empty())
                    : explain(mistake, words))
        .execute(words.toArray(String[]::new));
  }

  private int explain(ParameterException mistake, List<String> words) {
    return print(CommandLineMistake.describe(mistake), mistake.getCommandLine(), words);
  }

  private int print(String message, CommandLine where, List<String> words) {
    if (words.contains(CommandError.JSON_OPTION)) {
      new CommandError(CommandError.USAGE, message).print(err, true);
      return GofkaCommand.USAGE;
    }
    err.println(message);
    where.setUsageHelpWidth(ONE_LINE);
    err.withColours().println(where.getHelp().fullSynopsis().replaceAll("\\s+", " ").strip());
    ShellCommand command = CommandLineMistake.call(ProgramFile.command(), where.getCommandSpec());
    err.println("Try " + command.followedBy("--help").inQuotes() + ".");
    err.flush();
    return GofkaCommand.USAGE;
  }
}
