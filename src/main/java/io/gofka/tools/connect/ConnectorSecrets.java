package io.gofka.tools.connect;

import static io.gofka.tools.doctor.SecretValues.HIDDEN;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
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

  /**
   * A closing character is escaped by itself. Between double quotes, a backslash may escape too.
   */
  private static final String QUOTED =
      "\"(?:[^\"\\\\\\n]|\\\\.|\"\")*+\"|\"(?:[^\"\\n]|\"\")*+\"|'(?:[^'\\n]|'')*+'|\\{(?:[^}\\n]|}})*+}";

  /** A string of JSON that is itself within a string of JSON. */
  private static final String QUOTED_TWICE =
      "\\\\\"(?:[^\"\\\\\\n]|\\\\{2}\\\\?.|\\\\[^\"\\n])*+\\\\\"";

  /** Such as {@code Bearer}. In the header {@code Authorization}, any word may be the scheme. */
  private static final String SCHEME =
      "Bearer |Basic |(?<=authorization[\\h=:]{1,41})[\\w-]{1,40}+\\h{1,20}+";

  /** Any other character after a closing quote shows that the quotes are a part of the value. */
  private static final Pattern AFTER_QUOTES = Pattern.compile("[\\s;&,)}\\]]|\\z");

  /** The first group of each is a secret. The bounds keep a search linear. */
  private static final List<Pattern> PARTS =
      List.of(
          Pattern.compile("(?s)(-----BEGIN [A-Z ]{0,20}PRIVATE KEY.*?(?:END [A-Z ]{0,40}-----|$))"),
          Pattern.compile("://([^\\s/:]{0,200}+:\\S{0,500}|[^\\s/@]{1,500}+)@"),
          Pattern.compile("(?i)jdbc:oracle:\\w{1,9}:(\\S{1,500})@"),
          Pattern.compile("(?i)\\b(?:Bearer|Basic) ([\\w.~+/=-]{16,}+)"));

  /** The first group is the value's first word, which may have spaces between quotes. */
  private static final Pattern NAMED_VALUE =
      Pattern.compile(
          "(?i)(?:(?:"
              + WORDS
              + "|(?<=[?&])(?:sig|signature|key))\\h{0,20}+=|(?:"
              + WORDS
              + ")\\\\{0,7}+[\"']\\h{0,20}+:|(?:api-?key|-token|authorization):)\\h{0,20}+((?<quoted>"
              + QUOTED
              + "|"
              + QUOTED_TWICE
              + ")\\S{0,4000}+|(?:"
              + SCHEME
              + ")?\\S{1,4000}+)");

  /** Where the next pair may begin within a value that was hidden generously. */
  private static final Pattern NEXT_PAIR = Pattern.compile(";|\\s[\\w.-]+=");

  /** The worker replaces it by a value, which it never tells. */
  private static final Pattern REFERENCE = Pattern.compile("[\"']?\\$\\{[\\w.-]+:[^}]*}[\"']?");

  private static final Pattern REFERENCE_BEFORE_SEPARATOR =
      Pattern.compile(REFERENCE.pattern() + "(?![^\\s;&])");

  /**
   * A shorter secret is hidden only as a whole word, or else the gaps in other words would tell it.
   */
  private static final int DISTINCT_LENGTH = 12;

  private static final int MAX_NAME_CHARS = 200;

  private static final int MAX_VALUE_CHARS = 4_000;

  /**
   * After so many, the rest of a text is hidden, because each value may take a search to the end.
   */
  private static final int MAX_NAMED_VALUES = 200;

  /** A part of a text that is secret. */
  private record Span(int start, int end) {}

  private final Map<String, String> settings;
  private final Set<String> declared;

  /**
   * @param declared the names of the settings that the plugin declares as passwords
   */
  ConnectorSecrets(Map<String, String> settings, Set<String> declared) {
    this.settings = settings;
    this.declared = declared;
  }

  /** For a plugin that doesn't tell its passwords. */
  static ConnectorSecrets ofAll(Map<String, String> settings) {
    Set<String> names = new HashSet<>(settings.keySet());
    names.removeAll(Set.of(Connector.NAME, Connector.CLASS));
    return new ConnectorSecrets(settings, names);
  }

  ConnectorSecrets including(Set<String> names) {
    Set<String> all = new HashSet<>(declared);
    all.addAll(names);
    return new ConnectorSecrets(settings, all);
  }

  /** Whether the worker's messages about a setting can quote a value from a config provider. */
  boolean hasReference(String name) {
    return settings.getOrDefault(name, "").contains("${");
  }

  /** Whether a setting has a secret, as far as that can be told without its plugin. */
  public static boolean isSecret(String name, String value) {
    return !UNKNOWN.shown(name, value).equals(value);
  }

  /** Whether a value that was shown lacks a secret. */
  public static boolean isMasked(String value) {
    return value.contains(HIDDEN);
  }

  /** Whether a whole value is a reference to a config provider of the workers. */
  public static boolean isReference(String value) {
    return REFERENCE.matcher(value).matches();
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
    return isWhollySecret(name, value) ? HIDDEN : without(parts(value), value);
  }

  private boolean isWhollySecret(String name, String value) {
    return (declared.contains(name) || isSecretName(name))
        && !value.isEmpty()
        && !isReference(value);
  }

  /** A worker's message or trace without the secrets. */
  String hideIn(String text) {
    List<Span> spans = parts(text);
    values().forEach(secret -> spans.addAll(occurrences(secret, text)));
    for (String name : settings.keySet()) {
      if (hasReference(name)) {
        Pattern.compile("(?s)Invalid value (.{1,4000}?) for configuration " + Pattern.quote(name))
            .matcher(text)
            .results()
            .forEach(found -> spans.add(new Span(found.start(1), found.end(1))));
      }
    }
    return without(spans, text);
  }

  private static List<Span> occurrences(String secret, String text) {
    if (secret.length() < DISTINCT_LENGTH) {
      return Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(secret) + "(?!\\p{Alnum})")
          .matcher(text)
          .results()
          .map(found -> new Span(found.start(), found.end()))
          .toList();
    }
    // Compiling a pattern takes quadratic time if the secret is periodic.
    List<Span> spans = new ArrayList<>();
    int length = secret.length();
    for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + length)) {
      spans.add(new Span(at, at + length));
    }
    return spans;
  }

  /** In the forms in which a message may quote them. */
  private Set<String> values() {
    Set<String> values = new HashSet<>();
    settings.forEach(
        (name, value) -> {
          if (isWhollySecret(name, value)) {
            values.addAll(List.of(value, value.strip(), URLEncoder.encode(value, UTF_8)));
          }
          for (Span span : parts(value)) {
            String secret =
                value
                    .substring(span.start(), span.end())
                    .replaceAll("^(?:\\\\?\"|['{])|(?:\\\\?\"|['}])$", "");
            String password = secret.substring(secret.indexOf(':') + 1);
            values.addAll(List.of(secret, password, decoded(password)));
            values.add(NEXT_PAIR.split(secret, 2)[0].strip());
          }
        });
    values.removeIf(String::isBlank);
    return values;
  }

  private static String decoded(String inUrl) {
    try {
      return URLDecoder.decode(inUrl, UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return inUrl;
    }
  }

  private static List<Span> parts(String text) {
    List<Span> spans = namedValues(text);
    for (Pattern part : PARTS) {
      Matcher found = part.matcher(text);
      for (int from = 0; found.find(from); from = found.end(1)) {
        if (!endsWithReference(found.group(1))) {
          spans.add(new Span(found.start(1), found.end(1)));
        }
      }
    }
    return spans;
  }

  /** A value's end is a guess, so the search goes on within the value: spans may overlap. */
  private static List<Span> namedValues(String text) {
    List<Span> spans = new ArrayList<>();
    Matcher found = NAMED_VALUE.matcher(text);
    int from = 0;
    while (found.find(from)) {
      int start = found.start(1);
      if (spans.size() >= MAX_NAMED_VALUES) {
        spans.add(new Span(start, text.length()));
        break;
      }
      int end = endOfValue(text, found);
      if (end == start || endsWithReference(text.substring(start, end))) {
        from = end;
        continue;
      }
      spans.add(new Span(start, end));
      int closed = endOfBrackets(text, start);
      if (closed > end) {
        spans.add(new Span(start, closed));
      }
      from = start;
    }
    return spans;
  }

  /** A value without quotes may have spaces if a separator stands before its name, or follows. */
  private static int endOfValue(String text, Matcher found) {
    int start = found.start(1);
    int afterQuotes = Math.max(start, found.end("quoted"));
    if (afterQuotes > start
        && AFTER_QUOTES.matcher(text).region(afterQuotes, text.length()).lookingAt()) {
      return afterQuotes;
    }
    Matcher reference = REFERENCE_BEFORE_SEPARATOR.matcher(text).region(start, text.length());
    if (reference.lookingAt()) {
      return reference.end();
    }
    // If spaces separate the pairs instead, a semicolon is part of the value.
    int words = startOfName(text, found.start(), "._- \t");
    if (charBefore(text, words) == ';') {
      int end = indexInLine(text, ';', afterQuotes, text.length());
      boolean isOneWord = text.substring(words, found.start()).matches("\\h*+\\H*+");
      return isOneWord ? end : Math.max(end, found.end(1));
    }
    char before = charBefore(text, startOfName(text, found.start(), "._-"));
    char separator = "?&".indexOf(before) < 0 ? ';' : '&';
    int limit = Math.min(text.length(), afterQuotes + MAX_VALUE_CHARS);
    int end = indexInLine(text, separator, afterQuotes, limit);
    if (end == limit || text.charAt(end) != separator) {
      return found.end(1);
    }
    return separator == ';' ? Math.max(end, found.end(1)) : end;
  }

  /**
   * The end of a nested object or array, or of its line if it is never closed. For other values,
   * their start.
   */
  private static int endOfBrackets(String text, int start) {
    if ("{[".indexOf(text.charAt(start)) < 0) {
      return start;
    }
    int depth = 0;
    boolean isInString = false;
    int index = start;
    while (index < text.length()) {
      char next = text.charAt(index++);
      if (next == '"') {
        isInString = !isInString;
      } else if (isInString) {
        index += next == '\\' ? 1 : 0;
      } else if (next == '{' || next == '[') {
        depth++;
      } else if ((next == '}' || next == ']') && --depth == 0) {
        return index;
      }
    }
    return indexInLine(text, '\n', start, text.length());
  }

  /**
   * @param punctuation what the name may have besides letters and digits
   */
  private static int startOfName(String text, int inName, String punctuation) {
    int name = inName;
    int limit = Math.max(0, name - MAX_NAME_CHARS);
    while (name > limit
        && (Character.isLetterOrDigit(text.charAt(name - 1))
            || punctuation.indexOf(text.charAt(name - 1)) >= 0)) {
      name--;
    }
    return name;
  }

  private static char charBefore(String text, int index) {
    return index == 0 ? ' ' : text.charAt(index - 1);
  }

  /** Without the separator, the end of the line or the limit. */
  private static int indexInLine(String text, char separator, int from, int limit) {
    int index = from;
    while (index < limit && text.charAt(index) != separator && text.charAt(index) != '\n') {
      index++;
    }
    return index;
  }

  /** All spans are found in the original text, since a replacement could hide a span's name. */
  private static String without(List<Span> spans, String text) {
    spans.sort(Comparator.comparingInt(Span::start));
    StringBuilder shown = new StringBuilder();
    int from = -1;
    for (Span span : spans) {
      if (span.start() > from) {
        shown.append(text, Math.max(0, from), span.start()).append(HIDDEN);
      }
      from = Math.max(from, span.end());
    }
    return shown.append(text, Math.max(0, from), text.length()).toString();
  }

  /** The whole part, or the password of a URL's {@code user:password}. */
  private static boolean endsWithReference(String part) {
    return isReference(part.strip()) || isReference(part.replaceFirst("^[^\\s;&:]*+:", ""));
  }
}
