package io.gofka.cli;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options that say what a command prints, and how it tells of mistakes and failures. */
public class CommandOutput {
  @Option(
      names = CommandError.JSON_OPTION,
      description =
          "Print JSON for programs. An error is a JSON object in the last line of the standard"
              + " error.")
  private boolean json;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** Whether the output is for a program. */
  public final boolean json() {
    return given(CommandError.JSON_OPTION, json);
  }

  /** Reads something that the user has given; an IllegalArgumentException is the user's mistake. */
  public final <T> T checked(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException wrong) {
      throw mistake(wrong.getMessage());
    }
  }

  /** The same for something without a result. */
  public final void check(Runnable action) {
    checked(
        () -> {
          action.run();
          return true;
        });
  }

  /** The value of an option that is in the command line; several are joined by commas. */
  public final Optional<String> option(String name) {
    return Optional.ofNullable(this.<Object>given(name, null))
        .map(
            value ->
                value instanceof List<?> all
                    ? all.stream().map(String::valueOf).collect(Collectors.joining(","))
                    : value.toString());
  }

  public final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  public final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Prints a result, for people or for programs. */
  public final void print(String sentence, JsonObject forPrograms) {
    out().println(json() ? forPrograms.encodePrettily() : sentence);
  }

  /** A mistake in the command line that Picocli can't see. */
  public final ParameterException mistake(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /**
   * Prints why a command has failed.
   *
   * @return its exit code
   */
  public final int fail(CommandError error) {
    error.print(spec.commandLine().getErr(), json());
    return ServerRunner.FAILURE;
  }

  /**
   * The value of an option that may also be given before a subcommand, as in {@code cluster
   * --bootstrap … balance}. Otherwise the subcommand would use the default cluster.
   */
  final <T> T given(String option, T own) {
    for (CommandSpec at = spec; at != null; at = at.parent()) {
      ParseResult parsed = at.commandLine().getParseResult();
      if (parsed != null && parsed.hasMatchedOption(option)) {
        return parsed.matchedOptionValue(option, own);
      }
    }
    return own;
  }
}
