package io.gofka.platform.security.sasl;

/** A client's message is refused before any credential is looked at. The client may know why. */
public final class InvalidMessageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  static final String OTHER_USER = "the authorization id must be empty or the user's own name";

  private final String user;

  /**
   * @param user empty when the message names none
   * @param reason without any part of the message, which may contain a password
   */
  InvalidMessageException(String user, String reason) {
    super(reason, null, false, false);
    this.user = user;
  }

  public LoginResult refusal() {
    return LoginResult.Refused.because(user, getMessage());
  }
}
