package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The syntax of JAAS: modules of the form {@code CLASS required name="value" …;}, which a file
 * groups in sections of the form {@code NAME { … };}.
 *
 * <p>Kafka's images write variables into a properties file, whose reader removes backslashes at the
 * ends of lines and before quotes. Texts are therefore read with such backslashes, too.
 *
 * <p>Mistakes are {@link RefusedValueException}s. They give a place and never quote the text.
 */
public final class JaasText {
  /** A named section of a file, which begins at this line. */
  public record Section(String name, int line, List<JaasModule> modules) {}

  static final String FORM =
      "of the form org.apache.kafka.common.security.plain.PlainLoginModule required"
          + " user_alice=\"password\";";

  /** As in the JDK, a single slash begins a comment, too. */
  private static final Pattern BLANK =
      Pattern.compile("[\\x00-\\x20]++|\\\\(?:[\\snrt]|\\z)|/\\*(?s:.*?)(?:\\*/|\\z)|/[^\\r\\n]*+");

  private static final String IN_WORD = "[^\\x00-\\x20=;/\"'\\\\%s]++|\\\\(?![\\s\"]|\\z)";
  private static final Pattern NAME = Pattern.compile("(?:" + IN_WORD.formatted("{}") + ")++");
  private static final Pattern VALUE = Pattern.compile("(?:" + IN_WORD.formatted("") + ")++");

  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(\\r\\n?|\\n)[ \\t]*|(?s:(.)))");

  private static final Pattern FLAG = Pattern.compile("(?i)required|requisite|sufficient|optional");

  private final String text;
  private int position;
  private int countedUpTo;
  private int line = 1;
  private int lineStart;

  private JaasText(String text) {
    this.text = text;
  }

  /** The modules of a {@code sasl.jaas.config}. */
  public static List<JaasModule> modules(String text) {
    JaasText reader = new JaasText(text);
    List<JaasModule> modules = new ArrayList<>();
    while (reader.hasMore()) {
      modules.add(reader.module());
    }
    return modules;
  }

  /** The sections of a file. */
  public static List<Section> sections(String text) {
    JaasText reader = new JaasText(text);
    List<Section> sections = new ArrayList<>();
    while (reader.hasMore()) {
      sections.add(reader.section());
    }
    return sections;
  }

  private Section section() {
    int first = line();
    String name = word(NAME).orElseThrow(() -> expected("the name of a section"));
    if (!takes("{")) {
      throw expected("{");
    }
    List<JaasModule> modules = new ArrayList<>();
    while (!takes("}")) {
      if (!hasMore()) {
        throw expected("}");
      }
      modules.add(module());
    }
    takes(";");
    return new Section(name, first, modules);
  }

  private JaasModule module() {
    String className = word(NAME).orElseThrow(() -> expected("the class of a login module"));
    skipBlanks();
    int flagStart = position;
    if (word(NAME).filter(FLAG.asMatchPredicate()).isEmpty()) {
      position = flagStart;
      throw expected("required, requisite, sufficient or optional");
    }
    Map<String, String> options = new LinkedHashMap<>();
    while (!takes(";")) {
      String name = word(NAME).orElseThrow(() -> expected("an option or a semicolon"));
      if (!takes("=")) {
        throw expected("=");
      }
      options.put(name, word(VALUE).orElseThrow(() -> expected("a value in quotes")));
    }
    return new JaasModule(className, options);
  }

  /** The next quoted text, or bare word of this form. */
  private Optional<String> word(Pattern bare) {
    for (String quote : List.of("\"", "'", "\\\"")) {
      if (takes(quote)) {
        return Optional.of(quotedUpTo(quote));
      }
    }
    return take(bare);
  }

  /** As in the JDK, the end of the line ends the text, too. */
  private String quotedUpTo(String quote) {
    StringBuilder value = new StringBuilder();
    Matcher escape = ESCAPE.matcher(text);
    while (position < text.length() && "\r\n".indexOf(text.charAt(position)) < 0) {
      if (text.startsWith(quote, position)) {
        position += quote.length();
        break;
      }
      if (escape.region(position, text.length()).lookingAt()) {
        value.append(unescaped(escape));
        position = escape.end();
      } else {
        value.append(text.charAt(position++));
      }
    }
    return value.toString();
  }

  private static String unescaped(Matcher escape) {
    if (escape.group(1) != null) {
      return Character.toString(Integer.parseInt(escape.group(1), 8));
    }
    if (escape.group(2) != null) {
      return "";
    }
    int control = "abfnrtv".indexOf(escape.group(3));
    return control < 0 ? escape.group(3) : "\007\b\f\n\r\t\013".substring(control, control + 1);
  }

  private boolean takes(String sign) {
    boolean found = hasMore() && text.startsWith(sign, position);
    position += found ? sign.length() : 0;
    return found;
  }

  private Optional<String> take(Pattern form) {
    Matcher found = form.matcher(text).region(position, text.length());
    if (!found.lookingAt()) {
      return Optional.empty();
    }
    position = found.end();
    return Optional.of(found.group());
  }

  private boolean hasMore() {
    skipBlanks();
    return position < text.length();
  }

  private void skipBlanks() {
    Matcher blank = BLANK.matcher(text);
    while (blank.region(position, text.length()).lookingAt()) {
      position = blank.end();
    }
  }

  private int line() {
    for (; countedUpTo < position; countedUpTo++) {
      if (text.charAt(countedUpTo) == '\n') {
        line++;
        lineStart = countedUpTo + 1;
      }
    }
    return line;
  }

  private RefusedValueException expected(String what) {
    String place =
        position == text.length()
            ? "at its end"
            : "in its line " + line() + " at character " + (position - lineStart + 1);
    return new RefusedValueException(FORM + " but " + what + " is expected " + place);
  }
}
