package io.gofka.cli;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Mistakes in the user's own settings. The message has a line for each. */
final class ListedMistakes extends ParameterException {
  private static final long serialVersionUID = 1;

  ListedMistakes(CommandLine command, String lines) {
    super(command, lines);
  }
}
