package io.gofka.cli.dashboard;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.connect.ConnectOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.client.Gofka;
import io.gofka.client.connection.ClientThreads;
import io.gofka.dashboard.standalone.StandaloneVerticle;
import io.gofka.schema.Registry;
import io.gofka.schema.SchemaCache;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka dashboard}. */
@Command(
    name = "dashboard",
    description = {
      DashboardCommand.SUMMARY,
      "It prints a URL for the browser, and runs until Ctrl-C. Only this machine can open the URL."
          + " The URL has a secret token: whoever knows the token acts with your login.",
      "The page shows topics, records, groups and brokers. It changes nothing without --commands."
    },
    abbreviateSynopsis = true)
public final class DashboardCommand implements Callable<Integer> {
  public static final String SUMMARY = "Show the dashboard of any Kafka cluster in your browser.";

  private static final int LAST_PORT = 65_535;

  @Mixin private ClientConnection connection;
  @Mixin private RegistryOptions registry;
  @Mixin private ConnectOptions connect;

  @Option(
      names = "--commands",
      description = "Let the page send records, and change topics, groups, users and settings.")
  private boolean commands;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      description = "Port of the dashboard at 127.0.0.1. Default: a free port.")
  private int httpPort;

  @Override
  public Integer call() {
    if (httpPort < 0 || httpPort > LAST_PORT) {
      throw connection.mistake("--http-port takes 0 to " + LAST_PORT + ", not " + httpPort);
    }
    registry.check(connection);
    connect.find(connection);
    Vertx vertx = ClientThreads.ownVertx();
    try {
      return connection.use(
          pollClient -> connection.use(client -> serve(vertx, client, pollClient)));
    } finally {
      vertx.close(); // After the clients, whose last answers need its event loop.
    }
  }

  private int serve(Vertx vertx, Gofka client, Gofka pollClient) throws InterruptedException {
    var dashboard =
        new StandaloneVerticle(
            vertx,
            new StandaloneVerticle.Settings(
                client,
                pollClient,
                findRegistry(Tools.of(client)),
                connect.find(connection),
                httpPort,
                commands));
    try {
      await(vertx.deployVerticle(dashboard));
      announce(dashboard.url());
      new CountDownLatch(1).await();
      return 0;
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof SocketException refused) {
        return connection.fail(
            new CommandError(
                "PORT_UNAVAILABLE",
                "The dashboard can't listen on port %s: %s. Choose another --http-port, or leave the option out."
                    .formatted(httpPort, refused.getMessage())));
      }
      throw failure;
    }
  }

  private Optional<Registry> findRegistry(Tools tools) {
    return await(registry.find(connection, tools, false)).map(SchemaCache::registry);
  }

  private <T> T await(Future<T> answer) {
    return connection.await(Uni.createFrom().completionStage(answer.toCompletionStage()));
  }

  private void announce(String url) {
    String rights =
        commands
            ? "The page can change the cluster."
            : "The page is read-only; --commands allows changes.";
    connection.nameProfile();
    connection.print(
        List.of("Dashboard: " + url, rights + " Ctrl-C stops the dashboard."),
        JsonObject.of("url", url, "commands", commands));
    connection.out().flush();
  }
}
