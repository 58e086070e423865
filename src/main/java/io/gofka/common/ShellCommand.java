package io.gofka.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command that is printed for pasting into a POSIX shell. Each value reaches the program as it
 * is, whatever characters it has, and isn't taken for an option. The command has no control
 * characters and no backticks.
 *
 * <pre>
 * ShellCommand.of("gofka acls allow %s read --group %s", "-ann", "my group")
 * gofka acls allow --group 'my group' -- -ann read
 * </pre>
 */
public final class ShellCommand {
  /** Has no words. */
  public static final ShellCommand NONE = new ShellCommand(List.of());

  /** A regular expression for a word that is quoted. */
  static final String QUOTED_WORD = "(?:'[^']*+'|\\\\'|\"[^\"]*+\")++";

  private static final String PLAIN_CHARACTERS = "\\w@%+=:,./\\-";
  private static final Pattern PLAIN = Pattern.compile("(?!=)[" + PLAIN_CHARACTERS + "]+");
  private static final Pattern WINDOWS_PATH = Pattern.compile("[\\w:./\\\\ ()~-]*[\\w)]");
  private static final String END_OF_OPTIONS = "--";

  /** A command of Gofka as {@link #inQuotes} writes it. */
  private static final Pattern IN_QUOTES =
      Pattern.compile("'(gofka [^'`]++)'|`(gofka [^`'\"]*+['\"][^`]*+)`");

  private static final Pattern WORD =
      Pattern.compile("(?:[^ '\"\\\\]++|\\\\.|" + QUOTED_WORD + ")++");

  /**
   * @param isOption also true for the value of an option
   */
  private record Word(String text, boolean isOption, boolean isAlwaysQuoted) {
    boolean looksLikeAnOption() {
      return !isOption && text.startsWith("-");
    }

    String written() {
      return isAlwaysQuoted ? quoted(text) : word(text);
    }
  }

  private final List<Word> words;

  private ShellCommand(List<Word> words) {
    this.words = List.copyOf(words);
  }

  /**
   * @param template words with a space between them, in which each {@code %s} stands for a value.
   *     The word after an option is that option's value. A word in single quotes is always quoted.
   */
  public static ShellCommand of(String template, Object... values) {
    return NONE.followedBy(template, values);
  }

  /** An option with its value, for {@link #followedBy(ShellCommand)}. */
  public static ShellCommand option(String name, Object value) {
    return NONE.followedBy(name + " %s", value);
  }

  /** Appends words as {@link #of} reads them. The first word is not the value of an option. */
  public ShellCommand followedBy(String template, Object... values) {
    List<Word> all = new ArrayList<>(words);
    Iterator<Object> unused = Arrays.asList(values).iterator();
    boolean isValue = false;
    for (String part : template.split(" ", -1)) {
      boolean isQuoted = part.startsWith("'");
      String text = filled(isQuoted ? part.substring(1, part.length() - 1) : part, unused);
      boolean isName = part.startsWith("-");
      if (isValue && !isName && text.startsWith("-")) {
        text = all.remove(all.size() - 1).text() + "=" + text;
      } else if (text.startsWith("@") && !all.isEmpty() && all.get(0).text().equals("gofka")) {
        text = "@" + text; // The command line would read the arguments from a file of that name.
      }
      all.add(new Word(text, isName || isValue, isQuoted));
      isValue = isName && !part.contains("=");
    }
    if (unused.hasNext()) {
      throw new IllegalArgumentException("Too many values for " + template);
    }
    return new ShellCommand(all);
  }

  public ShellCommand followedBy(ShellCommand more) {
    return new ShellCommand(Stream.concat(words.stream(), more.words.stream()).toList());
  }

  private static String filled(String part, Iterator<Object> values) {
    String[] pieces = part.split("%s", -1);
    StringBuilder text = new StringBuilder(pieces[0]);
    for (int i = 1; i < pieces.length; i++) {
      text.append(values.next()).append(pieces[i]);
    }
    return text.toString();
  }

  /** For the middle of a sentence: in single quotes, or in backticks if the command has quotes. */
  public String inQuotes() {
    return inQuotes(toString());
  }

  private static String inQuotes(String command) {
    return command.contains("'") || command.contains("\"")
        ? "`" + command + "`"
        : "'" + command + "'";
  }

  /** Adds these options to each command of Gofka that the text has {@link #inQuotes}. */
  public String addToCommandsIn(String text) {
    if (words.isEmpty()) {
      return text;
    }
    return IN_QUOTES
        .matcher(text)
        .replaceAll(
            found -> {
              String command = found.group(1) == null ? found.group(2) : found.group(1);
              int end = endOfOptions(command);
              return Matcher.quoteReplacement(
                  inQuotes(command.substring(0, end) + " " + this + command.substring(end)));
            });
  }

  private static int endOfOptions(String command) {
    return WORD.matcher(command)
        .results()
        .filter(word -> word.group().equals(END_OF_OPTIONS))
        .findFirst()
        .map(word -> word.start() - 1)
        .orElse(command.length());
  }

  /** The command as it is typed. */
  @Override
  public String toString() {
    List<String> first = new ArrayList<>();
    List<String> last = new ArrayList<>();
    for (Word word : words) {
      if (last.isEmpty() && word.looksLikeAnOption()) {
        last.add(END_OF_OPTIONS);
      }
      (word.isOption() || last.isEmpty() ? first : last).add(word.written());
    }
    return Stream.concat(first.stream(), last.stream()).collect(Collectors.joining(" "));
  }

  private static String word(String text) {
    if (PLAIN.matcher(text).matches()) {
      return text;
    }
    // The shell cmd knows no single quotes.
    if (OperatingSystem.isWindows() && WINDOWS_PATH.matcher(text).matches()) {
      return text.chars().anyMatch(each -> " ()".indexOf(each) >= 0) ? '"' + text + '"' : text;
    }
    return quoted(text);
  }

  /** One word of a POSIX shell, in quotes. */
  public static String quoted(String text) {
    if (text.indexOf(0) >= 0) {
      // A shell would drop the character, and the command would change something of another name.
      return "\"${NUL:?no argument can have a NUL character}\"";
    }
    if (text.chars().noneMatch(each -> each == '`' || Printable.isControl(each))) {
      return "'" + text.replace("'", "'\\''") + "'";
    }
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == '\n') {
      end--;
    }
    // Not every sh knows $'…'. A substitution drops the last line feeds; IFS ends with a line feed.
    return "\"$(printf '"
        + forPrintf(text.substring(0, end))
        + "')"
        + "${IFS#??}".repeat(text.length() - end)
        + "\"";
  }

  private static String forPrintf(String text) {
    StringBuilder format = new StringBuilder();
    for (byte each : text.getBytes(UTF_8)) {
      boolean isPlain =
          each > 0
              && (Character.isLetterOrDigit(each)
                  || " _.,:=/@+|*[]()".indexOf(each) >= 0
                  || (each == '-' && !format.isEmpty()));
      if (isPlain) {
        format.append((char) each);
      } else {
        format.append('\\').append(Integer.toOctalString(0x200 | (each & 0xFF)), 1, 4);
      }
    }
    return format.toString();
  }
}
