package io.gofka.cli.certs;

import io.gofka.cli.ServerRunner;
import io.gofka.common.Clock;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gofka certs}. */
@Command(
    name = "certs",
    description = CertsCommand.SUMMARY,
    subcommands = CertsCommand.Demo.class,
    synopsisSubcommandLabel = "COMMAND")
public final class CertsCommand implements Callable<Integer> {
  public static final String SUMMARY = "Make keys and certificates for TLS.";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    throw new ParameterException(spec.commandLine(), "Name a command: demo.");
  }

  @Command(
      name = "demo",
      description = {
        "Make a small CA, certificates for nodes and clients, and their settings.",
        "Only their owner can read the keys. No file is overwritten."
      })
  static final class Demo implements Callable<Integer> {
    private static final int MAX_DAYS = 36_500;

    @Spec private CommandSpec spec;

    @Option(
        names = "--dir",
        paramLabel = "FOLDER",
        defaultValue = "certs",
        description = "Where the files are written. Default: ${DEFAULT-VALUE}.")
    private Path folder;

    @Option(
        names = "--host",
        paramLabel = "HOST",
        split = ",",
        description = "Names and addresses at which nodes are reached, besides localhost.")
    private List<String> hosts = new ArrayList<>();

    @Option(
        names = "--client",
        paramLabel = "NAME",
        split = ",",
        defaultValue = "admin",
        description = "Users who get a certificate. Default: ${DEFAULT-VALUE}.")
    private List<String> clients;

    @Option(
        names = "--days",
        paramLabel = "NUMBER",
        defaultValue = "365",
        description = "How long the certificates are valid. Default: ${DEFAULT-VALUE}.")
    private int days;

    @Override
    public Integer call() {
      check();
      DemoCertificates demo =
          new DemoCertificates(
              folder.toAbsolutePath().normalize(),
              hosts,
              clients.stream().distinct().toList(),
              Instant.ofEpochMilli(Clock.SYSTEM.timestampMs()),
              Duration.ofDays(days));
      PrintWriter errors = spec.commandLine().getErr();
      try {
        demo.write(errors);
        demo.instructions(folder).forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().flush();
        return 0;
      } catch (FileAlreadyExistsException exists) {
        errors.println(exists.getFile() + " exists already; choose another folder with --dir.");
      } catch (IOException failure) {
        errors.println("The files can't be written to " + folder + ": " + failure);
      }
      errors.flush();
      return ServerRunner.FAILURE;
    }

    private void check() {
      require(days >= 1 && days <= MAX_DAYS, "--days must be from 1 to " + MAX_DAYS + ".");
      for (String host : hosts) {
        require(
            NetUtil.isValidIpV6Address(host)
                || host.matches("(\\*\\.)?[A-Za-z0-9][A-Za-z0-9.-]{0,252}"),
            "--host must be a host name or an address without a port, not '" + host + "'.");
      }
      for (String client : clients) {
        require(
            client.matches("(?!(?i:ca|node)$)[A-Za-z0-9][A-Za-z0-9._@-]{0,63}"),
            "--client must be a name of letters, digits and . _ @ -, other than ca and node, not '"
                + client
                + "'.");
      }
    }

    private void require(boolean condition, String message) {
      if (!condition) {
        throw new ParameterException(spec.commandLine(), message);
      }
    }
  }
}
