package io.gofka.tools.connect;

import static io.gofka.tools.doctor.SecretValues.HIDDEN;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the secrets of one connector, which workers hand out as they are. A setting is secret if
 * its plugin declares it as a password, or if its name says so. Of other settings and of messages,
 * only the logins in URLs and the parts such as {@code password=…} are hidden.
 */
public final class ConnectorSecrets {
  /** For text about no known connector. */
  static final ConnectorSecrets UNKNOWN = new ConnectorSecrets(Map.of(), Set.of());

  private static final String WORDS =
      "password|passwd|pwd|passphrase|secret|token|credentials?|authorization"
          + "|(?:api|access|secret|private|account|license|shared|encryption|keystore)[._-]?key";

  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(?:"
              + WORDS
              + "|[._]pass|(?:ssl|client|auth)\\.key|jaas\\.config|user\\.info|keyfile"
              + "|connection[._]?string)(?:[._](?:id|json|base64|value))?$");

  /** The first group of each is a secret. The bounds keep a search linear in any text. */
  private static final List<Pattern> PARTS =
      List.of(
          Pattern.compile("(?s)(-----BEGIN [A-Z ]{0,20}PRIVATE KEY.*?(?:END [A-Z ]{0,40}-----|$))"),
          Pattern.compile("://([^\\s/:@]{0,200}+:\\S{0,500}|[^\\s/@]{1,500}+)@"),
          Pattern.compile("(?i)jdbc:oracle:\\w{1,9}:(\\S{1,500})@"),
          Pattern.compile("(?i)\\b(?:Bearer|Basic) ([\\w.~+/=-]{16,}+)"),
          Pattern.compile(
              "(?i)(?:(?:"
                  + WORDS
                  + "|[?&](?:sig|signature|key)) ?=|(?:"
                  + WORDS
                  + ")\" ?:|(?:api-?key|-token|authorization):) ?"
                  + "(\"[^\"\\n]*+\"|'[^'\\n]*+'|\\{[^}\\n]*+}|(?:Bearer |Basic )?[^\\s&;]++)"));

  /** The worker replaces it by a value, which it never tells. */
  private static final Pattern REFERENCE = Pattern.compile("[\"']?\\$\\{[\\w.-]+:[^}]*}[\"']?");

  /**
   * A shorter secret is hidden only as a whole word, or else the gaps in other words would tell it.
   */
  private static final int DISTINCT_LENGTH = 12;

  private final Map<String, String> settings;
  private final Set<String> declared;

  /**
   * @param declared the names of the settings that the plugin declares as passwords
   */
  ConnectorSecrets(Map<String, String> settings, Set<String> declared) {
    this.settings = settings;
    this.declared = declared;
  }

  /** Whether a setting has a secret, as far as that can be told without its plugin. */
  public static boolean isSecret(String name, String value) {
    return !UNKNOWN.shown(name, value).equals(value);
  }

  /** Whether a value that was shown lacks a secret. */
  public static boolean isMasked(String value) {
    return value.contains(HIDDEN);
  }

  static boolean isSecretName(String name) {
    return NAME.matcher(name).find();
  }

  /** The settings without their secrets. */
  SortedMap<String, String> shown() {
    SortedMap<String, String> shown = new TreeMap<>();
    settings.forEach((name, value) -> shown.put(name, shown(name, value)));
    return shown;
  }

  private String shown(String name, String value) {
    return isWhollySecret(name, value) ? HIDDEN : withoutParts(value);
  }

  private boolean isWhollySecret(String name, String value) {
    return (declared.contains(name) || isSecretName(name))
        && !value.isEmpty()
        && !REFERENCE.matcher(value).matches();
  }

  /** A worker's message or trace without the secrets. */
  String hideIn(String text) {
    String rest = text;
    for (String secret : values()) {
      rest =
          secret.length() >= DISTINCT_LENGTH
              ? rest.replace(secret, HIDDEN)
              : rest.replaceAll(
                  "(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})", HIDDEN);
    }
    return withoutParts(rest);
  }

  /** In the forms in which a message may quote them; the longest first. */
  private List<String> values() {
    Set<String> values = new HashSet<>();
    settings.forEach(
        (name, value) -> {
          if (isWhollySecret(name, value)) {
            values.addAll(List.of(value, value.strip(), URLEncoder.encode(value, UTF_8)));
          }
          for (Pattern part : PARTS) {
            for (Matcher found = part.matcher(value); found.find(); ) {
              String secret = found.group(1).replaceAll("^[\"'{]|[\"'}]$", "");
              String password = secret.substring(secret.indexOf(':') + 1);
              if (!REFERENCE.matcher(found.group(1)).find()) {
                values.addAll(List.of(secret, password, decoded(password)));
              }
            }
          }
        });
    values.removeIf(String::isBlank);
    return values.stream().sorted(Comparator.comparingInt(String::length).reversed()).toList();
  }

  private static String decoded(String inUrl) {
    try {
      return URLDecoder.decode(inUrl, UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return inUrl;
    }
  }

  private static String withoutParts(String text) {
    String rest = text;
    for (Pattern part : PARTS) {
      StringBuilder shown = new StringBuilder();
      int from = 0;
      for (Matcher found = part.matcher(rest); found.find(); ) {
        if (!endsWithReference(found.group(1))) {
          shown.append(rest, from, found.start(1)).append(HIDDEN);
          from = found.end(1);
        }
      }
      rest = shown.append(rest, from, rest.length()).toString();
    }
    return rest;
  }

  /** The whole part, or the password of a URL's {@code user:password}. */
  private static boolean endsWithReference(String part) {
    return REFERENCE.matcher(part).matches()
        || REFERENCE.matcher(part.substring(part.indexOf(':') + 1)).matches();
  }
}
