package io.gofka.cli.connect;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.login.ConnectLogin;
import io.gofka.common.ShellCommand;
import io.gofka.tools.connect.ConnectAddress;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;

/** Gives a command the workers of Kafka Connect. A mixin, beside its {@link ClientConnection}. */
public final class ConnectOptions {
  @ArgGroup(validate = false, heading = ConnectLogin.HEADING)
  @SuppressWarnings("unused") // Its values are read by their names.
  private ConnectLogin options;

  /** Empty if no worker is named. The first call may ask for a password. */
  public Optional<ConnectAddress> find(ClientConnection connection) {
    return connection
        .checked(() -> connection.connect().address())
        .map(address -> address.withTimeout(connection.timeout()));
  }

  /** A command for the same workers and brokers. The login in a URL isn't repeated. */
  static ShellCommand addedTo(ShellCommand command, ClientConnection connection) {
    ShellCommand workers =
        connection
            .option("--connect")
            .map(urls -> ShellCommand.option("--connect", urls.replaceAll("://[^,]*@", "://")))
            .orElse(ShellCommand.NONE);
    return command.followedBy(workers).followedBy(connection.clusterOptions());
  }
}
