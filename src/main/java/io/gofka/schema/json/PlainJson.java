package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.Utf8;
import java.util.Arrays;

/** Reads a producer's JSON for a broker, which has less memory for a record than a client. */
final class PlainJson {
  /** A tree of this many values takes up to about 40 MB. */
  static final int MAX_VALUES = 200_000;

  private PlainJson() {}

  /**
   * @throws IllegalArgumentException unless the bytes are a JSON value in UTF-8, within the limit
   */
  static JsonNode read(byte[] bytes, int offset) {
    // Jackson would take a zero byte for UTF-16, and skip a byte order mark. Other parsers don't.
    boolean otherEncoding =
        bytes.length - offset > 1 && (bytes[offset] <= 0 || bytes[offset + 1] == 0);
    if (otherEncoding || !Utf8.isValid(bytes, offset, bytes.length)) {
      throw new IllegalArgumentException("The bytes are not JSON in UTF-8.");
    }
    if (bytes.length > MAX_VALUES && countValues(bytes, offset) > MAX_VALUES) {
      throw new IllegalArgumentException(
          "It has more than " + MAX_VALUES + " values, which is too many to validate.");
    }
    return JsonText.record(offset == 0 ? bytes : Arrays.copyOfRange(bytes, offset, bytes.length));
  }

  /** An empty object or array counts twice. */
  private static int countValues(byte[] bytes, int offset) {
    int values = 0;
    boolean inString = false;
    for (int at = offset; at < bytes.length; at++) {
      switch (bytes[at]) {
        case '"' -> inString = !inString;
        case '\\' -> at++;
        case ',', '[', '{' -> values += inString ? 0 : 1;
        default -> {}
      }
    }
    return values;
  }
}
