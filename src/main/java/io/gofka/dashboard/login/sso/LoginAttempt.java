package io.gofka.dashboard.login.sso;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.dashboard.login.Secrets;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A login that has begun. Only a cookie of the browser keeps it. State, nonce and code verifier are
 * digests of its secret, so a redirect of the provider is useless in any other browser.
 *
 * @param begunMs wall-clock time
 * @param next the path within the dashboard that is shown after the login
 */
public record LoginAttempt(String secret, long begunMs, PageAddress page, String next) {
  static final long LIFETIME_MS = 10 * 60_000;

  /** Keeps the cookie below the 4,096 bytes that browsers accept. */
  private static final int MAX_NEXT_CHARS = 800;

  /** Browsers read two slashes, or a backslash, as the beginning of another host. */
  private static final Pattern PATH = Pattern.compile("/(?!/)[\\x21-\\x7e&&[^\\\\]]*");

  /** A segment that leads out of the dashboard's path. */
  private static final Pattern UPWARDS = Pattern.compile("(?i)^[^?#]*/(\\.|%2e){2}($|[/?#])");

  private static final int FIELDS = 4;

  /** Replaces a {@code next} that is no path within the dashboard by the first page. */
  public LoginAttempt {
    boolean isWithin =
        next.length() <= MAX_NEXT_CHARS
            && PATH.matcher(next).matches()
            && !UPWARDS.matcher(next).find()
            && !next.startsWith(PageAddress.LOGIN);
    next = isWithin ? next : "/";
  }

  /** Empty for a text that {@link #cookieValue} has not written. */
  static Optional<LoginAttempt> parse(String cookieValue) {
    String[] fields = cookieValue.split(":", -1);
    if (fields.length != FIELDS) {
      return Optional.empty();
    }
    try {
      long begunMs = Long.parseLong(fields[1]);
      String next = URLDecoder.decode(fields[3], UTF_8);
      return PageAddress.parse(URLDecoder.decode(fields[2], UTF_8))
          .map(page -> new LoginAttempt(fields[0], begunMs, page, next));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  String cookieValue() {
    return String.join(
        ":",
        secret,
        Long.toString(begunMs),
        URLEncoder.encode(page.toString(), UTF_8),
        URLEncoder.encode(next, UTF_8));
  }

  public String state() {
    return Secrets.digest("state " + secret);
  }

  public String nonce() {
    return Secrets.digest("nonce " + secret);
  }

  public String codeVerifier() {
    return Secrets.digest("verifier " + secret);
  }

  /** By the method S256 of RFC 7636. */
  public String codeChallenge() {
    return Secrets.digest(codeVerifier());
  }

  boolean hasExpired(long timestampMs) {
    return timestampMs - begunMs >= LIFETIME_MS;
  }

  /** Without the secret. */
  @Override
  public String toString() {
    return "LoginAttempt at " + page;
  }
}
