package io.gofka.cli;

import io.gofka.cli.login.ConnectLogin;
import io.gofka.cli.login.LoginOptions;
import io.gofka.cli.login.ProfileOption;
import io.gofka.cli.login.RegistryLogin;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.common.HostPort;
import io.gofka.common.ProtectionRule;
import io.gofka.common.ShellCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that all commands about a cluster share. */
public class ConnectionOptions extends CommandOutput {
  private static final int MAX_TIMEOUT_SECONDS = 3_600;

  @Option(
      names = {"-b", LoginOptions.BOOTSTRAP, "--bootstrap-server"},
      paramLabel = "HOST:PORT",
      split = ",",
      description =
          "Addresses of brokers, optionally with a protocol such as SSL:// in front. Default: the variable"
              + " GOFKA_BOOTSTRAP, a profile, or 127.0.0.1:9092.")
  @SuppressWarnings("unused") // Its value is read by its name.
  private List<String> bootstrap;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description =
          "How long to wait for the cluster's answer. A broker, controller or bucket counts as missing after a sixth of this time, or 5 s if that is longer. Default: ${DEFAULT-VALUE}.")
  private int ownTimeoutSeconds;

  @Option(
      names = "--strict",
      description =
          "Exit with 3 if the result is incomplete, or shows a problem that doesn't make the command fail.")
  private boolean ownStrict;

  @ArgGroup(validate = false, heading = LoginOptions.HEADING)
  @SuppressWarnings("unused") // Its values are read by their names.
  private LoginOptions loginOptions;

  @Mixin
  @SuppressWarnings("unused") // Its value is read by its name.
  private ProfileOption profile;

  /** Read once: files may be pipes, and the password may be typed. */
  private LoginOptions.Given login;

  private ClientSecurity security;
  private RegistryLogin.Given registry;
  private ConnectLogin.Given connect;

  private Map<String, String> environment = System.getenv();

  /** For a command's second cluster, which must not get the first cluster's login or registry. */
  public final void ignoreVariables() {
    environment = new HashMap<>(environment);
    environment.keySet().removeIf(name -> name.startsWith("GOFKA_"));
  }

  /** How long to wait for an answer. */
  public final Duration timeout() {
    int seconds = given("--timeout", ownTimeoutSeconds);
    if (seconds < 1 || seconds > MAX_TIMEOUT_SECONDS) {
      throw mistake("--timeout takes 1 to " + MAX_TIMEOUT_SECONDS + " seconds");
    }
    return Duration.ofSeconds(seconds);
  }

  /** Whether an incomplete result or a problem changes the exit code. */
  public final boolean isStrict() {
    return given("--strict", ownStrict);
  }

  public final List<HostPort> addresses() {
    return checked(login()::bootstrap).addresses();
  }

  /** Tells people which cluster is changed, where a profile has chosen it. */
  public final void nameProfile() {
    if (!json() && login().profile().isPresent()) {
      String addresses = checked(login()::bootstrap).text();
      out().println("Profile '" + login().profile().get() + "': " + addresses);
    }
  }

  /**
   * Adds the options that have chosen this cluster to each {@code 'gofka …'} in the text. Otherwise
   * a pasted command would use the default cluster.
   */
  public final String withClusterOptions(String text) {
    return clusterOptions().addToCommandsIn(text);
  }

  /** The cluster words the command that lifts a protection, and doesn't know these options. */
  @Override
  final String completed(String message) {
    return ProtectionRule.withOptions(message, clusterOptions());
  }

  /** The options that have chosen this cluster. */
  public final ShellCommand clusterOptions() {
    return LoginOptions.CLUSTER_OPTIONS.stream()
        .flatMap(name -> option(name).map(value -> ShellCommand.option(name, value)).stream())
        .reduce(ShellCommand.NONE, ShellCommand::followedBy);
  }

  /** TLS and login. The first call may ask for the password. */
  public final ClientSecurity security() {
    if (security == null) {
      security = checked(login()::security);
    }
    return security;
  }

  /** The first call may ask for a password. */
  public final RegistryLogin.Given registry() {
    if (registry == null) {
      registry = checked(login()::registry);
    }
    return registry;
  }

  /** The workers of Kafka Connect. The first call may ask for a password. */
  public final ConnectLogin.Given connect() {
    if (connect == null) {
      connect = checked(login()::connect);
    }
    return connect;
  }

  /** The dashboard that a profile or {@code --command-config} names. */
  public final Optional<String> page() {
    return login().config().page();
  }

  /** Further properties for the client, from a profile or {@code --command-config}. */
  public final Map<String, String> clientProperties() {
    return login().config().forClient();
  }

  private LoginOptions.Given login() {
    if (login == null) {
      login = checked(() -> new LoginOptions.Given(this::option, environment));
    }
    return login;
  }
}
