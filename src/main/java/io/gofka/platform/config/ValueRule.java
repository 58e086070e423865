package io.gofka.platform.config;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * What a setting allows beyond its type.
 *
 * @param text the rule as a continuation of the type's text: "a whole number, at least 1"; empty
 *     when every value of the type is allowed
 * @param test whether a parsed value is allowed
 */
public record ValueRule(String text, Predicate<Object> test, ValueForm form) {
  public static final ValueRule ANY = new ValueRule("", value -> true);

  public ValueRule {
    Objects.requireNonNull(text, "text");
    Objects.requireNonNull(test, "test");
  }

  public ValueRule(String text, Predicate<Object> test) {
    this(text, test, ValueForm.Simple.OTHER);
  }

  /** What a value of this type must be, for error messages and documentation. */
  String describe(ConfigType type) {
    if (text.isEmpty()) {
      return type.text();
    }
    // In "text, earliest or latest", the type would look like one of the values.
    boolean saysAll = type == ConfigType.STRING || form == ValueForm.Simple.FEW_NUMBERS;
    return saysAll ? text : type.text() + ", " + text;
  }

  static ValueRule atLeast(long least) {
    return new ValueRule("at least " + least, value -> number(value) >= least);
  }

  static ValueRule between(long least, long most) {
    return new ValueRule(
        "from " + least + " to " + most, value -> number(value) >= least && number(value) <= most);
  }

  static ValueRule fraction(double least, double most) {
    return new ValueRule(
        "from " + least + " to " + most,
        value -> {
          double number = ((Number) value).doubleValue();
          return number >= least && number <= most;
        });
  }

  /** Allows another value with a special meaning. */
  ValueRule or(long special, String meaning) {
    return new ValueRule(
        text + ", or " + special + " " + meaning,
        value -> number(value) == special || test.test(value));
  }

  /** For texts: allows an empty one, which stands for the default. */
  ValueRule orEmpty() {
    return new ValueRule(text, value -> value.equals("") || test.test(value), form);
  }

  /** For lists: doesn't allow an empty one. */
  ValueRule nonEmpty() {
    return new ValueRule(
        text.isEmpty() ? "not empty" : text + ", not empty",
        value -> !((List<?>) value).isEmpty() && test.test(value));
  }

  static ValueRule matching(String text, String regex) {
    return new ValueRule(text, value -> ((String) value).matches(regex));
  }

  static ValueRule oneOf(String... choices) {
    List<String> allowed = List.of(choices);
    return choice(allowed, allowed::contains);
  }

  static ValueRule choice(List<String> words, Predicate<Object> test) {
    return new ValueRule("one of " + String.join(", ", words), test, new ValueForm.Choice(words));
  }

  static ValueRule oneOfIgnoringCase(String... choices) {
    List<String> allowed = List.of(choices);
    return choice(allowed, value -> allowed.stream().anyMatch(((String) value)::equalsIgnoreCase));
  }

  /** Allows lists of these words, including an empty one. */
  static ValueRule someOf(String... choices) {
    List<String> allowed = List.of(choices);
    return new ValueRule(
        "of " + String.join(" and ", choices), value -> allowed.containsAll((List<?>) value));
  }

  /** Allows texts or lists that a parser accepts without an IllegalArgumentException. */
  static ValueRule readableBy(String text, Predicate<Object> parser) {
    return new ValueRule(
        text,
        value -> {
          try {
            return parser.test(value);
          } catch (IllegalArgumentException unreadable) {
            return false;
          }
        });
  }

  private static long number(Object value) {
    return ((Number) value).longValue();
  }
}
