package io.gofka.cli.profile;

import io.gofka.cli.CommandError;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.login.LoginOptions;
import io.gofka.cli.login.ProfileOption;
import io.gofka.cli.oauth.ProfileLogin;
import io.gofka.client.connection.ClientException;
import picocli.CommandLine.Mixin;

/** The options of the commands that talk to a profile's issuer. */
final class IssuerAccess extends CommandOutput {
  @Mixin
  @SuppressWarnings("unused") // Its value is read by its name.
  private ProfileOption profile;

  ProfileLogin login() {
    return checked(() -> new LoginOptions.Given(this::option, System.getenv()).issuerLogin());
  }

  /** Prints the failure, and returns the exit code. */
  int fail(ProfileLogin login, ClientException failure) {
    return fail(
        new CommandError(
            failure.kind().name(),
            "Profile '%s': %s.".formatted(login.profile(), failure.getMessage())));
  }
}
