package io.gofka.dashboard.login.sso;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.dashboard.login.Secrets;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;

/**
 * What a browser has of its session.
 *
 * @param owner the name of the node that has the session's tokens
 */
record SessionCookie(String owner, String secret) {
  static Optional<SessionCookie> parse(String value) {
    String[] fields = value.split(":", -1);
    try {
      return fields.length == 2
          ? Optional.of(new SessionCookie(URLDecoder.decode(fields[0], UTF_8), fields[1]))
          : Optional.empty();
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  String value() {
    return URLEncoder.encode(owner, UTF_8) + ':' + secret;
  }

  /** Names the session in memory and between nodes. A browser can't log in with the key. */
  String key() {
    return Secrets.digest(value());
  }

  @Override
  public String toString() {
    return "SessionCookie of " + owner;
  }
}
