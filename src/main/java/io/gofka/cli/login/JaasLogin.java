package io.gofka.cli.login;

import io.gofka.client.connection.Login;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the user and password in a client's {@code sasl.jaas.config}. No class is loaded for it.
 *
 * <p>Not the node's reader, which follows the JDK: files that work with the command line have
 * passwords with {@code /} and {@code =} without quotes, and backslashes before letters.
 */
final class JaasLogin {
  private static final Pattern WHOLE =
      Pattern.compile(
          "(?s)[\\w.]*\\.(?:Plain|Scram)LoginModule\\s+(?i:required|requisite|sufficient|optional)(.*);");
  private static final Pattern OPTION =
      Pattern.compile(
          "\\G\\s*(\\w+)\\s*=\\s*(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|([^\\s\"']+))\\s*");

  private JaasLogin() {}

  /** What {@link #parse} reads. */
  static String text(Login login) {
    boolean plain = login.mechanism().equals(Optional.of(Login.PLAIN));
    return "org.apache.kafka.common.security.%sLoginModule required username=%s password=%s%s;"
        .formatted(
            plain ? "plain.Plain" : "scram.Scram",
            quoted(login.user()),
            quoted(login.password()),
            login.isToken() ? " tokenauth=true" : "");
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Empty when the text has another form. */
  static Optional<Login> parse(String text) {
    Matcher whole = WHOLE.matcher(text);
    if (!whole.matches()) {
      return Optional.empty();
    }
    Map<String, String> options = new HashMap<>();
    Matcher option = OPTION.matcher(whole.group(1));
    int end = 0;
    while (option.find()) {
      String quoted = option.group(2) == null ? option.group(3) : option.group(2);
      options.put(
          option.group(1), quoted == null ? option.group(4) : quoted.replaceAll("\\\\(.)", "$1"));
      end = option.end();
    }
    if (end < whole.group(1).length()
        || !options.containsKey("username")
        || !options.containsKey("password")) {
      return Optional.empty();
    }
    return Optional.of(
        new Login(
            options.get("username"),
            options.get("password"),
            Optional.empty(),
            Boolean.parseBoolean(options.get("tokenauth"))));
  }
}
