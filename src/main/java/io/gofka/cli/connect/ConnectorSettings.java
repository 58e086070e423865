package io.gofka.cli.connect;

import static io.gofka.cli.schema.RegistryOptions.await;

import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.login.SmallFiles;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.ConnectorFile;
import io.gofka.tools.connect.ConnectorSecrets;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.SettingsChange;
import io.gofka.tools.connect.SettingsCheck;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that give a connector settings, after its plugin has checked them. */
abstract class ConnectorSettings extends ConnectorAction {
  @Option(names = "--dry-run", description = "Only let the plugin check the settings.")
  private boolean dryRun;

  abstract SettingsChange change();

  @Override
  final int run(Connectors connectors, Tools tools) {
    SettingsChange change = change();
    String name = change.connector();
    SettingsCheck check = await(dryRun ? connectors.check(change) : connectors.save(change));
    check.misspelt(change.set().keySet()).forEach(connection::warn);
    List<String> errors = check.errors();
    if (!errors.isEmpty()) {
      return connection.fail(
          CommandError.listing("CONNECT_INVALID", errors, PlanOptions.UNCHANGED));
    }
    connection.nameProfile();
    return dryRun
        ? done(name, "The settings of connector '" + name + "' are valid. " + PlanOptions.UNCHANGED)
        : started(name, change.savedSentence());
  }

  static Map<String, String> read(Path file) {
    byte[] content = SmallFiles.read(file);
    try {
      return ConnectorFile.settings(content);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(file + " can't be used: " + wrong.getMessage(), wrong);
    }
  }

  @Command(name = "create", description = "Create a connector from a file with its settings.")
  static final class Create extends ConnectorSettings {
    @Parameters(
        paramLabel = "FILE",
        description = "Properties, a JSON object of settings, or JSON with name and config.")
    private Path file;

    @Option(
        names = "--name",
        paramLabel = "CONNECTOR",
        description = "Name of the connector. Default: the name in the file.")
    private String name;

    @Override
    SettingsChange change() {
      Map<String, String> settings = read(file);
      if (name != null) {
        settings.put(Connector.NAME, name);
      }
      if (!settings.containsKey(Connector.NAME)) {
        throw connection.mistake(file + " has no name. Add the setting name, or give --name");
      }
      return SettingsChange.creating(settings.get(Connector.NAME), settings);
    }
  }

  @Command(
      name = "set",
      description = "Change some settings of a connector, which restarts. The others stay.")
  static final class Change extends ConnectorSettings {
    @Parameters(index = "0", paramLabel = "CONNECTOR", description = "Name of the connector.")
    private String name;

    @Parameters(
        index = "1..*",
        paramLabel = "NAME=VALUE",
        description = "Settings without secrets.")
    private List<String> assignments = List.of();

    @Option(
        names = "--file",
        paramLabel = "FILE",
        description = "Set the settings in this file, which may have secrets.")
    private Path file;

    @Option(
        names = "--unset",
        paramLabel = "NAME",
        description = "Remove a setting. May be repeated.")
    private List<String> unset = List.of();

    @Override
    SettingsChange change() {
      Map<String, String> set = new HashMap<>(file == null ? Map.of() : read(file));
      for (String assignment : assignments) {
        String[] parts = assignment.split("=", 2);
        if (parts.length < 2 || parts[0].isEmpty()) {
          throw connection.mistake("Write each setting as NAME=VALUE");
        }
        if (ConnectorSecrets.isSecret(parts[0], parts[1])) {
          throw connection.mistake(
              parts[0] + " has a secret, and other users can see arguments. Give it with --file");
        }
        set.put(parts[0], parts[1]);
      }
      if (set.isEmpty() && unset.isEmpty()) {
        throw connection.mistake("Give NAME=VALUE, --file or --unset");
      }
      return SettingsChange.changing(name, set, Set.copyOf(unset));
    }
  }
}
