package io.gofka.cli.profile;

import io.gofka.cli.oauth.ProfileLogin;
import io.gofka.cli.oauth.ProfileLogin.LoggedOut;
import io.gofka.client.connection.ClientException;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gofka logout}: ends what {@link LoginCommand} has begun. */
@Command(name = "logout", description = LogoutCommand.SUMMARY, abbreviateSynopsis = true)
public final class LogoutCommand implements Callable<Integer> {
  public static final String SUMMARY = "Revoke and delete the tokens of 'gofka login'.";

  @Mixin private IssuerAccess access;

  @Override
  public Integer call() throws InterruptedException {
    ProfileLogin login = access.login();
    try {
      print(login.profile(), login.logOut());
      return 0;
    } catch (ClientException failure) {
      return access.fail(login, failure);
    }
  }

  private void print(String profile, LoggedOut result) {
    String outcome =
        switch (result) {
          case NOT_LOGGED_IN -> "was not logged in.";
          case REVOKED -> "is logged out.";
          case ONLY_DELETED ->
              "is logged out here. The issuer can't revoke the tokens; end the session on its own pages.";
        };
    access.print(
        "Profile '" + profile + "' " + outcome,
        new JsonObject().put("profile", profile).put("revoked", result == LoggedOut.REVOKED));
  }
}
