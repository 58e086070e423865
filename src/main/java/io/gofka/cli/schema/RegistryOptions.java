package io.gofka.cli.schema;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.chaos.PageAddress;
import io.gofka.cli.login.RegistryLogin;
import io.gofka.client.Gofka;
import io.gofka.common.Clock;
import io.gofka.common.http.RestAddress;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.rest.RemoteRegistry;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.ToIntFunction;
import picocli.CommandLine.ArgGroup;

/**
 * Gives a command its registry: the one that is named, that at the dashboard of a profile, or the
 * one that a broker tells. A mixin, beside the command's {@link ClientConnection}.
 */
public final class RegistryOptions {
  @ArgGroup(validate = false, heading = RegistryLogin.HEADING)
  @SuppressWarnings("unused") // Its values are read by their names.
  private RegistryLogin options;

  /**
   * Runs a command about schemas, which waits with {@link #await}, and returns its exit code. With
   * {@code --registry}, it needs no cluster.
   */
  public int use(ClientConnection connection, ToIntFunction<SchemaCache> task) {
    check(connection);
    return connection.administer(tools -> task.applyAsInt(await(find(connection, tools))));
  }

  /** Throws what the future fails with. A registry's calls have the limit of {@code --timeout}. */
  public static <T> T await(Future<T> answer) {
    return Uni.createFrom().completionStage(answer.toCompletionStage()).await().indefinitely();
  }

  /** Tells mistakes, and asks for a password, before the command begins. */
  public void check(ClientConnection connection) {
    connection.check(() -> address(connection, named(connection).orElse("http://localhost")));
  }

  public Future<SchemaCache> find(ClientConnection connection, Tools tools) {
    return find(connection, tools, false).map(found -> found.orElseThrow(RegistryOptions::none));
  }

  /**
   * @param onlyIfUsed empty for the cluster's own while that has never had a schema
   */
  public Future<Optional<SchemaCache>> find(
      ClientConnection connection, Tools tools, boolean onlyIfUsed) {
    Optional<String> named = named(connection);
    Future<Optional<String>> url =
        named.isPresent()
            ? Future.succeededFuture(named)
            : Gofka.toFuture(tools.connect().chain(() -> tools.nodes().registryUrl(onlyIfUsed)));
    return url.map(
        found ->
            found
                .map(at -> new RemoteRegistry(tools.vertx(), address(connection, at)))
                .map(registry -> new SchemaCache(tools.vertx(), registry, Clock.SYSTEM)));
  }

  private static Optional<String> named(ClientConnection connection) {
    return connection.registry().url().or(() -> connection.page().map(at -> at(connection, at)));
  }

  private static String at(ClientConnection connection, String page) {
    String top = PageAddress.parse(page, connection.security().tls().isPresent()).toString();
    return top.replaceFirst("/+$", "") + "/registry";
  }

  private static RestAddress address(ClientConnection connection, String url) {
    return connection
        .registry()
        .address(url, connection::security)
        .withTimeoutMs(connection.timeout().toMillis());
  }

  private static RegistryException none() {
    return new RegistryException(
        RegistryException.UNREACHABLE,
        "The broker advertises no schema registry that this machine can reach.");
  }

  /** Why a registry can't be used, with the options that help. */
  public static String explain(Throwable cause) {
    return cause instanceof RegistryException refusal
        ? CommandError.of(refusal).message()
        : String.valueOf(cause.getMessage());
  }
}
