package io.gofka.dashboard.login.sso;

import io.gofka.common.Principal;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The OpenID provider, as the page's login uses it. Its futures fail with nothing but {@link
 * Refused}: UNAVAILABLE if a later try may succeed, otherwise NOT_LOGGED_IN. The messages have no
 * tokens.
 */
public interface Provider {
  /**
   * What the provider's tokens say, after all checks.
   *
   * @param principal as the access token gives it at a listener
   * @param lifetimeMs time until the access token expires
   * @param skewMs for how long a listener accepts the token after that
   */
  record Grant(Principal principal, long lifetimeMs, long skewMs, Optional<String> refreshToken) {
    @Override
    public String toString() {
      return "Grant of " + principal;
    }
  }

  /** To be called first. Fails if the provider's trust store can't be read. */
  Future<?> open();

  String issuer();

  /** The address of the provider's login page. */
  Future<String> loginUrl(LoginAttempt attempt);

  /** Exchanges the code from the provider's redirect for tokens. */
  Future<Grant> redeem(LoginAttempt attempt, String code);

  Future<Grant> renew(String refreshToken);

  /** Tells the provider that the token is no longer needed; doesn't wait for the answer. */
  void revoke(String refreshToken);

  /** The address that ends the user's session at the provider; empty for none. Never fails. */
  Future<Optional<String>> logoutUrl(PageAddress page);

  void close();
}
