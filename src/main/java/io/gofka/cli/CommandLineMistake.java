package io.gofka.cli;

import io.gofka.common.ShellCommand;
import io.gofka.common.SimilarName;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains a mistake in a command line, and suggests what was probably meant. */
final class CommandLineMistake {
  private static final Set<String> CHOOSE_CLUSTER = Set.of("-b", "--profile");
  private static final Pattern CONFIGURATION = Pattern.compile(".+\\.(ya?ml|properties|conf)");

  /** What Picocli says of a value that isn't one of an enumeration. */
  private static final Pattern CHOICE =
      Pattern.compile(
          "Invalid value for option '(.*)': expected one of \\[(.*)] \\(case-insensitive\\) but was"
              + " ('.*')");

  private CommandLineMistake() {}

  /** The explanation, in one or two sentences. */
  static String describe(ParameterException mistake) {
    if (mistake instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      CommandLine command = unmatched.getCommandLine();
      String first = unmatched.getUnmatched().get(0);
      return first.startsWith("-")
          ? unknownOption(command, first.replaceFirst("=.*", ""))
          : unknownArgument(command, first, mistake.getMessage());
    }
    Matcher choice = CHOICE.matcher(String.valueOf(mistake.getMessage()));
    if (choice.matches()) {
      String choices = choice.group(2).toLowerCase(Locale.ROOT);
      return choice.group(1) + " takes " + choices + "; not " + choice.group(3);
    }
    return String.valueOf(mistake.getMessage())
            .replaceAll("\\s+", " ")
            .replaceFirst("is not an? (int|long)$", "is not a whole number")
            .replaceFirst("cannot convert ('.*') to (\\w+) \\(.*", "$1 is not a known $2")
        + nodeNumberHint(mistake);
  }

  /** Alerts and log lines call a node by its name, but commands take its number. */
  private static String nodeNumberHint(ParameterException mistake) {
    ArgSpec argument = mistake.getArgSpec();
    return argument != null && argument.paramLabel().equals("NODE") && argument.type() == int.class
        ? "; 'gofka cluster' shows each node's number beside its name"
        : "";
  }

  private static String unknownOption(CommandLine command, String name) {
    String unknown = "Unknown option: '" + name + "'";
    Optional<String> hint = KafkaHabits.hint(name);
    if (hint.isPresent()) {
      return unknown + "; " + hint.get();
    }
    if (command.getCommandSpec().parent() == null && CHOOSE_CLUSTER.contains(name)) {
      return unknown
          + "; write it after the command, as in "
          + ShellCommand.of("gofka topics").followedBy(name).inQuotes();
    }
    Collection<String> options = command.getCommandSpec().optionsMap().keySet();
    Optional<String> near = nearest(options, name);
    if (near.isPresent()) {
      return unknown + "; did you mean '" + near.get() + "'?";
    }
    return commands(root(command)).entrySet().stream()
        .filter(other -> other.getValue().getCommandSpec().optionsMap().containsKey(name))
        .map(other -> unknown + "; it belongs to '" + other.getKey() + "'")
        .findFirst()
        .orElse(unknown);
  }

  private static String unknownArgument(CommandLine command, String argument, String otherwise) {
    if (command.getCommandSpec().parent() == null || isServer(command)) {
      if (CONFIGURATION.matcher(argument).matches()) {
        return "Unexpected argument: '%s'; did you mean %s?"
            .formatted(argument, ShellCommand.of("gofka server --config %s", argument).inQuotes());
      }
    }
    return command.getSubcommands().isEmpty() ? otherwise : noSuchCommand(command, argument);
  }

  private static boolean isServer(CommandLine command) {
    return command.getCommandName().equals("server");
  }

  /**
   * @param above the command that would contain it
   */
  static String noSuchCommand(CommandLine above, String name) {
    String unknown =
        "There is no command "
            + call(ShellCommand.of("gofka"), above.getCommandSpec())
                .followedBy("%s", name)
                .inQuotes();
    return nearestCommand(above, name)
        .or(() -> nearestCommand(root(above), name))
        .map(near -> unknown + "; did you mean '" + near + "'?")
        .orElseGet(
            () ->
                unknown + "; available are " + String.join(", ", above.getSubcommands().keySet()));
  }

  /** The program with the names that lead to a command. */
  static ShellCommand call(ShellCommand program, CommandSpec command) {
    return command.parent() == null
        ? program
        : call(program, command.parent()).followedBy("%s", command.name());
  }

  private static Optional<String> nearestCommand(CommandLine above, String name) {
    Map<String, CommandLine> commands = commands(above);
    Map<String, String> byName = new LinkedHashMap<>();
    commands.forEach(
        (qualified, command) -> byName.putIfAbsent(command.getCommandName(), qualified));
    return nearest(byName.keySet(), name.toLowerCase(Locale.ROOT)).map(byName::get);
  }

  /** The name that begins with the given one, or else the most similar one. */
  private static Optional<String> nearest(Collection<String> candidates, String name) {
    List<String> longer = candidates.stream().filter(other -> other.startsWith(name)).toList();
    boolean abbreviated = !longer.isEmpty() && name.replace("-", "").length() > 1;
    return abbreviated ? Optional.of(longer.get(0)) : SimilarName.among(candidates, name);
  }

  /** All commands below one, by their full names. */
  private static Map<String, CommandLine> commands(CommandLine above) {
    Map<String, CommandLine> commands = new LinkedHashMap<>();
    for (CommandLine command : above.getSubcommands().values()) {
      commands.put(command.getCommandSpec().qualifiedName(), command);
      commands.putAll(commands(command));
    }
    return commands;
  }

  private static CommandLine root(CommandLine command) {
    return command.getCommandSpec().root().commandLine();
  }
}
