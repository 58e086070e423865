package io.gofka.tools.inspect;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a {@link Field} holds in one record.
 *
 * @param text a string without quotes and escapes, or else JSON
 * @param isJson whether it is a number, {@code true}, {@code false}, {@code null}, an object or an
 *     array
 */
public record FieldValue(String text, boolean isJson) {
  public static final FieldValue NULL = new FieldValue("null", true);

  /** The bounds keep the time for a comparison small, and the exponent within an int. */
  private static final Pattern NUMBER =
      Pattern.compile("-?(?:0|[1-9]\\d{0,499})(?:\\.\\d{1,499})?(?:[eE][+-]?\\d{1,9})?");

  static FieldValue of(long number) {
    return new FieldValue(Long.toString(number), true);
  }

  /** Also of a string such as "19.90", which is how many programs write money. */
  Optional<BigDecimal> number() {
    return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
  }

  public String json() {
    return isJson ? text : JsonText.quoted(text);
  }
}
