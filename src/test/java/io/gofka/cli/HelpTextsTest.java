package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What all commands have in common, those below others included. */
public class HelpTextsTest {
  private static final int TERMINAL_WIDTH = 80;

  /** These ask no cluster. */
  private static final Set<String> LOCAL =
      Set.of(
          "gofka",
          "server",
          "version",
          "help",
          "completion",
          "certs",
          "dev",
          "demo",
          "chaos",
          "metadata");

  public static List<CommandLine> commands() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    ServerRunner runner =
        new ServerRunner(
            config -> Future.failedFuture("no server is wanted"),
            Map.of(),
            new PrintStream(PrintStream.nullOutputStream()));
    List<CommandLine> commands = new ArrayList<>();
    add(GofkaCommand.commandLine(runner, nowhere, nowhere, CommandList.names()), commands);
    assertTrue(commands.size() > 30, "only " + commands.size());
    return commands;
  }

  private static void add(CommandLine command, List<CommandLine> commands) {
    commands.add(command);
    command.getSubcommands().values().forEach(below -> add(below, commands));
  }

  @Test
  void everyCommandAboutAClusterHasTheSameOptions() {
    List<String> lacking = new ArrayList<>();
    for (CommandLine command : commands()) {
      Set<String> options = command.getCommandSpec().optionsMap().keySet();
      // Faults are ordered from a node's page, not from a Kafka listener.
      boolean asksPage = command.getCommandSpec().qualifiedName().startsWith("gofka chaos ");
      Set<String> wanted =
          asksPage
              ? Set.of("--page", "--profile", "--json", "--help")
              : Set.of(
                  "-b",
                  "--profile",
                  "--bootstrap",
                  "--bootstrap-server",
                  "--timeout",
                  "--json",
                  "--help");
      boolean aboutProfiles =
          command.getCommandSpec().qualifiedName().matches("gofka (profiles.*|login|logout)");
      boolean isOffline =
          command
              .getCommandSpec()
              .qualifiedName()
              .matches(
                  "gofka (metadata (inspect|plan|recover|rejoin)|backup( list| verify| forget)?)");
      boolean isForPods = command.getCommandSpec().qualifiedName().startsWith("gofka kubernetes");
      if (!LOCAL.contains(command.getCommandName())
          && !isForPods
          && !aboutProfiles
          && !isOffline
          && !options.containsAll(wanted)) {
        lacking.add(command.getCommandSpec().qualifiedName());
      }
    }
    assertEquals(List.of(), lacking);
  }

  @Test
  void noLineIsBrokenByTheTerminal() {
    List<String> broken = new ArrayList<>();
    for (CommandLine command : commands()) {
      for (String footer : command.getCommandSpec().usageMessage().footer()) {
        if (footer.length() > TERMINAL_WIDTH) {
          broken.add(command.getCommandSpec().qualifiedName() + ": " + footer);
        }
      }
    }
    assertEquals(List.of(), broken);
  }
}
