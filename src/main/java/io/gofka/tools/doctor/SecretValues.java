package io.gofka.tools.doctor;

import java.util.regex.Pattern;

/** Hides the secrets in settings that brokers don't mark as sensitive. */
public final class SecretValues {
  public static final String HIDDEN = "(hidden)";

  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "(?i)login\\.users\\..*|.*(password|passphrase|secret|token|[._]key|jaas\\.config)");

  private static final Pattern SECRET_CONTENT =
      Pattern.compile("(?i)PRIVATE KEY|(password|secret)\\s*=");

  private SecretValues() {}

  /** The value without passwords and keys, and without the login and the query of a URL. */
  public static String shown(String name, String value) {
    if (SECRET_NAME.matcher(name).matches() || SECRET_CONTENT.matcher(value).find()) {
      return HIDDEN;
    }
    if (!value.contains("://") && !name.endsWith("url")) {
      return value;
    }
    int start = value.contains("://") ? value.indexOf("://") + "://".length() : 0;
    int at = value.lastIndexOf('@');
    int query = value.indexOf('?');
    if (at >= 0 && (at < start || (query >= 0 && query < at))) {
      return HIDDEN; // The parts of the URL can't be told apart.
    }
    // Up to the last at sign, because a password may contain any character.
    String rest = at < 0 ? value : value.substring(0, start) + HIDDEN + value.substring(at);
    return query < 0 ? rest : rest.substring(0, rest.indexOf('?') + 1) + HIDDEN;
  }
}
