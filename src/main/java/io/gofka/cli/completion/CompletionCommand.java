package io.gofka.cli.completion;

import io.gofka.cli.ProgramFile;
import io.gofka.cli.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka completion SHELL}. */
@Command(
    name = "completion",
    description = CompletionCommand.SUMMARY,
    footer = {
      "",
      "Run the line for your shell, or add it to the shell's startup file:",
      "  eval \"$(gofka completion bash)\"",
      "  eval \"$(gofka completion zsh)\"",
      "  gofka completion fish | source",
      "If gofka isn't on the PATH, write its path, or java -jar gofka.jar.",
      "The shell then also gets a function gofka."
    })
public final class CompletionCommand implements Callable<Integer> {
  public static final String SUMMARY =
      "Print a script for bash, zsh or fish that completes commands and names.";

  /** What the command line has of these options is passed on to the command that lists names. */
  private static final String CONNECTION_OPTIONS =
      "profile user password-file token-file sasl-mechanism keytab tls-ca tls-cert tls-key command-config"
          + " registry";

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish")
  private String name;

  @Override
  public Integer call() {
    Shell shell =
        Stream.of(Shell.values())
            .filter(each -> each.word().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new ParameterException(
                        spec.commandLine(),
                        "There is completion for bash, zsh and fish, not for '" + name + "'"));
    CompletionWords words = new CompletionWords(spec.root(), shell);
    Terminal out = Terminal.of(spec.commandLine().getOut());
    out.printDocument(
        shell.parts().stream()
            .map(CompletionCommand::read)
            .collect(Collectors.joining())
            .replace("@CONNECTION@", CONNECTION_OPTIONS)
            .replace("@COMMANDS@", words.commands())
            .replace("@OPTIONS@", words.options())
            .replace("@VALUES@", words.values())
            .replace("@ARGUMENTS@", words.arguments())
            .replace("@SCRIPT@", shell.quoted(script()))
            .replace("@JAR@", shell.quoted(ProgramFile.path().toString())));

    return 0;
  }

  /** The path of the script that the user has called; empty for a jar, or a name on the PATH. */
  private static String script() {
    return ProgramFile.script()
        .filter(called -> called.contains("/"))
        .map(called -> Path.of(called).toAbsolutePath().toString().replace("/./", "/"))
        .orElse("");
  }

  private static String read(String resource) {
    try (InputStream in = CompletionCommand.class.getResourceAsStream(resource)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
