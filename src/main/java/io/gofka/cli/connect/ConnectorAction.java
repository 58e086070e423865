package io.gofka.cli.connect;

import io.gofka.cli.ClientConnection;
import io.gofka.common.ShellCommand;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.connect.ConnectAddress;
import io.gofka.tools.connect.Connectors;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What the commands of {@code gofka connectors} share. They work without a running broker. */
@Command(abbreviateSynopsis = true)
abstract class ConnectorAction implements Callable<Integer> {
  @Mixin ClientConnection connection;
  @Mixin private ConnectOptions options;

  /** Returns the exit code. */
  abstract int run(Connectors connectors, Tools tools);

  @Override
  public final Integer call() {
    ConnectAddress address =
        options
            .find(connection)
            .orElseThrow(
                () ->
                    connection.mistake(
                        "No worker of Kafka Connect is named. Give its URL with --connect, or save"
                            + " the URL in a profile"));
    return connection.administer(tools -> run(new Connectors(tools.vertx(), address), tools));
  }

  /** Tells of a change after which tasks start. Workers answer before they know the outcome. */
  final int started(String connector, String sentence) {
    return done(
        connector,
        sentence
            + " This only starts its tasks, which can still fail. To see whether they run: "
            + ConnectOptions.addedTo(ShellCommand.of("gofka connectors"), connection));
  }

  /** Tells of a change. */
  final int done(String connector, String sentence) {
    connection.print(sentence, JsonObject.of("connector", connector, "message", sentence));
    return 0;
  }
}
