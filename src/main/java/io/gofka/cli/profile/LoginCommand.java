package io.gofka.cli.profile;

import io.gofka.cli.oauth.DeviceCode;
import io.gofka.cli.oauth.ProfileLogin;
import io.gofka.client.connection.ClientException;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.net.URI;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gofka login}: gets the tokens of a profile by OAuth's device flow. */
@Command(
    name = "login",
    description = {
      LoginCommand.SUMMARY,
      "It shows a code, which you approve in a browser on any device. The tokens are saved with"
          + " the profile, and commands renew them."
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  gofka profiles add prod -b SASL_SSL://kafka.example.com:9093 \\",
      "      --issuer https://login.example.com --issuer-client-id gofka-cli",
      "  gofka login --profile prod"
    })
public final class LoginCommand implements Callable<Integer> {
  public static final String SUMMARY = "Log in at the identity provider of a profile.";

  @Mixin private IssuerAccess access;

  @Override
  public Integer call() throws InterruptedException {
    ProfileLogin login = access.login();
    try {
      print(login.profile(), login.logIn(this::show));
      return 0;
    } catch (ClientException failure) {
      return access.fail(login, failure);
    }
  }

  /** On the standard error, because it is no result. */
  private void show(DeviceCode code) {
    PrintWriter err = access.err();
    if (access.json()) {
      JsonObject fields =
          new JsonObject()
              .put("code", code.userCode())
              .put("url", code.url().toString())
              .put("urlWithCode", code.urlWithCode().map(URI::toString).orElse(null))
              .put("expiresInMs", code.lifetimeMs());
      err.println(new JsonObject().put("approve", fields).encode());
    } else {
      err.println("Open " + code.urlWithCode().orElse(code.url()));
      err.printf(
          "and %s the code %s. It is valid for %s; Ctrl-C cancels.%n",
          code.urlWithCode().isPresent() ? "confirm" : "enter",
          code.userCode(),
          minutes(code.lifetimeMs()));
    }
    err.flush();
  }

  private void print(String profile, ProfileLogin.LoggedIn result) {
    String limit =
        " The issuer gave no refresh token, so the login ends in %s; check the scope offline_access."
            .formatted(minutes(result.lifetimeMs()));
    access.print(
        "Logged in%s with profile '%s'.%s"
            .formatted(
                result.user().map(name -> " as " + name).orElse(""),
                profile,
                result.isRenewable() ? "" : limit),
        new JsonObject()
            .put("profile", profile)
            .put("user", result.user().orElse(null))
            .put("renewable", result.isRenewable()));
  }

  private static String minutes(long ms) {
    return ms < 120_000 ? ms / 1_000 + " s" : ms / 60_000 + " minutes";
  }
}
