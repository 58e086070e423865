package io.gofka.platform.security.sasl;

/** The one message of PLAIN (RFC 4616): authorization id, user and password, separated by NUL. */
public final class PlainMessage {
  public static final String MECHANISM = "PLAIN";

  private PlainMessage() {}

  /**
   * @throws InvalidMessageException when it has another form, or asks to act as another user
   */
  public static PasswordCheck parse(String message) {
    String[] parts = message.split("\0", 4);
    if (parts.length != 3) {
      throw new InvalidMessageException("", "a PLAIN message has three parts, separated by NUL");
    }
    String user = parts[1];
    if (user.isEmpty() || parts[2].isEmpty()) {
      throw new InvalidMessageException(user, "the user name or the password is missing");
    }
    if (!parts[0].isEmpty() && !parts[0].equals(user)) {
      throw new InvalidMessageException(user, InvalidMessageException.OTHER_USER);
    }
    return new PasswordCheck(user, parts[2]);
  }
}
