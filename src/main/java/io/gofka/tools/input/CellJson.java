package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.language.JsonKind;
import io.gofka.tools.inspect.FieldValue;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a cell into the kind of JSON that its field takes. A cell stays text wherever it may. */
final class CellJson {
  static final Set<JsonKind> TEXT = Set.of(JsonKind.STRING, JsonKind.EMPTY_STRING);
  static final Set<JsonKind> ALL_BUT_TEXT =
      Set.of(
          JsonKind.NULL,
          JsonKind.BOOLEAN,
          JsonKind.NUMBER,
          JsonKind.FRACTION,
          JsonKind.OBJECT,
          JsonKind.ARRAY);

  /** Milliseconds since 1970 have had so many digits since 1973. */
  private static final int MIN_TIMESTAMP_DIGITS = 12;

  private static final Pattern WHOLE = Pattern.compile("-?(?:0|[1-9]\\d*+)");
  private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0\\d");
  private static final Pattern FRACTION_OR_THOUSANDS =
      Pattern.compile("[-−+]?[1-9]\\d{0,2}[.,]\\d{3}");
  private static final Pattern WITH_POINT = numbers('.', ',');
  private static final Pattern WITH_COMMA = numbers(',', '.');
  private static final Pattern ZERO_FRACTION = Pattern.compile("\\.0++$");
  private static final Pattern NO_DIGIT = Pattern.compile("\\D");
  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
  private static final Map<String, String> BOOLEANS =
      Map.of(
          "true", "true", "yes", "true", "1", "true", "false", "false", "no", "false", "0",
          "false");

  private final CsvOptions options;

  /** Spreadsheets write semicolons in the countries that have a decimal comma. */
  private final boolean hasSemicolons;

  /** Only commas between columns show that a point is the decimal mark. */
  private final boolean hasCommas;

  CellJson(CsvHeader header, CsvOptions options) {
    this.options = options;
    this.hasSemicolons = header.delimiter() == ';';
    this.hasCommas = header.delimiter() == ',' && header.columns().size() > 1;
  }

  /** The groups are the minus, the digits before and behind the mark, and the exponent. */
  private static Pattern numbers(char mark, char thousands) {
    return Pattern.compile(
        "(?:([-−])|\\+)?(?=[%1$s]?\\d)([1-9]\\d{0,2}(?:(?:[%2$s]\\d{3}){1,20}|(?:['’\\h]\\d{3}){1,20})|[1-9]\\d*+|0?)(?:[%1$s](\\d++))?([eE][-+]?\\d++)?"
            .formatted(mark, thousands));
  }

  static String quoted(String text) {
    return new FieldValue(text, false).json();
  }

  boolean isNull(String cell) {
    return cell.equals(options.nullText().orElse(null));
  }

  /** Empty if the field is left out, so that the schema's default applies. */
  Optional<String> of(String column, String cell, Set<JsonKind> kinds) throws BadLineException {
    boolean isText = kinds.contains(JsonKind.STRING);
    String text = isText ? cell : cell.strip();
    if (isNull(cell) || (text.isEmpty() && kinds.contains(JsonKind.NULL))) {
      return Optional.of("null");
    }
    if (text.isEmpty()) {
      return kinds.contains(JsonKind.EMPTY_STRING) ? Optional.of("\"\"") : Optional.empty();
    }
    if (isText) {
      return Optional.of(quoted(text));
    }
    try {
      return Optional.of(typed(text, kinds));
    } catch (BadLineException misfit) {
      throw new BadLineException(
          "'%.40s' in the column '%.60s' is %s".formatted(text, column, misfit.getMessage()));
    }
  }

  private String typed(String text, Set<JsonKind> kinds) throws BadLineException {
    boolean takesNumbers = kinds.contains(JsonKind.NUMBER);
    boolean takesDates = kinds.contains(JsonKind.DATE) || kinds.contains(JsonKind.INSTANT);
    if (takesNumbers && WHOLE.matcher(text).matches()) {
      if (takesDates && text.length() < MIN_TIMESTAMP_DIGITS && !text.equals("0")) {
        throw new BadLineException(
            "probably a number of days or seconds; write a date, or name the column in --json-columns to send the number as it is");
      }
      return text;
    }
    String word = text.toLowerCase(Locale.ROOT);
    if (kinds.contains(JsonKind.BOOLEAN) && BOOLEANS.containsKey(word)) {
      return BOOLEANS.get(word);
    }
    if (kinds.contains(JsonKind.NULL) && word.equals("null")) {
      return word;
    }
    if (takesDates) {
      return quoted(options.dates().iso(text, kinds.contains(JsonKind.INSTANT)));
    }
    if ((kinds.contains(JsonKind.OBJECT) || kinds.contains(JsonKind.ARRAY))
        && (!takesNumbers || "{[\"".indexOf(text.charAt(0)) >= 0)) {
      return JsonSource.of(text.getBytes(UTF_8)).toString();
    }
    if (!takesNumbers || NOT_FINITE.contains(text)) {
      return quoted(text); // The schema says what is wrong with it.
    }
    boolean takesFractions = kinds.contains(JsonKind.FRACTION);
    if (options.decimalMark().isEmpty()
        && !(hasCommas && takesFractions && text.contains("."))
        && FRACTION_OR_THOUSANDS.matcher(text).matches()) {
      throw new BadLineException("a fraction or a number in the thousands; set --decimal-mark");
    }
    return takesFractions ? number(text) : whole(number(text));
  }

  /** An exponent is refused: with it, a spreadsheet has rounded a long number. */
  private static String whole(String number) throws BadLineException {
    String digits = ZERO_FRACTION.matcher(number).replaceFirst("");
    if (!WHOLE.matcher(digits).matches()) {
      throw new BadLineException("not a whole number with all its digits");
    }
    return digits;
  }

  private String number(String text) throws BadLineException {
    Optional<String> mark = options.decimalMark();

    Matcher number = (mark.equals(Optional.of(",")) ? WITH_COMMA : WITH_POINT).matcher(text);
    if (!number.matches()
        && !(mark.isEmpty() && hasSemicolons && number.usePattern(WITH_COMMA).matches())) {
      throw new BadLineException(whyNoNumber(text));
    }
    return (number.group(1) == null ? "" : "-")
        + (number.group(2).isEmpty() ? "0" : NO_DIGIT.matcher(number.group(2)).replaceAll(""))
        + (number.group(3) == null ? "" : "." + number.group(3))
        + (number.group(4) == null ? "" : number.group(4));
  }

  private String whyNoNumber(String text) {
    if (LEADING_ZERO.matcher(text).lookingAt()) {
      return "no number, which can't keep leading zeros; remove them, or make the field a string";
    }
    return WITH_COMMA.matcher(text).matches() || WITH_POINT.matcher(text).matches()
        ? "a number with another decimal mark; set --decimal-mark"
        : "not a number such as 19" + options.decimalMark().orElse(".") + "9";
  }
}
