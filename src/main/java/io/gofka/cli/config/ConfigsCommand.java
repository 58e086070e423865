package io.gofka.cli.config;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.text.SettingText;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka configs}: settings, where they come from, and what they mean. */
@Command(
    name = "configs",
    description = ConfigsCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {ConfigsCommand.Change.class, ConfigsCommand.Unset.class, HelpCommand.class},
    footer = {
      "",
      "Examples:",
      "  gofka configs topic orders                       what isn't the default",
      "  gofka configs topic orders retention.ms          one setting with its meaning",
      "  gofka configs set topic orders retention.ms=30d",
      "  gofka configs set broker all log.retention.ms=3d the default of all brokers"
    })
public final class ConfigsCommand implements Callable<Integer> {
  public static final String SUMMARY =
      "Show, set and unset the settings of a topic, a group or a broker.";

  @Mixin private ClientConnection connection;
  @Mixin private Owner owner;
  @Spec private CommandSpec spec;

  @Parameters(
      index = "2..*",
      paramLabel = "SETTING",
      description = "Shows these settings with their full descriptions.")
  private List<String> names = List.of();

  @Option(
      names = {"-a", "--all"},
      description = "Also show the settings that have their default values.")
  private boolean all;

  @Override
  public Integer call() {
    ConfigResource resource = owner.resource(connection);
    return connection.use(
        kafka -> {
          owner.check(connection, kafka);
          report(connection, kafka, resource)
              .print(names, all, connection.json(), spec.commandLine().getOut());
          return 0;
        });
  }

  /** {@code gofka configs set}. */
  @Command(
      name = "set",
      description =
          "Set some settings; the others stay as they are. Warns if that deletes records.",
      abbreviateSynopsis = true)
  static final class Change implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private Owner owner;
    @Mixin LossWarnings warnings;
    @Spec private CommandSpec spec;

    @Parameters(
        index = "2..*",
        arity = "1..*",
        paramLabel = "NAME=VALUE",
        description = "Times may have a unit, as in retention.ms=7d, and sizes, as in 1GiB.")
    private List<String> settings;

    @Override
    public Integer call() {
      ConfigResource resource = owner.resource(connection);
      Map<String, String> parsed = SettingText.parseAll(settings, connection::mistake);
      return connection.use(
          kafka -> {
            owner.check(connection, kafka);
            parsed.keySet().forEach(name -> owner.warnIfUnknown(connection, name));
            warnings.give(connection, Tools.of(kafka), resource, parsed, Set.of());
            connection.await(kafka.admin().ensureSettings(resource, parsed));
            Map<String, Object> now = new TreeMap<>(parsed);
            now.replaceAll((name, value) -> owner.isSecret(name) ? SettingReport.HIDDEN : value);
            print(spec.commandLine().getOut(), connection.json(), resource, now);
            return 0;
          });
    }
  }

  /** {@code gofka configs unset}. */
  @Command(
      name = "unset",
      description = "Remove settings, so that the defaults apply again.",
      abbreviateSynopsis = true)
  static final class Unset implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private Owner owner;
    @Mixin LossWarnings warnings;
    @Spec private CommandSpec spec;

    @Parameters(
        index = "2..*",
        arity = "1..*",
        paramLabel = "SETTING",
        description = "Names of settings.")
    private List<String> names;

    @Override
    public Integer call() {
      ConfigResource resource = owner.resource(connection);
      Set<String> removed = new TreeSet<>(names);
      return connection.use(
          kafka -> {
            owner.check(connection, kafka);
            report(connection, kafka, resource).requireKnown(removed);
            warnings.give(connection, Tools.of(kafka), resource, Map.of(), removed);
            connection.await(kafka.admin().ensureDefaults(resource, removed));
            Map<String, Object> now = new TreeMap<>();
            removed.forEach(name -> now.put(name, "default"));
            print(spec.commandLine().getOut(), connection.json(), resource, now);
            return 0;
          });
    }
  }

  private static SettingReport report(
      ClientConnection connection, Gofka kafka, ConfigResource resource) {
    return new SettingReport(
        resource.toString(), connection.await(Tools.of(kafka).describeSettings(resource)));
  }

  private static void print(
      PrintWriter out, boolean json, ConfigResource resource, Map<String, Object> now) {
    if (json) {
      out.println(new JsonObject().put("settings", new JsonObject(now)).encodePrettily());
    } else {
      now.forEach((name, value) -> out.println(resource + ": " + name + " is now " + value));
    }
  }
}
