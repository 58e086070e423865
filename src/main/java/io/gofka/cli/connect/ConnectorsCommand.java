package io.gofka.cli.connect;

import static io.gofka.cli.schema.RegistryOptions.await;

import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.cli.text.TextTable;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.Overview;
import io.gofka.tools.connect.SinkLags;
import io.vertx.core.json.JsonObject;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka connectors}, and its commands that read. */
@Command(
    name = "connectors",
    description = {
      ConnectorsCommand.SUMMARY,
      "The first line says whether data flows, and if not, why. With --strict, the exit code is 3"
          + " if a connector or a worker is in trouble."
    },
    subcommands = {
      ConnectorsCommand.ListConnectors.class,
      ConnectorsCommand.Describe.class,
      ConnectorsCommand.ListPlugins.class,
      ConnectorSettings.Create.class,
      ConnectorSettings.Change.class,
      ConnectorControls.Pause.class,
      ConnectorControls.Resume.class,
      ConnectorControls.Stop.class,
      ConnectorControls.Restart.class,
      ConnectorsCommand.ShowOffsets.class,
      ConnectorControls.ResetOffsets.class,
      ConnectorControls.Delete.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka connectors --connect http://localhost:8083",
      "  gofka connectors create shop-db.json",
      "  gofka connectors describe shop-db --trace",
      "  gofka connectors restart shop-db                 restarts the failed tasks"
    })
public final class ConnectorsCommand extends ConnectorAction {
  public static final String SUMMARY = "Show and manage the connectors of Kafka Connect.";

  @Option(names = "--names", description = "Print only the names, one per line.")
  @SuppressWarnings("unused") // Its value is read by its name.
  private boolean names;

  @Override
  int run(Connectors connectors, Tools tools) {
    return list(this, connectors, tools);
  }

  private static int list(ConnectorAction action, Connectors connectors, Tools tools) {
    Overview overview = await(connectors.overview()).known();
    if (action.connection.option("--names").isPresent()) {
      var all = overview.connectors().stream().map(Connector::name).toList();
      return new Listing<>("connectors", all, name -> JsonObject.of("name", name))
          .printNames(action.connection, Stream::of);
    }
    new ConnectorReport(action.connection, withLags(overview, tools)).printAll();
    return 0;
  }

  private static Overview withLags(Overview overview, Tools tools) {
    return overview.withLags(
        SinkLags.measure(tools, overview, tools.patience().multipliedBy(2)).await().indefinitely());
  }

  @Command(name = "list", description = "List the connectors, the worst first.")
  static final class ListConnectors extends ConnectorAction {
    @Option(names = "--names", description = "Print only the names, one per line.")
    @SuppressWarnings("unused") // Its value is read by its name.
    private boolean names;

    @Override
    int run(Connectors connectors, Tools tools) {
      return list(this, connectors, tools);
    }
  }

  @Command(
      name = "describe",
      aliases = "show",
      description = "Show a connector's tasks, topics and settings, without its secrets.")
  static final class Describe extends ConnectorAction {
    @Parameters(paramLabel = "CONNECTOR", description = "Name of the connector.")
    private String name;

    @Option(names = "--trace", description = "Also print the stack traces of failed tasks.")
    private boolean trace;

    @Override
    int run(Connectors connectors, Tools tools) {
      Overview overview = withLags(await(connectors.overview()).only(name), tools);
      var topics = await(connectors.topicsOf(overview.connectors().get(0)));
      new ConnectorReport(connection, overview).printOne(topics, trace);
      return 0;
    }
  }

  @Command(name = "plugins", description = "List the connector classes that the workers have.")
  static final class ListPlugins extends ConnectorAction {
    @Override
    int run(Connectors connectors, Tools tools) {
      return new Listing<>("plugins", await(connectors.plugins().list()), RecordJson::of)
          .printTable(
              connection,
              (all, out) -> {
                TextTable table = new TextTable("CLASS", "TYPE", "VERSION");
                all.forEach(plugin -> table.add(plugin.name(), plugin.type(), plugin.version()));
                table.print(out);
              },
              "The workers have no connector plugin. Check their plugin.path.");
    }
  }

  @Command(name = "offsets", description = "Show where a connector goes on. Needs Kafka 3.5.")
  static final class ShowOffsets extends ConnectorAction {
    @Parameters(paramLabel = "CONNECTOR", description = "Name of the connector.")
    private String name;

    @Override
    int run(Connectors connectors, Tools tools) {
      return new Listing<>("offsets", await(connectors.offsets(name)), RecordJson::of)
          .printTable(
              connection,
              ConnectorReport::printOffsets,
              "Connector '" + name + "' has committed no offset.");
    }
  }
}
