package io.gofka.cli.chaos;

import io.gofka.cli.CommandOutput;
import io.gofka.cli.login.LoginOptions;
import io.gofka.cli.login.ProfileOption;
import io.gofka.client.connection.ClientSecurity;
import java.net.URI;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of all commands that talk to the page of a node. */
final class PageOptions extends CommandOutput {
  private static final String DEFAULT_PAGE = "http://127.0.0.1:8080";

  @Option(
      names = LoginOptions.PAGE,
      paramLabel = "URL",
      description =
          "URL of a node's dashboard. Default: the variable GOFKA_PAGE, a profile, or "
              + DEFAULT_PAGE
              + ".")
  @SuppressWarnings("unused") // Its value is read by its name.
  private String page;

  @Mixin
  @SuppressWarnings("unused") // Its value is read by its name.
  private ProfileOption profile;

  @ArgGroup(validate = false, heading = LoginOptions.HEADING)
  @SuppressWarnings("unused") // Its values are read by their names.
  private LoginOptions login;

  /**
   * @throws ParameterException when it isn't the address of a page
   */
  PageClient connect() {
    return checked(() -> connect(LoginOptions.Given.forPage(this::option, System.getenv())));
  }

  private PageClient connect(LoginOptions.Given given) {
    if (given.profile().isPresent() && given.page().isEmpty()) {
      throw mistake("Profile '" + given.profile().get() + "' has no dashboard: give --page");
    }
    ClientSecurity security = given.pageSecurity();
    URI address = PageAddress.parse(given.page().orElse(DEFAULT_PAGE), security.tls().isPresent());
    if (!json()) {
      given.profile().ifPresent(name -> out().println("Profile '" + name + "': " + address));
    }
    return new PageClient(address, security);
  }
}
