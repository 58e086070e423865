package io.gofka.platform.security.sasl;

import io.gofka.platform.security.sasl.LoginResult.Challenge;
import java.util.Optional;

/**
 * One message of a client, with all that is needed to evaluate it.
 *
 * @param challenge the result of the message before; empty for the first one
 */
public record SaslStep(
    String listener, String mechanism, Optional<Challenge> challenge, String message) {
  /** Without the message, which may contain a password. */
  @Override
  public String toString() {
    return "SaslStep[" + mechanism + " on " + listener + "]";
  }
}
