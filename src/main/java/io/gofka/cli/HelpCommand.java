package io.gofka.cli;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code gofka help cluster balance} is {@code gofka cluster balance --help}. Picocli's own help
 * command reads only the first name, and prints another command's help for a wrong second one.
 */
@Command(name = "help", description = HelpCommand.SUMMARY)
public final class HelpCommand implements Callable<Integer> {
  public static final String SUMMARY = "Show the help of a command.";

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "COMMAND", description = "Its full name, such as cluster balance.")
  private List<String> names = List.of();

  @Override
  public Integer call() {
    CommandLine command = spec.parent().commandLine();
    for (String name : names) {
      CommandLine below = command.getSubcommands().get(name);
      if (below == null) {
        throw new ParameterException(command, CommandLineMistake.noSuchCommand(command, name));
      }
      command = below;
    }
    if (command.getParent() == null) {
      CommandGroups.addTo(command);
    }
    command.usage(Terminal.of(spec.commandLine().getOut()).withColours());
    return 0;
  }
}
