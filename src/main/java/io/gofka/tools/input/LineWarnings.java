package io.gofka.tools.input;

import io.gofka.tools.inspect.DataFormat;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises keys and values of text lines that were probably not meant as text. */
public final class LineWarnings {
  static final String ZERO_BYTES =
      "has zero bytes: say --charset UTF-16LE if it is such text, or send a binary file with --whole";

  private static final String AS_TEXT = "; --value-format text sends lines without this check";
  private static final String FORMATTED =
      "is part of formatted JSON: send a file as one record with --whole, records that are JSON"
          + " objects with --json, or one value a line with 'jq -c'"
          + AS_TEXT;

  private static final Pattern OPENING = Pattern.compile("\\s*+(?:[\\[{]\\s*+)++");
  private static final Pattern OPEN_OBJECT = Pattern.compile("[\\[\\s]*+\\{\\s*+\".*[\\[{,]\\s*");
  private static final Pattern RECORD =
      Pattern.compile("\\[?\\{\\s*\"topic\"\\s*:(?=.*\"offset\").*\"(?:value|payload)\"\\s*:");

  /** Without padding or leading zeros, base64 can't be told from words and ids. */
  private static final Pattern BASE64 =
      Pattern.compile("[A-Za-z0-9+/]{2,}+={1,2}|AAA[A-Za-z0-9+/]{5,}+");

  private LineWarnings() {}

  /** An input that begins with a line of nothing but brackets is refused as a whole. */
  public static Optional<String> ofFirstLine(byte[] line) {
    return Optional.of(FORMATTED)
        .filter(why -> OPENING.matcher(new String(line, StandardCharsets.ISO_8859_1)).matches());
  }

  /**
   * @param what {@code key} or {@code value}
   */
  static Optional<String> of(String what, String text) {
    if (text.indexOf('\0') >= 0) {
      return Optional.of(ZERO_BYTES);
    }
    if (OPENING.matcher(text).matches()
        || (!text.endsWith("}") && OPEN_OBJECT.matcher(text).matches())) {
      return Optional.of(FORMATTED);
    }
    if (isRecord(text)) {
      return Optional.of(
          "is a record in JSON, and is stored whole as a value: add --json to send its key, value"
              + " and headers"
              + AS_TEXT);
    }

    if (isBase64(text)) {
      return Optional.of(
          ("the %1$s seems to be base64, and is stored as text: copy records with --json on both"
                  + " sides of the pipe, or say --%1$s-format base64 (or text)")
              .formatted(what));
    }
    return Optional.empty();
  }

  static boolean isRecord(String text) {
    return RECORD.matcher(text).lookingAt();
  }

  static boolean isBase64(String text) {
    return text.length() % 4 == 0
        && BASE64.matcher(text).matches()
        && DataFormat.AUTO.chosenFor(Base64.getDecoder().decode(text)) != DataFormat.TEXT;
  }
}
