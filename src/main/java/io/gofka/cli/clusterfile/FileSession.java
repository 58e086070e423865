package io.gofka.cli.clusterfile;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.connect.ConnectOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.schema.Registry;
import io.gofka.schema.SchemaCache;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.apply.Applier;
import io.gofka.tools.connect.ConnectAddress;
import io.gofka.tools.connect.Connectors;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives a command about a cluster file its {@link Applier}, and prints the file's problems. */
final class FileSession {
  static final String REFUSED = "FILE_REFUSED";
  static final String INCOMPLETE = "INCOMPLETE_VIEW";

  private final ClientConnection connection;
  private final RegistryOptions options;
  private final ConnectOptions connect;
  private Optional<Registry> registry = Optional.empty();

  FileSession(ClientConnection connection, RegistryOptions options, ConnectOptions connect) {
    this.connect = connect;
    this.connection = connection;
    this.options = options;
  }

  /** Reads the file before it connects. Returns the exit code. */
  int run(Supplier<ClusterFile> reading, ClientConnection.Task<Applier> task) {
    ClusterFile file;
    try {
      file = reading.get();
    } catch (ClusterFileException mistakes) {
      return refuse(mistakes);
    }
    if (file.concerns(Kind.SCHEMAS)) {
      options.check(connection);
    }
    Optional<ConnectAddress> workers =
        file.concerns(Kind.CONNECTORS) ? connect.find(connection) : Optional.empty();
    return connection.administer(
        tools -> {
          Applier applier = new Applier(tools, () -> registry(tools, file), file);
          workers.ifPresent(address -> applier.useWorkers(new Connectors(tools.vertx(), address)));
          return task.run(applier);
        });
  }

  int refuse(ClusterFileException problems) {
    return connection.fail(new CommandError(REFUSED, problems.getMessage().lines().toList()));
  }

  /** A file that only owns subjects needs no registry that has never had a schema. */
  private Optional<Registry> registry(Tools tools, ClusterFile file) {
    if (registry.isEmpty()) {
      boolean onlyIfUsed = file.schemas().isEmpty() && file.registry().values().isEmpty();
      registry =
          RegistryOptions.await(options.find(connection, tools, onlyIfUsed))
              .map(SchemaCache::registry);
    }
    return registry;
  }
}
