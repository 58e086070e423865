package io.gofka.dashboard.login.sso;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.dashboard.login.Secrets;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.util.Base64;
import java.util.Comparator;
import java.util.Optional;

/**
 * The cookies of single sign-on in a request and its response. Scripts can't read them, and their
 * size doesn't depend on the tokens.
 *
 * @param clusterId is part of their names, because browsers send a cookie to all ports of a host
 */
record LoginCookies(HttpServerRequest request, String clusterId) {
  /** Each tab has its own attempt. */
  static final int MAX_ATTEMPTS = 4;

  private static final String SESSION = "gofka-sso-";
  private static final String ATTEMPT = "gofka-login-";
  private static final String FAILURE = "gofka-refusal-";
  private static final int NAME_CHARS = 10;
  private static final int MAX_FAILURE_CHARS = 600;
  private static final int FAILURE_SECONDS = 60;

  Optional<SessionCookie> session() {
    return value(name(SESSION, clusterId)).flatMap(SessionCookie::parse);
  }

  void setSession(SessionCookie session, PageAddress page) {
    add(Cookie.cookie(name(SESSION, clusterId), session.value()), page, "/");
  }

  void removeSession(PageAddress page) {
    remove(name(SESSION, clusterId), page, "/");
  }

  void setAttempt(LoginAttempt attempt) {
    request.cookies().stream()
        .filter(earlier -> earlier.getName().startsWith(ATTEMPT))
        .sorted(Comparator.comparingLong(LoginCookies::begunMs).reversed())
        .skip(MAX_ATTEMPTS - 1)
        .map(Cookie::getName)
        .toList()
        .forEach(name -> remove(name, attempt.page(), PageAddress.LOGIN));
    Cookie cookie = Cookie.cookie(name(ATTEMPT, attempt.state()), attempt.cookieValue());
    // The cookie outlasts its attempt, so that a late user learns why the login has failed.
    add(cookie.setMaxAge(6 * LoginAttempt.LIFETIME_MS / 1_000), attempt.page(), PageAddress.LOGIN);
  }

  private static long begunMs(Cookie attempt) {
    return LoginAttempt.parse(attempt.getValue()).map(LoginAttempt::begunMs).orElse(0L);
  }

  /** The attempt with this state, whose cookie is then removed. */
  Optional<LoginAttempt> takeAttempt(String state) {
    Optional<LoginAttempt> found =
        value(name(ATTEMPT, state))
            .flatMap(LoginAttempt::parse)
            .filter(attempt -> attempt.state().equals(state));
    found.ifPresent(attempt -> remove(name(ATTEMPT, state), attempt.page(), PageAddress.LOGIN));
    return found;
  }

  /** For the login form. In the address, any link could put its own words on that page. */
  void setFailure(String reason, PageAddress page) {
    String shown = reason.substring(0, Math.min(reason.length(), MAX_FAILURE_CHARS));
    String value = Base64.getUrlEncoder().withoutPadding().encodeToString(shown.getBytes(UTF_8));
    add(Cookie.cookie(name(FAILURE, clusterId), value).setMaxAge(FAILURE_SECONDS), page, "/");
  }

  Optional<String> failure() {
    try {
      return value(name(FAILURE, clusterId))
          .map(value -> new String(Base64.getUrlDecoder().decode(value), UTF_8));
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }

  void removeFailure(PageAddress page) {
    if (failure().isPresent()) {
      remove(name(FAILURE, clusterId), page, "/");
    }
  }

  private static String name(String prefix, String about) {
    return prefix + Secrets.digest(about).substring(0, NAME_CHARS);
  }

  private Optional<String> value(String name) {
    return Optional.ofNullable(request.getCookie(name)).map(Cookie::getValue);
  }

  private void remove(String name, PageAddress page, String below) {
    add(Cookie.cookie(name, "").setMaxAge(0), page, below);
  }

  /** With Strict, the browser would send no cookie after the provider's redirect. */
  private void add(Cookie cookie, PageAddress page, String below) {
    request
        .response()
        .addCookie(
            cookie
                .setPath(page.path() + below)
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.LAX)
                .setSecure(page.isEncrypted()));
  }
}
