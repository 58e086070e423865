package io.gofka.platform.security.sasl;

import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The message of OAUTHBEARER (RFC 7628). Its extensions (KIP-342) are ignored. A refusal ends the
 * exchange at once, without the RFC's error challenge, since SaslAuthenticate carries the reason.
 */
public final class BearerMessage {
  public static final String MECHANISM = "OAUTHBEARER";

  private static final Pattern AUTH =
      Pattern.compile("\\x01auth=(?i:bearer) ++([A-Za-z0-9._~+/=-]++)\\x01");

  private final Gs2Header header;
  private final String token;

  /**
   * @throws InvalidMessageException when it has another form
   */
  public BearerMessage(String message) {
    header = Gs2Header.of(message);
    Matcher auth = AUTH.matcher(message).region(header.text().length(), message.length());
    if (!auth.find()) {
      throw new InvalidMessageException(
          "", "an OAUTHBEARER message must contain auth=Bearer TOKEN");
    }
    token = auth.group(1);
  }

  /** The step that logs in with a token, as at this listener. */
  public static SaslStep step(String listener, String token) {
    return new SaslStep(
        listener, MECHANISM, Optional.empty(), "n,,\1auth=Bearer " + token + "\1\1");
  }

  public String token() {
    return token;
  }

  /** The result of the message, given that of its token. */
  public LoginResult result(LoginResult ofToken) {
    return ofToken instanceof Accepted accepted && !header.allows(accepted.principal().name())
        ? Refused.because(accepted.principal().name(), InvalidMessageException.OTHER_USER)
        : ofToken;
  }
}
