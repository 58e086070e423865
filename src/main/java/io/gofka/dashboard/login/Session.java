package io.gofka.dashboard.login;

import io.gofka.common.Principal;
import io.gofka.metadata.image.ScramCredentialImage;
import java.util.List;

/** The login of one browser, as a node knows it. It holds no password and no token. */
public final class Session {
  /** A digest of the cookie, so that the time of a look-up tells nothing about cookies. */
  final String key;

  Principal principal;
  final String csrfToken;
  final List<ScramCredentialImage> credentials;
  final long begunMs;
  long usedMs;

  /**
   * @param credentials of the user at the login
   */
  Session(
      String key,
      Principal principal,
      String csrfToken,
      List<ScramCredentialImage> credentials,
      long nowMs) {
    this.key = key;
    this.principal = principal;
    this.csrfToken = csrfToken;
    this.credentials = credentials;
    this.begunMs = nowMs;
    this.usedMs = nowMs;
  }

  /** A session that doesn't depend on a password. */
  public Session(String key, Principal principal, String csrfToken, long nowMs) {
    this(key, principal, csrfToken, List.of(), nowMs);
  }

  public String key() {
    return key;
  }

  public Principal principal() {
    return principal;
  }

  /** Takes the principal of a renewed token, whose groups may differ. */
  public void renew(Principal renewed) {
    principal = renewed;
  }

  /** Must be in a header of each request that changes something. */
  public String csrfToken() {
    return csrfToken;
  }
}
