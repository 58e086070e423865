package io.gofka.tools.inspect;

import io.gofka.tools.inspect.Field.Part;
import io.gofka.tools.inspect.JsonPath.LastArray;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Makes a condition of a filter's text. The manual is in docs/command-line.md.
 *
 * <pre>
 * any  = all {"or" all}
 * all  = one {"and" one}
 * one  = "not" one | "(" any ")" | FIELD test
 * test = "exists" | ("contains" | "=" | "!=" | "&lt;" | "&lt;=" | "&gt;" | "&gt;=") LITERAL
 * </pre>
 */
final class FilterParser {
  static final int MAX_DEPTH = 32;

  /** Each test reads the record. */
  static final int MAX_TESTS = 100;

  private final FilterInput input;
  private final ZoneId zone;
  private int tests;

  private FilterParser(String text, ZoneId zone) {
    this.input = new FilterInput("filter", text);
    this.zone = zone;
  }

  static Predicate<DecodedRecord> parse(String text, ZoneId zone) {
    var parser = new FilterParser(text, zone);
    Predicate<DecodedRecord> condition = parser.any(0);
    if (!parser.input.isAtEnd()) {
      throw parser.input.mistake(
          parser.input.take(")")
              ? "No parenthesis is open. Remove this one."
              : "Join conditions with 'and' or 'or', and put a text with spaces in quotes.");
    }
    return condition;
  }

  private Predicate<DecodedRecord> any(int depth) {
    Predicate<DecodedRecord> condition = all(depth);
    while (input.take("or") || input.take("||")) {
      condition = condition.or(all(depth));
    }
    return condition;
  }

  private Predicate<DecodedRecord> all(int depth) {
    Predicate<DecodedRecord> condition = one(depth);
    while (input.take("and") || input.take("&&")) {
      condition = condition.and(one(depth));
    }
    return condition;
  }

  private Predicate<DecodedRecord> one(int depth) {
    if (depth > MAX_DEPTH) {
      throw input.mistake("Nest at most " + MAX_DEPTH + " levels.");
    }
    if (input.take("not")) {
      return one(depth + 1).negate();
    }
    if (input.take("(")) {
      Predicate<DecodedRecord> inner = any(depth + 1);
      if (!input.take(")")) {
        throw input.mistake("Close the parenthesis, or go on with 'and' or 'or'.");
      }
      return inner;
    }
    if (++tests > MAX_TESTS) {
      throw input.mistake("Use at most " + MAX_TESTS + " conditions.");
    }
    return test(input.field());
  }

  private Predicate<DecodedRecord> test(Field field) {
    if (input.take("exists")) {
      return record ->
          field.anyMatch(
              record, LastArray.WHOLE, value -> !field.isWhole() || !value.equals(FieldValue.NULL));
    } else if (input.take("contains")) {
      return contains(field, TextSearch.Term.of(literal().text()));
    } else if (input.take("!=") || input.take("<>")) {
      return comparison(field, order -> order == 0).negate();
    } else if (input.take("==") || input.take("=")) {
      return comparison(field, order -> order == 0);
    } else if (input.take("<=")) {
      return comparison(field, order -> order <= 0);
    } else if (input.take(">=")) {
      return comparison(field, order -> order >= 0);
    } else if (input.take("<")) {
      return comparison(field, order -> order < 0);
    } else if (input.take(">")) {
      return comparison(field, order -> order > 0);
    }
    throw input.mistake(
        "After " + field.name() + ", write =, !=, <, <=, >, >=, contains or exists.");
  }

  /** A whole key or value is searched as it is, so that the words in binary data are found. */
  private static Predicate<DecodedRecord> contains(Field field, TextSearch.Term term) {
    Predicate<byte[]> test = text -> text != null && term.indexIn(FoldedText.of(text)) >= 0;
    if (field.isWhole() && (field.part() == Part.KEY || field.part() == Part.VALUE)) {
      return record -> test.test(field.part() == Part.KEY ? record.key() : record.value());
    }
    return anyValue(
        field,
        value ->
            !value.equals(FieldValue.NULL)
                && test.test(value.text().getBytes(StandardCharsets.UTF_8)));
  }

  private Predicate<DecodedRecord> comparison(Field field, IntPredicate holds) {
    FieldValue literal = literal();
    if (field.part() == Part.TIME) {
      Instant time = time(literal.text());
      return record -> holds.test(record.stored().timestamp().compareTo(time));
    }
    boolean numeric = field.part() == Part.PARTITION || field.part() == Part.OFFSET;
    Optional<BigDecimal> number = literal.isJson() || numeric ? literal.number() : Optional.empty();
    if (number.isPresent()) {
      return anyValue(
          field,
          value ->
              value.number().filter(own -> holds.test(own.compareTo(number.get()))).isPresent());
    }
    if (numeric) {
      throw input.mistake("Compare " + field.name() + " with a number.");
    }
    boolean orders = holds.test(-1) || holds.test(1);
    if (literal.equals(FieldValue.NULL)) {
      if (orders) {
        throw input.mistake("Compare with null by = or !=.");
      }
      return anyValue(field, FieldValue.NULL::equals);
    }
    // Numbers have no alphabetical order, and null is no text.
    return anyValue(
        field,
        value ->
            !(orders ? value.isJson() : value.equals(FieldValue.NULL))
                && holds.test(value.text().compareTo(literal.text())));
  }

  private static Predicate<DecodedRecord> anyValue(Field field, Predicate<FieldValue> test) {
    return record -> field.anyMatch(record, LastArray.ELEMENTS, test);
  }

  private Instant time(String text) {
    return TimeText.parse(text, zone)
        .or(() -> TimeText.parse("@" + text, zone))
        .orElseThrow(
            () -> input.mistake("Write a time such as 2026-01-01T09:14 or 2026-01-01T08:14Z."));
  }

  /** Only what has no quotes can be a number or null. */
  private FieldValue literal() {
    return input
        .quoted()
        .map(text -> new FieldValue(text, false))
        .or(() -> input.word().map(word -> new FieldValue(word, true)))
        .orElseThrow(
            () -> input.mistake("Write what to compare with, such as FAILED, 100 or \"a b\"."));
  }
}
