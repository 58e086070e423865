package io.gofka.cli;

import io.gofka.node.config.ServerOptions;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * The command line. Exit codes: 0 success, 1 error of the configuration, the machine or the
 * cluster, 2 mistake in the command line.
 */
@Command(
    name = "gofka",
    description = {
      "A Kafka server for the JVM, and a command line for every Kafka cluster.",
      "Without a command, it starts a server with default settings."
    },
    versionProvider = GofkaCommand.VersionLine.class,
    footer = {
      "",
      "Configuration:",
      "  A YAML file or Kafka's server.properties, given by --config or by the variable",
      "  GOFKA_CONFIG_PATH. Environment variables take precedence: SERVER_PORT (or",
      "  GOFKA_SERVER_PORT) sets server.port, KAFKA_NUM_PARTITIONS num.partitions.",
      "  docs/settings.md lists all settings, conf/standalone.yaml the most common.",
      "  Defaults: Kafka clients connect to 127.0.0.1:9092, data is stored in ./data.",
      "",
      "Exit codes:",
      "  0  success",
      "  1  error of the configuration, the machine or the cluster, with a message",
      "  2  mistake in the command line",
      "  130, 143  stopped cleanly after Ctrl-C or SIGTERM",
      "",
      "Java's own options go into the variable GOFKA_OPTS; those for a server only",
      "into KAFKA_HEAP_OPTS and KAFKA_OPTS. With java -jar, they go before -jar.",
      "Logging: -Dlogback.configurationFile=conf/logging.xml"
    })
public final class GofkaCommand implements Callable<Integer> {
  /** Returned by {@link #run} when a server continues to run in the background. */
  public static final int RUNNING = -1;

  static final int USAGE = 2;

  private final ServerRunner runner;

  /** Whether the line was valid, so that its command has been called. */
  private boolean hasBegun;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  @SuppressWarnings("unused") // Picocli reads it.
  private boolean version;

  private GofkaCommand(ServerRunner runner) {
    this.runner = runner;
  }

  /**
   * Runs the command given by the arguments.
   *
   * @return the exit code, or {@link #RUNNING}
   */
  public static int run(ServerRunner runner, PrintWriter out, PrintWriter errors, String... args) {
    Terminal err = Terminal.of(errors);
    List<String> typed;
    try {
      typed = Arguments.asTyped(List.of(args));
    } catch (IllegalArgumentException garbled) {
      new CommandError(CommandError.USAGE, garbled.getMessage())
          .print(err, List.of(args).contains(CommandError.JSON_OPTION));
      return USAGE;
    }
    List<String> words = KafkaHabits.translate(typed);
    CommandLine line = commandLine(runner, out, err, words);
    line.setParameterExceptionHandler(
        (mistake, given) ->
            wrongLine(runner, out, err)
                .answer(mistake, typed, line.<GofkaCommand>getCommand().hasBegun));
    boolean asksForHelpOnUnknownCommand =
        words.contains("--help")
            && !words.get(0).startsWith("-")
            && !line.getSubcommands().containsKey(words.get(0));
    int code =
        asksForHelpOnUnknownCommand
            ? wrongLine(runner, out, err).showHelp(typed)
            : line.execute(words.toArray(String[]::new));
    // A writer hides errors. Nobody misses what wasn't written into a closed pipe.
    if (code == 0 && out.checkError() && !StandardStreams.isPipe()) {
      err.println("The output can't be written.");
      return ServerRunner.FAILURE;
    }
    return code;
  }

  /** Only all commands together show what was probably meant. */
  private static WrongLine wrongLine(ServerRunner runner, PrintWriter out, Terminal err) {
    return new WrongLine(() -> commandLine(runner, out, err, CommandList.names()), err);
  }

  static CommandLine commandLine(
      ServerRunner runner, PrintWriter out, PrintWriter err, List<String> needed) {
    CommandLine line = new CommandLine(new GofkaCommand(runner));
    line.addSubcommand(new ServerCommand(runner));
    CommandList.addTo(line, needed);
    addHelp(line);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setOut(Terminal.of(out));
    line.setErr(Terminal.of(err));
    line.setExecutionStrategy(GofkaCommand::execute);
    line.setExecutionExceptionHandler(
        (bug, command, parsed) -> {
          Terminal.of(command.getErr()).printStackTrace(bug);
          return ServerRunner.FAILURE;
        });
    return line;
  }

  private static int execute(ParseResult parsed) {
    CommandLine root = parsed.commandSpec().commandLine();
    root.<GofkaCommand>getCommand().hasBegun = true;
    Terminal out = Terminal.of(root.getOut());
    List<CommandLine> commands = parsed.asCommandLineList();
    if (commands.stream().anyMatch(CommandLine::isUsageHelpRequested)) {
      CommandGroups.addTo(root);
      root.setOut(out.withColours());
    } else if (commands.stream()
        .anyMatch(it -> it.getParseResult().matchedOptionValue(CommandError.JSON_OPTION, false))) {
      out.expectJson();
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /** Gives a command and all commands below it the option --help and the headings of the help. */
  private static void addHelp(CommandLine command) {
    command
        .getCommandSpec()
        .addOption(
            OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build())
        .usageMessage()
        .optionListHeading("%nOptions:%n")
        .commandListHeading("%nCommands:%n");
    // A command with an alias is listed twice.
    for (CommandLine below : Set.copyOf(command.getSubcommands().values())) {
      addHelp(below);
    }
  }

  @Override
  public Integer call() {
    return exitCode(runner.run(Optional.empty()));
  }

  private static int exitCode(OptionalInt failure) {
    return failure.orElse(RUNNING);
  }

  @Command(name = "server", description = "Start a server.")
  private static final class ServerCommand implements Callable<Integer> {
    private final ServerRunner runner;

    @Option(
        names = "--config",
        paramLabel = "FILE",
        description = {
          "Configuration in YAML, or Kafka's server.properties.",
          "Default: the file given by GOFKA_CONFIG_PATH, if any."
        })
    private String config;

    @Option(
        names = "--port",
        paramLabel = "PORT",
        description =
            "Port for Kafka's clients; 0 takes a free port. Default: that of the setting listeners, or 9092.")
    private Optional<Integer> port;

    @Option(
        names = "--data",
        paramLabel = "FOLDER",
        description =
            "Folder for the node's data. Default: the setting server.data_dir, or ./data.")
    private Optional<String> data;

    ServerCommand(ServerRunner runner) {
      this.runner = runner;
    }

    @Override
    public Integer call() {
      return exitCode(
          runner.run(Optional.ofNullable(config), Optional.of(new ServerOptions(port, data))));
    }
  }

  @Command(name = "version", description = VersionCommand.SUMMARY)
  static final class VersionCommand implements Callable<Integer> {
    static final String SUMMARY = "Show the version.";

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
      spec.commandLine().getOut().println(Version.line());
      return 0;
    }
  }

  static final class VersionLine implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {Version.line()};
    }
  }
}
