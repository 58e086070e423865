package io.gofka.cli;

import io.gofka.common.ShellCommand;
import io.gofka.common.SimilarName;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains a mistake in a command line, and suggests what was probably meant. */
final class CommandLineMistake {
  private static final int MAX_GUESSES = 2;
  private static final int MIN_SIMILAR_LETTERS = 4;

  /** The units of numbers, by their labels in the help. */
  private static final Map<String, String> UNITS =
      Map.of("SECONDS", "seconds", "BYTES", "bytes", "MIB", "MiB a second");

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
            .replaceFirst("is not an? (int|long)$", "is not a whole number" + unit(mistake))
            .replaceFirst("cannot convert ('.*') to (\\w+) \\(.*", "$1 is not a known $2")
        + nodeNumberHint(mistake);
  }

  private static String unit(ParameterException mistake) {
    return Optional.ofNullable(mistake.getArgSpec())
        .map(argument -> UNITS.get(argument.paramLabel()))
        .map(unit -> " of " + unit)
        .orElse("");
  }

  /** Alerts and log lines call a node by its name, but commands take its number. */
  private static String nodeNumberHint(ParameterException mistake) {
    ArgSpec argument = mistake.getArgSpec();
    return argument != null && argument.paramLabel().equals("NODE") && argument.type() == int.class
        ? "; 'gofka cluster' shows each node's number beside its name"
        : "";
  }

  /** A guess needs a long option: all short options are one letter apart. */
  private static String unknownOption(CommandLine command, String name) {
    String unknown = "Unknown option: '" + name + "'";
    Collection<String> options = command.getCommandSpec().optionsMap().keySet();
    Optional<String> near = nearest(options, name.matches("-\\w{3,}") ? "-" + name : name);
    if (near.isPresent()) {
      return unknown + "; did you mean '" + near.get() + "'?";
    }
    boolean isRoot = command.getParent() == null;
    List<String> owners =
        command.getSubcommands().values().stream()
            .filter(below -> !isRoot || isServer(below))
            .filter(below -> below.getCommandSpec().optionsMap().containsKey(name))
            .map(below -> below.getCommandSpec().qualifiedName())
            .distinct()
            .toList();
    if (owners.size() == 1 && name.startsWith("--")) {
      return unknown + "; it belongs to '" + owners.get(0) + "'";
    }
    return isRoot && isOptionOf(command.getSubcommands().get("brokers"), name)
        ? unknown
            + "; give a command too, as in "
            + ShellCommand.of("gofka topics").followedBy(name).inQuotes()
        : unknown;
  }

  private static boolean isOptionOf(CommandLine command, String name) {
    return command.getCommandSpec().optionsMap().containsKey(name);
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
    String word = name.toLowerCase(Locale.ROOT);
    List<String> meant =
        nearest(above.getSubcommands().keySet(), word)
            .map(near -> List.of(above.getSubcommands().get(near)))
            .orElseGet(() -> above.getParent() == null ? subcommandsNamed(above, word) : List.of())
            .stream()
            .map(it -> "'" + it.getCommandSpec().qualifiedName() + "'")
            .toList();
    if (meant.size() > MAX_GUESSES) {
      return unknown + "; say of what, as in " + meant.get(0);
    }
    if (!meant.isEmpty()) {
      return unknown + "; did you mean " + String.join(" or ", meant) + "?";
    }
    return above.getParent() == null
        ? unknown
        : unknown + "; available are " + String.join(", ", above.getSubcommands().keySet());
  }

  private static List<CommandLine> subcommandsNamed(CommandLine root, String name) {
    return root.getSubcommands().values().stream()
        .flatMap(command -> Stream.ofNullable(command.getSubcommands().get(name)))
        .toList();
  }

  /** The program with the names that lead to a command. */
  static ShellCommand call(ShellCommand program, CommandSpec command) {
    return command.parent() == null
        ? program
        : call(program, command.parent()).followedBy("%s", command.name());
  }

  /** The only name that begins with the given name, or else a similar name that isn't short. */
  private static Optional<String> nearest(Collection<String> candidates, String name) {
    int letters = name.replace("-", "").length();
    List<String> longer = candidates.stream().filter(other -> other.startsWith(name)).toList();
    if (letters > 1
        && !longer.isEmpty()
        && longer.stream().allMatch(it -> it.startsWith(longer.get(0)))) {
      return Optional.of(longer.get(0));
    }
    return letters < MIN_SIMILAR_LETTERS ? Optional.empty() : SimilarName.among(candidates, name);
  }
}
