package io.gofka.cli.profile;

import io.gofka.cli.CommandOutput;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.cli.ProgramFile;
import io.gofka.cli.chaos.PageAddress;
import io.gofka.cli.login.CommandConfig;
import io.gofka.cli.login.ConnectLogin;
import io.gofka.cli.login.IssuerOptions;
import io.gofka.cli.login.LoginOptions;
import io.gofka.cli.login.Profiles;
import io.gofka.cli.login.RegistryLogin;
import io.gofka.cli.text.TextTable;
import io.gofka.client.connection.ClientException;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka profiles}: names for the address, TLS and login of clusters. */
@Command(
    name = "profiles",
    description = ProfilesCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      ProfilesCommand.ListProfiles.class,
      ProfilesCommand.Add.class,
      ProfilesCommand.Use.class,
      ProfilesCommand.Remove.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka profiles add prod -b SASL_SSL://kafka.example.com:9093 --user ann",
      "  gofka topics --profile prod",
      "  gofka profiles use prod"
    })
public final class ProfilesCommand implements Callable<Integer> {
  public static final String SUMMARY = "Save a cluster's address and login under a name.";

  @Mixin private CommandOutput output;

  @Option(names = "--names", description = "Print only the names, one per line.")
  private boolean names;

  private record Line(String name, boolean isDefault, CommandConfig config, Optional<String> user) {
    JsonObject json() {
      return new JsonObject()
          .put("name", name)
          .put("default", isDefault)
          .put("bootstrap", config.bootstrap())
          .put("protocol", config.shownProtocol())
          .put("user", user.orElse(null))
          .put("issuer", config.issuer().orElse(null))
          .put("page", config.page().orElse(null));
    }
  }

  private static Profiles profiles() {
    return Profiles.of(System.getenv());
  }

  @Override
  public Integer call() {
    return list(output, names);
  }

  private static int list(CommandOutput output, boolean names) {
    Listing<Line> all =
        new Listing<>("profiles", output.checked(ProfilesCommand::lines), Line::json);
    return names
        ? all.printNames(output, line -> Stream.of(line.name()))
        : all.printTable(
            output,
            ProfilesCommand::print,
            "There are no profiles; 'gofka profiles add' makes one.");
  }

  private static List<Line> lines() {
    Profiles profiles = profiles();
    String chosen = profiles.defaultName().orElse("");
    return profiles.names().stream().map(name -> line(name, name.equals(chosen))).toList();
  }

  private static Line line(String name, boolean isDefault) {
    CommandConfig config = profiles().peek(name);
    try {
      Optional<String> user =
          config.hasIssuer() ? profiles().issuerLogin(name, config).user() : config.user();
      return new Line(name, isDefault, config, user);
    } catch (IllegalArgumentException | ClientException toldWhenItIsUsed) {
      return new Line(name, isDefault, config, Optional.empty());
    }
  }

  private static void print(List<Line> lines, PrintWriter out) {
    TextTable table = new TextTable("PROFILE", "BOOTSTRAP", "PROTOCOL", "USER", "PAGE");
    for (Line line : lines) {
      table.add(
          line.name() + (line.isDefault() ? " (default)" : ""),
          String.join(",", line.config().bootstrap()),
          line.config().shownProtocol(),
          line.user().orElse("-"),
          line.config().page().orElse("-"));
    }
    table.print(out);
  }

  /** {@code gofka profiles list}. */
  @Command(name = "list", description = "List the profiles.")
  static final class ListProfiles implements Callable<Integer> {
    @Mixin private CommandOutput output;

    @Override
    public Integer call() {
      return list(output, false);
    }
  }

  /** {@code gofka profiles add}. */
  @Command(
      name = "add",
      description = "Save an address with its TLS and login, in a file that only you can read.",
      abbreviateSynopsis = true)
  @SuppressWarnings("unused") // The values are read by their names.
  static final class Add implements Callable<Integer> {
    @Mixin private CommandOutput output;

    @Parameters(paramLabel = "NAME", description = "Name of the profile.")
    private String name;

    @Option(
        names = {"-b", LoginOptions.BOOTSTRAP, "--bootstrap-server"},
        paramLabel = "HOST:PORT",
        split = ",",
        description = "Addresses of brokers.")
    private List<String> bootstrap;

    @Option(
        names = LoginOptions.PAGE,
        paramLabel = "URL",
        description = "Address of its dashboard.")
    private String page;

    @ArgGroup(validate = false, heading = LoginOptions.HEADING)
    private LoginOptions login;

    @ArgGroup(validate = false, heading = "%nIdentity provider:%n")
    private IssuerOptions issuer;

    @ArgGroup(validate = false, heading = "%nSchema registry:%n")
    private RegistryLogin registry;

    @ArgGroup(validate = false, heading = "%nKafka Connect:%n")
    private ConnectLogin connect;

    @Override
    public Integer call() {
      Path file = output.checked(this::add);
      String addresses = String.join(",", profiles().peek(name).bootstrap());
      String next =
          profiles().peek(name).hasIssuer()
              ? " Log in with " + ProgramFile.call("login --profile %s", name) + "."
              : "";
      output.print(
          "Profile '%s' for %s is saved in %s.%s".formatted(name, addresses, file, next),
          new JsonObject().put("profile", name).put("file", file.toString()));
      return 0;
    }

    private Path add() {
      LoginOptions.Given given = LoginOptions.Given.forNewProfile(output::option, System.getenv());
      given.page().ifPresent(address -> PageAddress.parse(address, false));
      return profiles().add(name, given.asProperties());
    }
  }

  /** {@code gofka profiles use}. */
  @Command(
      name = "use",
      description = "Make a profile the default, for commands that name no cluster.",
      abbreviateSynopsis = true)
  static final class Use implements Callable<Integer> {
    @Mixin private CommandOutput output;

    @Parameters(arity = "0..1", paramLabel = "PROFILE", description = "Name of the profile.")
    private String name;

    @Option(names = "--none", description = "Have no default profile.")
    private boolean none;

    @Override
    public Integer call() {
      if (none == (name != null)) {
        throw output.mistake("Give either the name of a profile or --none");
      }
      output.check(() -> profiles().setDefault(Optional.ofNullable(name)));
      output.print(
          none ? "There is no default profile." : "Profile '" + name + "' is the default.",
          new JsonObject().put("default", name));
      return 0;
    }
  }

  /** {@code gofka profiles remove}. */
  @Command(
      name = "remove",
      description = "Remove a profile, with its password or tokens. The cluster isn't touched.",
      abbreviateSynopsis = true)
  static final class Remove implements Callable<Integer> {
    @Mixin private CommandOutput output;

    @Parameters(paramLabel = "PROFILE", description = "Name of the profile.")
    private String name;

    @Override
    public Integer call() throws InterruptedException {
      if (output.checked(() -> profiles().hasTokens(name))) {
        logOut();
      }
      output.check(() -> profiles().remove(name));
      output.print("Profile '" + name + "' is removed.", new JsonObject().put("profile", name));
      return 0;
    }

    private void logOut() throws InterruptedException {
      try {
        profiles().issuerLogin(name, profiles().peek(name)).logOut();
      } catch (IllegalArgumentException | ClientException failure) {
        String warning = "The logout has failed: " + failure.getMessage() + ".";
        output
            .err()
            .println(
                output.json()
                    ? JsonObject.of("warning", JsonObject.of("message", warning)).encode()
                    : "Warning: " + warning);
      }
    }
  }
}
