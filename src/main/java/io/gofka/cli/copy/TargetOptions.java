package io.gofka.cli.copy;

import io.gofka.cli.ClientConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name the cluster of a copy. */
final class TargetOptions {
  @Option(
      names = "--target-profile",
      paramLabel = "PROFILE",
      description = "Copy into the cluster of this profile. Default: the source's cluster.")
  private String profile;

  @Option(
      names = "--target-bootstrap",
      paramLabel = "HOST:PORT",
      description =
          "Copy into the cluster at this address. For a login there, use --target-profile.")
  private String bootstrap;

  /** A second command line, so that none of the source's options for a login reaches the target. */
  @Command(name = "gofka topics copy")
  static final class TargetLine {
    @Mixin private ClientConnection connection;
  }

  ClientConnection connection(ClientConnection source) {
    if (profile == null && bootstrap == null) {
      return source;
    }
    List<String> options = new ArrayList<>(List.of("--timeout=" + source.timeout().toSeconds()));
    Optional.ofNullable(profile).ifPresent(name -> options.add("--profile=" + name));
    Optional.ofNullable(bootstrap).ifPresent(address -> options.add("--bootstrap=" + address));
    if (source.json()) {
      options.add("--json");
    }
    var line = new TargetLine();
    new CommandLine(line)
        .setOut(source.out())
        .setErr(source.err())
        .parseArgs(options.toArray(String[]::new));
    line.connection.ignoreVariables();
    return line.connection;
  }
}
