package io.gofka.cli.oauth;

import io.gofka.cli.CtrlC;
import io.gofka.cli.ProgramFile;
import io.gofka.client.connection.ChangingSecret;
import io.gofka.client.connection.ChangingSecret.Value;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.client.connection.Login;
import io.gofka.common.Clock;
import io.gofka.platform.security.oauth.Discovery;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The login of one profile at its issuer, from {@code gofka login} to {@code gofka logout}.
 *
 * <p>Many issuers take each refresh token once, and end the login at its second use. So a command
 * renews the tokens only with the file's lock, and only if no other command has just done so.
 */
public final class ProfileLogin {
  private static final long ANSWER_MS = 15_000;

  /** Pause between attempts to renew a token that is still valid. */
  private static final long RETRY_MS = 5_000;

  /** What {@link #logIn} has got. */
  public record LoggedIn(Optional<String> user, boolean isRenewable, long lifetimeMs) {}

  /** What {@link #logOut} has done. */
  public enum LoggedOut {
    NOT_LOGGED_IN,
    REVOKED,
    /** The tokens are deleted, but the issuer offers no way to revoke them. */
    ONLY_DELETED
  }

  private final String profile;
  private final IssuerSettings settings;
  private final TokenFile file;
  private final IssuerCalls http;
  private final Clock clock;
  private final long answerMs;

  /**
   * @param properties of the profile
   * @throws IllegalArgumentException for a mistake in them
   */
  public ProfileLogin(String profile, Map<String, String> properties, Path tokenFile) {
    this(profile, IssuerSettings.of(properties), tokenFile, Clock.SYSTEM, ANSWER_MS);
  }

  ProfileLogin(
      String profile, IssuerSettings settings, Path tokenFile, Clock clock, long answerMs) {
    this.profile = profile;
    this.settings = settings;
    this.file = new TokenFile(tokenFile, 2 * answerMs);
    this.http = new IssuerCalls(settings, answerMs);
    this.clock = clock;
    this.answerMs = answerMs;
  }

  public String profile() {
    return profile;
  }

  /** Waits for the user's approval. An earlier login stays until the new tokens replace it. */
  public LoggedIn logIn(Consumer<DeviceCode> show) throws InterruptedException {
    return logIn(show, Thread::sleep);
  }

  LoggedIn logIn(Consumer<DeviceCode> show, DeviceFlow.Pause pause) throws InterruptedException {
    Tokens tokens = new DeviceFlow(settings, http, clock, pause).run(show);
    return file.locked(
        () -> {
          file.write(tokens);
          return new LoggedIn(tokens.user(), tokens.refresh().isPresent(), tokens.lifetimeMs());
        });
  }

  /** Who is logged in, by the saved tokens. */
  public Optional<String> user() {
    return file.read().filter(this::isOwn).flatMap(Tokens::user);
  }

  /** For a client. Each of its logins reads the file, so it sees what other commands have saved. */
  public Login forClient() {
    var limits = new ChangingSecret.Limits(4 * answerMs, new Pauses(500, (int) RETRY_MS));
    return Login.bearer(
        new ChangingSecret("profile '" + profile + "'", this::accessToken, limits, clock),
        Map.of());
  }

  /** A valid access token. It is renewed if that is due, but also serves if the renewal fails. */
  Value accessToken() throws InterruptedException {
    Tokens tokens = saved();
    if (tokens.isDue(clock.timestampMs())) {
      try {
        tokens = file.locked(this::renewIfDue);
      } catch (ClientException failure) {
        Optional<Tokens> kept = file.read().filter(this::isOwn);
        long leftMs = kept.map(old -> old.leftMs(clock.timestampMs())).orElse(0L);
        if (leftMs <= 0) {
          throw failure;
        }
        return new Value(kept.orElseThrow().access(), Math.min(RETRY_MS, leftMs / 2), leftMs);
      }
    }
    return new Value(tokens.access(), 0, tokens.leftMs(clock.timestampMs()));
  }

  private Tokens saved() {
    Tokens tokens =
        file.read().filter(this::isOwn).orElseThrow(() -> ended("you are not logged in"));
    file.requirePrivate();
    return tokens;
  }

  private boolean isOwn(Tokens tokens) {
    return tokens.registration().belongsTo(settings);
  }

  @SuppressWarnings("try") // The hook works by being open.
  private Tokens renewIfDue() {
    Tokens tokens = saved();
    if (!tokens.isDue(clock.timestampMs())) {
      return tokens;
    }
    String refresh = tokens.refresh().orElseThrow(() -> ended("the login has expired"));
    CompletableFuture<Void> finished = new CompletableFuture<>();
    try (CtrlC hook = delayingTheExit(finished)) {
      file.write(tokens); // A full disk must show before the refresh token is used up.
      Tokens renewed = renew(tokens.registration(), refresh);
      file.write(renewed);
      return renewed;
    } finally {
      finished.complete(null);
    }
  }

  /** A process that ended during a renewal would lose the only valid refresh token. */
  private static CtrlC delayingTheExit(CompletableFuture<Void> finished) {
    try {
      return new CtrlC(finished::join);
    } catch (IllegalStateException ending) {
      throw new ClientException(Kind.UNREACHABLE, "the command ends, and renews no token");
    }
  }

  /** RFC 6749, 6. */
  private Tokens renew(Registration registration, String refresh) {
    long requestedMs = clock.timestampMs();
    Answer answer =
        http.post(
            registration,
            registration.tokenEndpoint(),
            Discovery.renewal(registration.issuer(), refresh, registration.scope()));
    if (answer.error().equals("invalid_grant")) {
      file.delete();
      throw ended("the issuer has ended the login");
    }
    return Tokens.of(answer, registration, Optional.of(refresh), requestedMs);
  }

  private ClientException ended(String why) {
    return new ClientException(
        Kind.LOGIN_REFUSED, why + "; run " + ProgramFile.call("login --profile %s", profile));
  }

  /**
   * Deletes the tokens, and revokes them (RFC 7009).
   *
   * @throws ClientException also when the tokens are deleted, but the revocation has failed
   */
  public LoggedOut logOut() throws InterruptedException {
    Optional<Tokens> removed =
        file.locked(
            () -> {
              Optional<Tokens> tokens = file.read();
              file.delete();
              return tokens;
            });
    return removed.map(this::revoke).orElse(LoggedOut.NOT_LOGGED_IN);
  }

  /** Revoking the refresh token ends the whole login at the issuer. */
  private LoggedOut revoke(Tokens tokens) {
    Optional<URI> endpoint = tokens.registration().revocationEndpoint();
    if (endpoint.isEmpty() || (tokens.refresh().isEmpty() && tokens.registration().usesIdToken())) {
      return LoggedOut.ONLY_DELETED;
    }
    Map<String, String> fields =
        Map.of(
            "token",
            tokens.refresh().orElse(tokens.access()),
            "token_type_hint",
            tokens.refresh().isPresent() ? "refresh_token" : "access_token");
    try {
      Answer answer = http.post(tokens.registration(), endpoint.get(), fields);
      if (answer.error().equals("unsupported_token_type")) {
        return LoggedOut.ONLY_DELETED;
      }
      answer.successful();
      return LoggedOut.REVOKED;
    } catch (ClientException failure) {
      throw new ClientException(
          failure.kind(),
          "the tokens are deleted here, but not revoked: "
              + failure.getMessage()
              + ". End the session on the issuer's own pages");
    }
  }
}
