package io.gofka.streams.oracle;

import io.gofka.streams.differential.Values;
import java.util.List;
import java.util.stream.IntStream;

/** The user's functions, which both the engine and the oracle are given. */
final class Functions {
  private Functions() {}

  /** A short value without separators, which stands for this value inside another. */
  static String id(String value) {
    if (value == null) {
      return "none";
    }
    return value.chars().allMatch(Character::isLetterOrDigit)
        ? value
        : Integer.toUnsignedString(value.hashCode(), Character.MAX_RADIX);
  }

  static String pair(String left, String right) {
    return Values.pair(id(left), id(right));
  }

  static String place(String topic, int partition, long offset) {
    return topic + "p" + partition + "o" + offset;
  }

  static boolean isGood(String value) {
    return Values.number(value, 3) != 0;
  }

  static String requireGood(String value) {
    if (!isGood(value)) {
      throw new IllegalArgumentException("bad value " + value);
    }
    return value;
  }

  static List<String> copies(String value) {
    return IntStream.range(0, Values.number(value, 3)).mapToObj(i -> id(value) + "x" + i).toList();
  }

  /** Maps different rows to the same row, so that some updates change nothing. */
  static String coarse(String value) {
    return "c" + Values.number(value, 5);
  }

  static String plus(String sum, String value) {
    return Values.plus(sum == null ? "0" : sum, value);
  }

  /** Deletes the sum together with its last value. */
  static String minus(String sum, String value) {
    String rest = Values.minus(sum, value);
    return rest.equals("0") ? null : rest;
  }

  static String change(String before, String after) {
    return before + ">" + after;
  }

  static String after(String change) {
    String after = change.substring(change.indexOf('>') + 1);
    return after.equals("null") ? null : after;
  }
}
