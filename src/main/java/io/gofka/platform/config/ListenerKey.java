package io.gofka.platform.config;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a security setting for one listener: {@code listener.name.LISTENER.SETTING}, or
 * {@code listener.name.LISTENER.MECHANISM.SETTING} for one SASL mechanism. It has the definition of
 * the setting without the prefix.
 *
 * @param listener in lower case
 * @param mechanism in lower case
 */
record ListenerKey(String listener, Optional<String> mechanism, String setting) {
  static final String PREFIX = "listener.name.";

  /** Compiled only when a setting has the prefix. */
  private static final class Form {
    static final Pattern PATTERN =
        Pattern.compile(
            "listener\\.name\\.(?<listener>[a-z0-9_.-]+?)"
                + "(?:\\.(?<mechanism>plain|scram-sha-256|scram-sha-512|oauthbearer|gssapi)"
                + "(?=\\.sasl\\.|\\.connections\\.))?"
                + "\\.(?<setting>(?:ssl|sasl)\\..+|connections\\.max\\.reauth\\.ms"
                + "|principal\\.builder\\.class)");
  }

  /** Empty for a name of another form. */
  static Optional<ListenerKey> parse(String name) {
    if (!name.startsWith(PREFIX)) {
      return Optional.empty();
    }
    Matcher parts = Form.PATTERN.matcher(name);
    return parts.matches()
        ? Optional.of(
            new ListenerKey(
                parts.group("listener"),
                Optional.ofNullable(parts.group("mechanism")),
                parts.group("setting")))
        : Optional.empty();
  }

  /** The definition of a name with a listener's prefix, if its setting is one of these. */
  static Optional<ConfigKey<?>> definition(String name, ConfigSet settings) {
    return parse(name).flatMap(key -> settings.find(key.setting)).map(key -> key.named(name));
  }

  static String nameOf(String listener, String setting) {
    return PREFIX + listener.toLowerCase(Locale.ROOT) + "." + setting;
  }

  static String nameOf(String listener, String mechanism, String setting) {
    return nameOf(listener, mechanism.toLowerCase(Locale.ROOT) + "." + setting);
  }
}
