package io.gofka.cli;

import io.gofka.cli.habit.Correction;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The cluster has no topic, group or mirror with the name that stands in the place of a subcommand,
 * as in {@code gofka topics rm orders}. So the name may be another tool's verb.
 */
final class MissingName extends ParameterException {
  private static final long serialVersionUID = 1;

  private final transient CommandOutput output;
  private final transient CommandError error;
  private final String name;

  MissingName(CommandLine command, CommandOutput output, CommandError error, String name) {
    super(command, error.message());
    this.output = output;
    this.error = error;
    this.name = name;
  }

  /** Whether an error is about this name. Brokers hide whether a forbidden name exists. */
  static boolean isAbout(CommandError error, String name) {
    return error.message().matches("(?s)[^']*'" + Pattern.quote(name) + "'.*")
        || (asksForList(name) && error.code().endsWith("_AUTHORIZATION_FAILED"));
  }

  private static boolean asksForList(String name) {
    return name.matches("ls|list");
  }

  /** Other verbs keep failing: a script may ask whether a topic named {@code status} exists. */
  boolean asksForList() {
    return asksForList(name);
  }

  /** Prints the error with the same code, and returns the exit code. */
  int fail(Optional<Correction> correction) {
    String problem = error.message().replaceFirst("(?s)(; |\\. |\\.$).*", "");
    return output.fail(
        correction
            .flatMap(Correction::hint)
            .map(hint -> new CommandError(error.code(), problem + "; " + hint))
            .orElse(error));
  }
}
