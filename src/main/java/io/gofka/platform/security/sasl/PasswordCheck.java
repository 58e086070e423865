package io.gofka.platform.security.sasl;

/** Asks whether this is the password of a SCRAM user, or of a PLAIN user of any listener. */
public record PasswordCheck(String user, String password) {
  /** Without the password, so that it may be logged. */
  @Override
  public String toString() {
    return "PasswordCheck[" + user + "]";
  }
}
