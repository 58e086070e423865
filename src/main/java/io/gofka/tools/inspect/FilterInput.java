package io.gofka.tools.inspect;

import io.gofka.tools.inspect.Field.Part;
import io.gofka.tools.inspect.JsonPath.Index;
import io.gofka.tools.inspect.JsonPath.Name;
import io.gofka.tools.inspect.JsonPath.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of a filter or of columns, with the place up to which it has been read. */
final class FilterInput {
  static final int MAX_LENGTH = 4_000;

  private static final String WILDCARD = ".*";
  private static final int QUOTED_IN_MISTAKE = 20;
  private static final Pattern SPACE = Pattern.compile("(?U)\\s*+");
  private static final Pattern NAME = Pattern.compile("(?U)[\\w$@#/:-]++");
  private static final Pattern INDEX = Pattern.compile("\\d{1,9}");
  private static final Pattern WORD = Pattern.compile("(?U)[^\\s()=<>!&|\"'][^\\s()&|]*+");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|[\"'\\\\/nrt])");

  private final String what;
  private final String text;
  private int at;

  /** Where the last thing that was looked at begins. */
  private int mark;

  FilterInput(String what, String text) {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "The " + what + " can have " + MAX_LENGTH + " characters, not " + text.length() + ".");
    }
    this.what = what;
    this.text = text;
  }

  /** The step to the field of this name, as {@link #field} reads it. */
  static String step(String name) {
    return NAME.matcher(name).matches() ? "." + name : "[" + JsonText.quoted(name) + "]";
  }

  boolean isAtEnd() {
    next(SPACE);
    mark = at;
    return at == text.length();
  }

  /** Reads a sign, or a whole word in any case, if it comes next. */
  boolean take(String token) {
    if (isAtEnd() || !text.regionMatches(true, at, token, 0, token.length())) {
      return false;
    }
    int end = at + token.length();
    if (Character.isLetter(token.charAt(0))
        && NAME.matcher(text).region(end, text.length()).lookingAt()) {
      return false;
    }
    at = end;
    return true;
  }

  Optional<String> word() {
    return isAtEnd() ? Optional.empty() : next(WORD);
  }

  /** A text in single or double quotes, with JSON's escapes. */
  Optional<String> quoted() {
    if (isAtEnd() || (text.charAt(at) != '"' && text.charAt(at) != '\'')) {
      return Optional.empty();
    }
    char quote = text.charAt(at++);
    var content = new StringBuilder();
    while (!skip(quote)) {
      if (at == text.length()) {
        throw mistake("Close the text with " + quote + ".");
      }
      content.append(next(ESCAPE).map(FilterInput::unescaped).orElseGet(() -> text.charAt(at++)));
    }
    return Optional.of(content.toString());
  }

  private static char unescaped(String escape) {
    return switch (escape.charAt(1)) {
      case 'u' -> (char) Integer.parseInt(escape.substring(2), 16);
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      default -> escape.charAt(1);
    };
  }

  Field field() {
    Field field = fieldBeforeWildcard();
    if (takeWildcard()) {
      throw mistake("Name a field. Only 'gofka consume --columns' takes .* for all fields.");
    }
    return field;
  }

  /** Reads {@code .*}, if it comes next. */
  boolean takeWildcard() {
    return text.startsWith(WILDCARD, at) && take(WILDCARD);
  }

  Field fieldBeforeWildcard() {
    Part part = part(isAtEnd() ? "" : next(NAME).orElse(""));
    int start = mark;
    List<Step> steps = new ArrayList<>();
    for (mark = at; text.startsWith(".", at) || text.startsWith("[", at); mark = at) {
      if (part != Part.KEY && part != Part.VALUE && part != Part.HEADERS) {
        throw mistake("Only key, value and headers have fields.");
      }
      if (text.startsWith(WILDCARD, at)) {
        if (part == Part.HEADERS && !steps.isEmpty()) {
          throw mistake("A header has no fields. Write headers.* for all headers.");
        }
        break;
      }
      steps.add(text.charAt(at++) == '.' ? name() : inBrackets());
    }
    mark = start;
    if (part == Part.HEADERS && !steps.isEmpty()) {
      steps = List.of(headerName(steps));
    }
    return new Field(text.substring(start, at), part, new JsonPath(List.copyOf(steps)));
  }

  private Part part(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "key" -> Part.KEY;
      case "value" -> Part.VALUE;
      case "headers", "header" -> Part.HEADERS;
      case "topic" -> Part.TOPIC;
      case "partition" -> Part.PARTITION;
      case "offset" -> Part.OFFSET;
      case "time", "timestamp" -> Part.TIME;
      default ->
          throw mistake(
              "Name a field, such as value."
                  + (name.isEmpty() || name.length() > QUOTED_IN_MISTAKE ? "status" : name)
                  + ", key, headers.NAME, topic, partition, offset or time.");
    };
  }

  private Step name() {
    return new Name(
        next(NAME)
            .or(this::quoted)
            .orElseThrow(() -> mistake("Put a name after the dot, in quotes if it has signs.")));
  }

  private Step inBrackets() {
    Optional<Step> step =
        quoted()
            .<Step>map(Name::new)
            .or(() -> next(INDEX).map(digits -> new Index(Integer.parseInt(digits))))
            .or(() -> skip('*') ? Optional.of(Index.EACH) : Optional.empty());
    if (step.isEmpty() || !take("]")) {
      throw mistake("Write [0] for the first element, [*] for each, or [\"a name\"].");
    }
    return step.get();
  }

  /** The names of headers often have dots. */
  private Step headerName(List<Step> steps) {
    if (!steps.stream().allMatch(Name.class::isInstance)) {
      throw mistake("A header has no elements. Write headers.NAME.");
    }
    return new Name(
        steps.stream().map(step -> ((Name) step).name()).collect(Collectors.joining(".")));
  }

  private boolean skip(char sign) {
    boolean found = at < text.length() && text.charAt(at) == sign;
    at += found ? 1 : 0;
    return found;
  }

  private Optional<String> next(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(at, text.length());
    if (!matcher.lookingAt()) {
      return Optional.empty();
    }
    at = matcher.end();
    return Optional.of(matcher.group());
  }

  IllegalArgumentException mistake(String remedy) {
    int end = Math.min(text.length(), mark + QUOTED_IN_MISTAKE);
    String place =
        mark == text.length()
            ? "at the end"
            : "at character "
                + (mark + 1)
                + " ("
                + text.substring(mark, end)
                + (end < text.length() ? "..." : "")
                + ")";
    return new IllegalArgumentException("Mistake in the " + what + " " + place + ". " + remedy);
  }
}
