package io.gofka.tools.input;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;

/** Tells an edit of JSON from what a tool such as jq does to any JSON that passes through it. */
final class JsonEquality {
  private static final int DIGITS_OF_A_DOUBLE = 17;
  private static final ObjectReader READER =
      new ObjectMapper().reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  private JsonEquality() {}

  /** Spaces, escapes, the order of names and the spelling of numbers don't count. */
  static boolean holds(byte[] original, byte[] passed) {
    try {
      return Arrays.equals(original, passed)
          || READER.readTree(original).equals(JsonEquality::compare, READER.readTree(passed));
    } catch (IOException beyondLimits) {
      return false;
    }
  }

  private static int compare(JsonNode original, JsonNode passed) {
    boolean same =
        (original.isNumber() && passed.isNumber())
            ? isSameNumber(original.decimalValue(), passed.decimalValue())
            : original.equals(passed);
    return same ? 0 : 1;
  }

  /** Many tools round each number to a double. */
  private static boolean isSameNumber(BigDecimal original, BigDecimal passed) {
    return original.compareTo(passed) == 0
        || (original.doubleValue() == passed.doubleValue()
            && passed.stripTrailingZeros().precision() <= DIGITS_OF_A_DOUBLE);
  }
}
