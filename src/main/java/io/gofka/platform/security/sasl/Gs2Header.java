package io.gofka.platform.security.sasl;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The beginning of a client's first message in SCRAM and OAUTHBEARER, such as {@code n,,}.
 *
 * @param text with both commas
 * @param authorizationId as whom the client wants to act; empty for itself
 */
record Gs2Header(String text, String authorizationId) {
  private static final Pattern FORM = Pattern.compile("[ny],(?:a=([^,]*+))?,");
  private static final Pattern BAD_ESCAPE = Pattern.compile("=(?!2C|3D)");

  /**
   * @throws InvalidMessageException when the message doesn't begin with one
   */
  static Gs2Header of(String message) {
    Matcher header = FORM.matcher(message);
    if (!header.lookingAt()) {
      throw new InvalidMessageException(
          "",
          message.startsWith("p=")
              ? "channel binding is not supported"
              : "the first message must begin with n,, or n,a=NAME,");
    }
    return new Gs2Header(header.group(), header.group(1) == null ? "" : name(header.group(1)));
  }

  /** Decodes the commas and equals signs of a name. */
  static String name(String escaped) {
    if (BAD_ESCAPE.matcher(escaped).find()) {
      throw new InvalidMessageException("", "in a name, = must be followed by 2C or 3D");
    }
    return escaped.replace("=2C", ",").replace("=3D", "=");
  }

  boolean allows(String user) {
    return authorizationId.isEmpty() || authorizationId.equals(user);
  }
}
