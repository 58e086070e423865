package io.gofka.platform.security.sasl;

import io.gofka.platform.bus.Address;

/** The addresses at which logins are checked. */
public final class LoginAddresses {
  /**
   * Checks a user's password; the result is Accepted or Refused. Answered by LoginVerticle.
   * THROTTLING_QUOTA_EXCEEDED while too many checks wait.
   */
  public static final Address<PasswordCheck, LoginResult> CHECK_PASSWORD =
      new Address<>("login.password");

  /**
   * Evaluates one SASL message of a client. Answered by LoginVerticle. THROTTLING_QUOTA_EXCEEDED
   * while too many checks wait, NETWORK_EXCEPTION when an issuer's keys can't be fetched.
   */
  public static final Address<SaslStep, LoginResult> SASL_STEP = new Address<>("login.sasl");

  private LoginAddresses() {}
}
