package io.gofka.client.security;

import io.gofka.client.connection.Login;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the options in a client's {@code sasl.jaas.config}. No class is loaded for it.
 *
 * <p>Not the node's reader, which follows the JDK: files that work with the command line have
 * passwords with {@code /} and {@code =} without quotes, and backslashes before letters.
 */
public final class JaasLogin {
  private static final Pattern WHOLE =
      Pattern.compile(
          "(?s)[\\w.]*\\.(\\w+)LoginModule\\s+(?i:required|requisite|sufficient|optional)(.*);");
  private static final Pattern OPTION =
      Pattern.compile(
          "\\G\\s*([\\w.]+)\\s*=\\s*(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|([^\\s\"']+))\\s*");

  private JaasLogin() {}

  /** What {@link #parse} reads, for a login with a password that doesn't change. */
  public static String text(Login login) {
    boolean plain = login.mechanism().equals(Optional.of(Login.PLAIN));
    return "org.apache.kafka.common.security.%sLoginModule required username=%s password=%s%s;"
        .formatted(
            plain ? "plain.Plain" : "scram.Scram",
            quoted(login.user()),
            quoted(login.secret().get().join()),
            login.isToken() ? " tokenauth=true" : "");
  }

  /**
   * What {@link #options} reads.
   *
   * @param module the class's name before {@code LoginModule}
   */
  public static String text(String module, Map<String, String> options) {
    StringBuilder text = new StringBuilder(module + "LoginModule required");
    options.forEach((name, value) -> text.append(' ' + name + '=' + quoted(value)));
    return text + ";";
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Empty when the text has another form. */
  public static Optional<Login> parse(String text) {
    return options("Plain|Scram", text)
        .filter(options -> options.containsKey("username") && options.containsKey("password"))
        .map(
            options ->
                new Login(
                    options.get("username"),
                    options.get("password"),
                    Optional.empty(),
                    Boolean.parseBoolean(options.get("tokenauth"))));
  }

  /**
   * @param modules pattern of the name before {@code LoginModule}
   */
  public static Optional<Map<String, String>> options(String modules, String text) {
    Matcher whole = WHOLE.matcher(text);
    if (!whole.matches() || !whole.group(1).matches(modules)) {
      return Optional.empty();
    }
    Map<String, String> options = new HashMap<>();
    Matcher option = OPTION.matcher(whole.group(2));
    int end = 0;
    while (option.find()) {
      String quoted = option.group(2) == null ? option.group(3) : option.group(2);
      options.put(
          option.group(1), quoted == null ? option.group(4) : quoted.replaceAll("\\\\(.)", "$1"));
      end = option.end();
    }
    return whole.group(2).substring(end).isBlank() ? Optional.of(options) : Optional.empty();
  }
}
